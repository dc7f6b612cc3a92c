package org.tallystick.bridge.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.example.post.Letterbox;
import org.example.post.Outbox;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ProofRequest;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ForeignLedger;
import org.tallystick.testkit.MockSigner;

class ClientUpdaterTest {
    /** A block of a past epoch that the source's head does not contradict: it is far higher, and some minutes later. */
    private static Bytes blockAhead(Proof real) {
        BlockHeader header = real.attested();
        BlockHeader forged = new BlockHeader(
                header.chainId(),
                1_000_000,
                header.parent(),
                header.timestamp() + Duration.ofMinutes(9).toMillis(),
                header.proposer(),
                header.transactionCount(),
                header.transactionRoot(),
                header.receiptRoot(),
                header.stateRoot(),
                header.historyRoot(),
                header.configHash(),
                header.configHash(),
                header.engineFields());
        return new Proof(List.of(), forged, real.certificate(), Optional.empty(), List.of()).toBytes();
    }

    @Test
    void retiredValidatorsCannotKeepTheClientByRunningAhead() {
        try (RelayedLedger source = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            target.register(source, Duration.ZERO, Duration.ofDays(30));
            source.send(source, 1);
            Proof real = source.ledger.prove(ProofRequest.block(1)).join().resultOrThrow();
            target.call(new BridgeContract.Update("delft", blockAhead(real)));
            ClientUpdater updater = new ClientUpdater(
                    new RelayTarget(target.ledger, target.ledger.account(MockSigner.numbered(1)), "delft"));
            RelaySource own = new RelaySource(source.ledger);
            assertThat(updater.update(own).frozen())
                    .as("the relay's node may just be behind")
                    .isFalse();

            source.endEpoch();
            source.send(source, 2);

            assertThatThrownBy(() -> updater.update(own)).hasMessageContaining("has forked");
            assertThat(target.client().frozen()).isTrue();
        }
    }

    private static final int MAX_BYTES = 5_000;

    @Test
    void manyEpochsAreFollowedInPiecesThatFitACall() throws Exception {
        ContractTestHarness harness = new ContractTestHarness();
        AccountId relay = harness.account("relay");
        ForeignLedger delft = ForeignLedger.of(harness, relay, "delft");
        for (int i = 0; i < 20; i++) {
            delft.changeValidators();
        }
        delft.addBlock();
        Proof whole = Proof.read(delft.proveLastBlock(0));

        List<Bytes> pieces = ClientUpdater.splitProof(whole, MAX_BYTES);
        for (Bytes piece : pieces) {
            harness.call(relay, new BridgeContract.Update("delft", piece));
        }

        assertThat(pieces).hasSizeBetween(2, 10).allMatch(piece -> piece.size() <= MAX_BYTES);
        assertThat(harness.events()).containsExactly(new BridgeContract.Updated("delft", 20));
        assertThatThrownBy(() -> ClientUpdater.splitProof(whole, 1_000)).hasMessageContaining("too many validators");
    }
}
