package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.TokenCalls;

/** One of four validators loses its key between two votes on a block. */
@Timeout(300)
class VotingKeyOutageIT {
    private record Rationed(Signer key, AtomicInteger signaturesLeft) implements Signer {
        @Override
        public PublicKey publicKey() {
            return key.publicKey();
        }

        @Override
        public Bytes sign(byte[] message) {
            if (signaturesLeft.getAndDecrement() <= 0) {
                throw new IllegalStateException("the device is away");
            }
            return key.sign(message);
        }
    }

    @Test
    void theOthersContinueAndItVotesAgainWithoutEquivocation(@TempDir Path directory) {
        try (LocalCluster cluster = LocalCluster.in(directory).create()) {
            Identity identity = cluster.identity(3);
            AtomicInteger signaturesLeft = new AtomicInteger(Integer.MAX_VALUE);
            Ledger unlucky = cluster.start(
                    3,
                    builder -> builder.identity(Identity.of(identity.nodeKey(), Optional.empty()))
                            .additionalValidatorKey(
                                    new Rationed(identity.validatorKey().orElseThrow(), signaturesLeft)));
            cluster.start(2);
            cluster.start(1);
            AccountClient account = cluster.start(0).account(cluster.accountKey("alice"));
            cluster.awaitRunning();
            Runnable issue = () -> account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                    .join()
                    .resultOrThrow();

            signaturesLeft.set(1);
            await().atMost(Duration.ofSeconds(90)).until(() -> {
                issue.run();
                return unlucky.health().isBlockedBy(Health.Cause.KEY_UNAVAILABLE);
            });
            issue.run();

            signaturesLeft.set(Integer.MAX_VALUE);
            cluster.awaitRunning(3);
            cluster.stop(2);
            issue.run(); // needs its vote
            cluster.awaitSameHead();
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.governance().evidence()).isEmpty());
        }
    }
}
