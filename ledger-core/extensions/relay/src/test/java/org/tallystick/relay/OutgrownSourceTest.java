package org.tallystick.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.BlockRef;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.fixtures.post.Letterbox;
import org.tallystick.fixtures.post.Outbox;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;

/** A bridge follows a source alike, whether or not that still has just its founding validator. */
class OutgrownSourceTest {
    private static ClientUpdater updaterOf(RelayedLedger target) {
        return new ClientUpdater(
                new RelayTarget(target.ledger, target.ledger.account(MockSigner.numbered(1)), "delft"));
    }

    private static void endEpoch(RelayedLedger source, boolean changesValidators) {
        if (!changesValidators) {
            source.endEpoch();
            return;
        }
        long epoch = source.ledger.config().epoch();
        MockSigner key = MockSigner.numbered(8);
        NodeId node = new NodeId(MockSigner.numbered(9).publicKey());
        source.decide(new Change.AddValidator(new Validator("second", key.publicKey(), node)));
        BlockRef head = source.ledger.head();
        source.call(new GovernanceContract.Ready(Readiness.sign(
                source.ledger.chainId(),
                key,
                node,
                head.height(),
                head.hash(),
                head.timestamp().plusSeconds(600))));
        await().atMost(Duration.ofSeconds(20))
                .until(() -> source.ledger.config().epoch() > epoch);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForkInTheFirstEpochFreezesTheClient(boolean changesValidators) {
        try (RelayedLedger forged = new RelayedLedger(new Outbox());
                RelayedLedger real = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            target.register(forged, Duration.ZERO, Duration.ofDays(30));
            ClientUpdater updater = updaterOf(target);
            for (int i = 1; i <= 3; i++) {
                forged.send(target, i);
                updater.advance(new RelaySource(forged.ledger), i);
            }
            for (int i = 0; i < 5; i++) {
                real.send(target, 100 + i);
            }
            endEpoch(real, changesValidators);
            real.send(target, 200);

            assertThatThrownBy(() -> updater.update(new RelaySource(real.ledger)))
                    .hasMessageContaining("has forked");
            assertThat(target.client().frozen()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyEpochsAreFollowedFromTheGenesis(boolean changesValidators) {
        try (RelayedLedger source = new RelayedLedger(new Outbox());
                RelayedLedger target = new RelayedLedger(new Letterbox())) {
            target.register(source, Duration.ZERO, Duration.ofDays(30));
            target.decide(new Change.SetParameters(target.ledger.config().parameters().toBuilder()
                    .maxTransactionBytes(5_000)
                    .build()));
            await().until(() -> target.ledger.config().epoch() == 1);
            for (int i = 0; i < 12; i++) {
                source.endEpoch();
            }
            endEpoch(source, changesValidators);

            assertThat(updaterOf(target).update(new RelaySource(source.ledger)).epoch())
                    .isEqualTo(12);
        }
    }
}
