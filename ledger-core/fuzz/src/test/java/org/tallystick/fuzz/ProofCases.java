package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.StateResult;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.spi.consensus.FinalityVerifier;

/** Proofs of every kind and checkpoints, as a light client reads and verifies them. */
final class ProofCases {
    private static final TokenContract TOKEN = new TokenContract();

    private ProofCases() {}

    static List<FuzzCase> all() {
        SampleLedger sample = new SampleLedger();
        Hash last = TransactionCodec.id(sample.transactions().get(1).body());
        sample.append("audit", Content.of("one"), Content.of("twee én"), Content.of(Bytes.fromHex("00ff")));
        Stream<Bytes> ofEntries = Stream.of(1, 2)
                .map(index ->
                        sample.await(ledger -> ledger.log("audit").prove(index)).toBytes());
        Stream<Bytes> ofRequests = Stream.of(
                        ProofRequest.block(1).linking(0, 2),
                        ProofRequest.transaction(last),
                        ProofRequest.receipt(last),
                        ProofRequest.value(TokenContract.ID, Bytes.utf8("absent")),
                        ProofRequest.ledgerValue(StateKeys.lane(SampleLedger.ACCOUNT, 1)),
                        ProofRequest.schemas(1, List.of(TokenContract.ID)),
                        ProofRequest.history(2),
                        ProofRequest.epochs())
                .map(request -> sample.prove(request).toBytes());
        List<Bytes> proofs = Stream.concat(ofRequests, ofEntries).toList();
        List<Bytes> forged = Stream.concat(
                        proofs.stream(), Stream.of(afterRecovery(sample).toBytes()))
                .toList();
        Checkpoint genesis = Checkpoint.of(sample.genesis());
        Checkpoint expiring = genesis.trustedFor(sample.ledger().now(), Duration.ofDays(1));
        LightClient trusting = LightClient.at(expiring, ProofCases::acceptingAnyCertificate)
                .with(SampleLedger.ANY_SIGNATURE)
                .at(sample.ledger().now());
        LightClient honest = sample.lightClient();
        return List.of(
                FuzzCase.of("proof", proofs, input -> requireTrue(verify(honest, input), sample)),
                FuzzCase.of("proof by a malicious quorum", forged, input -> verify(trusting, input)),
                FuzzCase.canonical("checkpoint", List.of(genesis, expiring), Checkpoint::toBytes, Checkpoint::read));
    }

    private static Proof verify(LightClient client, Bytes input) throws MalformedException {
        Bytes file = FuzzCase.withChecksum(input);
        Proof proof = Proof.read(file);
        FuzzCase.requireSame(file, proof.toBytes());
        List<Hash> recoveries = new ArrayList<>();
        for (EpochTransition step : proof.steps()) {
            if (RecoveryCertificate.isRecoveryBlock(step.last())) {
                recoveries.add(RecoveryCertificate.decode(step.certificate())
                        .statement()
                        .id(client.trusted().chainId()));
            }
        }
        VerificationResult result =
                client.acceptingRecoveries(recoveries).verify(proof); // the copy remembers no blocks
        if (!(result instanceof VerificationResult.Verified verified)) {
            throw new MalformedException(result.toString());
        }
        verified.calls(TOKEN);
        assertThat(Checkpoint.read(verified.checkpoint().toBytes())).isEqualTo(verified.checkpoint());
        return proof;
    }

    /** With honest validators, everything in a verified proof is true of the ledger. */
    private static void requireTrue(Proof proof, SampleLedger sample) {
        long height = proof.subject().height();
        FinalBlock block = sample.block(height);
        assertThat(proof.subject()).isEqualTo(block.block().header());
        for (Claim claim : proof.claims()) {
            if (claim instanceof Claim.Included included) {
                assertThat(included.transaction())
                        .isEqualTo(block.block().transactions().get(included.index()));
            } else if (claim instanceof Claim.Ended ended) {
                assertThat(ended.receipt()).isIn(block.receipts());
            } else if (claim instanceof Claim.Held held) {
                StateResult stored = sample.await(ledger -> ledger.state().value(held.space(), held.key(), height));
                assertThat(held.value()).isEqualTo(stored.resultOrThrow());
            } else if (claim instanceof Claim.Logged logged) {
                assertThat(logged.entry())
                        .isPresent()
                        .isEqualTo(
                                sample.await(ledger -> ledger.log(logged.log()).get(logged.index())));
            } else if (claim instanceof Claim.Continues continues) {
                assertThat(continues.root())
                        .isEqualTo(
                                sample.block(continues.size()).block().header().historyRoot());
            } else {
                Claim.Link link = (Claim.Link) claim;
                assertThat(link.block())
                        .isEqualTo(
                                sample.block(link.height() + 1).block().header().parent());
            }
        }
    }

    /** Has the effect of a quorum that certifies each mutated header. */
    private static FinalityVerifier acceptingAnyCertificate(Parameters parameters) {
        return (chainId, validators, header, hash, certificate, signatures) -> true;
    }

    private static Proof afterRecovery(SampleLedger sample) {
        FinalBlock base = sample.block(1);
        LedgerConfig next = sample.genesis()
                .config()
                .next(sample.genesis().validators().validators().subList(0, 3));
        BlockHeader header = base.block().header();
        RecoveryStatement statement = new RecoveryStatement(1, base.hash(), header.timestamp() + 1, next);
        BlockHeader recovery = childOf(header, next, RecoveryCertificate.mark());
        EpochTransition step = new EpochTransition(
                recovery, sample.cluster().governors().sign(statement).encode(), next);
        return new Proof(List.of(step), childOf(recovery, next, Bytes.EMPTY), Bytes.EMPTY, Optional.empty(), List.of());
    }

    private static BlockHeader childOf(BlockHeader parent, LedgerConfig next, Bytes engineFields) {
        return new BlockHeader(
                parent.chainId(),
                parent.height() + 1,
                HeaderCodec.hash(parent),
                parent.timestamp() + 1,
                parent.proposer(),
                0,
                Hash.ZERO,
                Hash.ZERO,
                parent.stateRoot(),
                Hash.ZERO,
                parent.nextConfigHash(),
                ConfigCodec.hash(next),
                engineFields);
    }
}
