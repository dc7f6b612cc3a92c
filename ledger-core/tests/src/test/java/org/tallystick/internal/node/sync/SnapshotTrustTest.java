package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.node.SoloLedger;

/** A node that has blocks below its checkpoint meets an honest peer. */
class SnapshotTrustTest {
    private static final NodeId PEER = SynchronizerTestBase.FIRST;
    private static final MockSigner ISSUER = MockSigner.numbered(1);

    /** One end of a link between two nodes. */
    private static final class LinkEnd extends SilentNetwork implements Transport {
        private volatile NetworkListener own;
        private volatile NetworkListener other;

        @Override
        public Network open(NetworkContext context, NetworkListener node) {
            own = node;
            return this;
        }

        @Override
        public boolean send(NodeId to, MessageKind kind, byte[] payload) {
            other.onMessage(PEER, kind, payload);
            return true;
        }

        void connect(LinkEnd far) {
            other = far.own;
            far.other = own;
            own.onConnected(PEER);
            far.own.onConnected(PEER);
        }
    }

    private static SoloLedger afterIssuing(long... amounts) {
        SoloLedger solo = new SoloLedger();
        try (Ledger ledger = solo.open()) {
            for (long amount : amounts) {
                ledger.account(ISSUER)
                        .callForOutcome(
                                TokenContract.ID,
                                TokenCalls.issue("EUR", AccountCodec.idOf(ISSUER.publicKey()), amount))
                        .join();
            }
        }
        return solo;
    }

    @Test
    void aSnapshotDoesNotCoverUpTheBlocksOfAFalseBranch() {
        LinkEnd near = new LinkEnd();
        LinkEnd far = new LinkEnd();
        try (Ledger honest = afterIssuing(1, 2, 3).transport(far).open();
                Ledger misled = afterIssuing(1_000_000)
                        .transport(near)
                        .syncLimits(SyncLimits.DEFAULT.with(
                                Optional.of(honest.governance().checkpoint())))
                        .open()) {
            near.connect(far);

            await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> misled.health().state() == Health.State.FAILED
                            || misled.head().equals(honest.head()));

            assertThat(misled.health().findings(Health.Cause.FORKED)).contains(Findings.forked(0, 1));
            assertThat(misled.health().state()).isEqualTo(Health.State.FAILED);
        }
    }
}
