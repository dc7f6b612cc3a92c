package org.tallystick.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.api.FinalBlock;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.consensus.bft.BftCases;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.internal.forkchoice.ForkChoiceCases;
import org.tallystick.consensus.toolkit.AbstractEngine;
import org.tallystick.consensus.toolkit.MessageCodec;
import org.tallystick.consensus.toolkit.ToolkitMessage;
import org.tallystick.internal.node.block.DisputeCases;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.internal.node.engine.CompactSender;
import org.tallystick.internal.node.engine.EngineMessageCases;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.testkit.sim.SimEngine;

/** The messages, certificates and header fields of every engine, and the node's own consensus messages. */
final class ConsensusCases {
    private ConsensusCases() {}

    static List<FuzzCase> all() {
        List<FuzzCase> cases = new ArrayList<>();
        for (SimEngine adapter : AttackedCluster.engines()) {
            ConsensusEngine engine = adapter.engine();
            AttackedCluster cluster = AttackedCluster.undisturbed(adapter);
            Genesis genesis = cluster.genesis();
            List<Bytes> messages = messagesIn(cluster);
            if (engine instanceof AbstractEngine toolkit) {
                cases.add(toolkitMessage(toolkit, genesis, messages));
            } else if (engine instanceof BftEngine) {
                cases.addAll(BftCases.all(genesis, messages));
                cases.addAll(EngineMessageCases.all(cluster.lastBlock()));
            } else {
                cases.add(ForkChoiceCases.message(engine.name(), genesis, messages));
            }
            cases.add(certifiedHeader(engine, genesis, cluster.lastBlock()));
        }
        cases.add(DisputeCases.dispute());
        return cases;
    }

    /** Returns one message of the engine for each size. */
    private static List<Bytes> messagesIn(AttackedCluster cluster) {
        Map<Integer, Bytes> bySize = new TreeMap<>();
        for (PeerMessage message : cluster.received()) {
            if (message.route() == PeerMessage.CONSENSUS
                    && message.payload().get(0) == CompactSender.Kind.WHOLE.ordinal()) {
                bySize.put(
                        message.payload().size(),
                        CompactSender.messageIn(message.payload().toArray()));
            }
        }
        return List.copyOf(bySize.values());
    }

    /** Only certificates are canonical: a request may list a statement twice. */
    private static FuzzCase toolkitMessage(AbstractEngine engine, Genesis genesis, List<Bytes> seeds) {
        MessageCodec codec = new MessageCodec(engine, GenesisCodec.chainId(genesis), genesis.validators());
        return FuzzCase.of("message of " + engine.name(), seeds, input -> {
            Optional<ToolkitMessage> message = codec.decode(input);
            FuzzCase.rejectUnless(message.isPresent(), "no message");
            if (!(message.get() instanceof ToolkitMessage.SyncRequest)) {
                FuzzCase.requireSame(input, codec.encode(message.get()));
            }
        });
    }

    /** The certificate is checked against the original hash, so that a mutated header gets past the comparison. */
    private static FuzzCase certifiedHeader(ConsensusEngine engine, Genesis genesis, FinalBlock block) {
        BlockHeader original = block.block().header();
        Bytes seed = new CanonicalWriter(0)
                .raw(HeaderCodec.encode(original))
                .raw(block.certificate())
                .toBytes();
        FinalityVerifier finality = engine.finalityVerifier(genesis.parameters());
        HeaderRule rule = engine.headerRule(genesis.parameters());
        ValidatorSet validators = genesis.validators();
        Hash chainId = original.chainId();
        return FuzzCase.of("header and certificate of " + engine.name(), List.of(seed), input -> {
            CanonicalReader in = CanonicalReader.of(input);
            BlockHeader header = in.part("header", HeaderCodec::read);
            Bytes certificate = FuzzCase.rest(in);
            rule.violation(validators, header, original, block.hash());
            rule.violation(validators, GenesisState.header(genesis), header, block.hash());
            finality.signers(chainId, validators, certificate).forEach(validators::get);
            engine.evidenceVerifier().roundOf(certificate);
            engine.evidenceVerifier().conflicts(chainId, validators, certificate, block.certificate());
            FuzzCase.rejectUnless(
                    finality.isFinal(
                            chainId, validators, header, block.hash(), certificate, SampleLedger.ANY_SIGNATURE),
                    "not final");
        });
    }
}
