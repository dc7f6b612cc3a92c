package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.SignatureScheme;

/** The messages and evidence of the engine {@code bft}. */
public final class BftCases {
    private BftCases() {}

    /** Adds the items that a cluster without faults does not send to the given messages. */
    public static List<FuzzCase> all(Genesis genesis, List<Bytes> messages) {
        BftMessageCodec codec = codecOf(genesis);
        Hash block = GenesisCodec.chainId(genesis);
        Vote vote = vote(Subject.nullify(1));
        Item.VoteReport report = new Item.VoteReport(0, 1, 1, Optional.of(vote));
        List<Bytes> seeds = new ArrayList<>(messages);
        seeds.add(codec.encode(new Envelope(
                true,
                List.of(
                        new Item.BlockRequest(block),
                        new Item.CertificateRequest(1, 2),
                        new Item.VoteQuery(0, 1, vote.signature()),
                        report,
                        new Item.SignedVoteReport(report, 0, vote.signature()),
                        new Item.BarrierQuery(0, Hash.ZERO, 1),
                        new Item.BarrierReport(0, 1, List.of(Hash.ZERO), vote.signature()),
                        new Item.EpochQuery(),
                        new Item.EpochReport()))));
        return List.of(
                FuzzCase.of(
                        "message of bft",
                        seeds,
                        input -> FuzzCase.requireSame(input, codec.encode(codec.decode(input)))),
                FuzzCase.of("evidence", List.of(EvidenceCodec.encode(equivocation(genesis))), input -> {
                    Evidence evidence = EvidenceCodec.decode(input);
                    FuzzCase.requireSame(input, EvidenceCodec.encode(evidence));
                    FuzzCase.rejectUnless(
                            new BftEvidence().proves(evidence, genesis.validators(), SampleLedger.ANY_SIGNATURE),
                            "not proven");
                }));
    }

    /** Returns evidence against the first validator, with signatures of zeros. */
    public static Evidence equivocation(Genesis genesis) {
        BftMessageCodec codec = codecOf(genesis);
        Hash chainId = GenesisCodec.chainId(genesis);
        return Evidence.of(
                chainId,
                BftEngine.NAME,
                0,
                genesis.validators().get(0).key(),
                BftEvidence.FINALIZE_AND_NULLIFY,
                codec.encode(vote(Subject.nullify(1))),
                codec.encode(vote(Subject.finalize(1, 1, chainId))));
    }

    private static BftMessageCodec codecOf(Genesis genesis) {
        return new BftMessageCodec(
                GenesisCodec.chainId(genesis), 0, genesis.validators().size());
    }

    private static Vote vote(Subject subject) {
        return new Vote(subject, 0, Bytes.wrap(new byte[SignatureScheme.ED25519.signatureSize()]));
    }
}
