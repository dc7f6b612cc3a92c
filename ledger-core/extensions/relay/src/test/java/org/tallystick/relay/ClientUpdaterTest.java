package org.tallystick.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerOperations;
import org.tallystick.api.ProofRequest;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.proof.ForkEvidence;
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
    void anUpdateStopsAtTheLastEpochThatFitsACall() throws Exception {
        ContractTestHarness harness = new ContractTestHarness();
        AccountId relay = harness.account("relay");
        ForeignLedger delft = ForeignLedger.of(harness, relay, "delft");
        for (int i = 0; i < 20; i++) {
            delft.changeValidators();
        }
        delft.addBlock();
        Proof whole = Proof.read(delft.proveLastBlock(0));

        assertThat(ClientUpdater.furthestStop(whole, MAX_BYTES)).isBetween(2L, 10L);
        assertThatThrownBy(() -> ClientUpdater.furthestStop(whole, 1_000)).hasMessageContaining("too many validators");
    }

    private static ClientUpdater updaterOf(RelayedLedger target) {
        return new ClientUpdater(
                new RelayTarget(target.ledger, target.ledger.account(MockSigner.numbered(1)), "delft"));
    }

    @Test
    void manyEpochsAreFollowedInLinkedCalls() {
        try (RelayedLedger source = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            target.register(source, Duration.ZERO, Duration.ofDays(30));
            target.decide(new Change.SetParameters(target.ledger.config().parameters().toBuilder()
                    .maxTransactionBytes(MAX_BYTES)
                    .build()));
            await().until(() -> target.ledger.config().epoch() == 1);
            for (int i = 0; i < 8; i++) {
                source.endEpoch();
            }
            source.send(source, 1);
            ClientUpdater updater = updaterOf(target);

            assertThat(updater.update(new RelaySource(source.ledger)).epoch()).isEqualTo(8);
            assertThat(updater.target().transactionsSent()).isGreaterThan(1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void aRelayOnAnotherBranchOfAnyHeightFreezesTheClientUntilTheGovernorsChoose(int blocks) {
        try (RelayedLedger followed = new RelayedLedger(new Outbox());
                RelayedLedger other = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            target.register(followed, Duration.ZERO, Duration.ofDays(30));
            ClientUpdater updater = updaterOf(target);
            for (int i = 0; i < blocks; i++) {
                other.send(target, 100 + i);
            }
            for (int i = 1; i <= 3; i++) {
                followed.send(target, i);
                updater.advance(new RelaySource(followed.ledger), i);
            }

            assertThatThrownBy(() -> updater.update(new RelaySource(other.ledger)))
                    .hasMessageContaining("has forked");
            assertThat(target.client().frozen()).isTrue();

            target.register(other, Duration.ZERO, Duration.ofDays(30));
            if (blocks <= 3) {
                assertThatThrownBy(() -> updater.update(new RelaySource(followed.ledger)))
                        .hasMessageContaining("not on the branch");
            }
            other.send(target, 200);
            assertThat(updater.advance(new RelaySource(other.ledger), blocks + 1)
                            .height())
                    .isEqualTo(blocks + 1);
        }
    }

    @Test
    void theEvidenceOfTheSourceNodeFreezesAClientOnItsOwnBranch() {
        try (RelayedLedger source = new RelayedLedger(new Outbox());
                RelayedLedger other = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            source.send(target, 1);
            other.send(target, 2);
            target.register(source, Duration.ZERO, Duration.ofDays(30));
            ProofRequest first = ProofRequest.block(1);
            ForkEvidence fork = new ForkEvidence(
                    0,
                    source.ledger.prove(first).join().resultOrThrow(),
                    other.ledger.prove(first).join().resultOrThrow());
            LedgerOperations operations = EventForwarderTest.stubbing(
                    LedgerOperations.class, source.ledger.operations(), "forkEvidence", Optional.of(fork));
            Ledger reporting = EventForwarderTest.stubbing(Ledger.class, source.ledger, "operations", operations);

            assertThatThrownBy(() -> updaterOf(target).update(new RelaySource(reporting)))
                    .hasMessageContaining("has forked");
            assertThat(target.client().frozen()).isTrue();
        }
    }

    @Test
    void anAccountThatAlwaysUpdatesFirstCannotHoldTheClientBack() {
        try (RelayedLedger source = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            source.send(target, 0);
            target.register(source, Duration.ZERO, Duration.ofDays(30));
            for (int i = 1; i < 30; i++) {
                source.send(target, i);
            }
            InvocationHandler frontRunning = (proxy, method, arguments) -> {
                if (method.getName().equals("prove")) {
                    updaterOf(target)
                            .advance(
                                    new RelaySource(source.ledger),
                                    target.client().height() + 1);
                }
                return method.invoke(source.ledger, arguments);
            };
            Ledger contended = (Ledger)
                    Proxy.newProxyInstance(Ledger.class.getClassLoader(), new Class<?>[] {Ledger.class}, frontRunning);
            ClientUpdater updater = updaterOf(target);

            assertThat(updater.advance(new RelaySource(contended), 30).height()).isEqualTo(30);
            assertThat(updater.target().transactionsSent()).isEqualTo(2);
        }
    }
}
