package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.FileWatermarkStore;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.testkit.TokenCalls;

/** A validator whose disk hangs while it syncs a vote must still tell its peers so. */
@Timeout(180)
class HungDiskIT {
    @TempDir
    private Path directory;

    private final CompletableFuture<Void> hung = new CompletableFuture<>();
    private final CompletableFuture<Void> repaired = new CompletableFuture<>();
    private int issued;

    @Test
    void aValidatorWhoseDiskHangsReportsThatAndResumes() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create()) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.start(3, builder -> builder.watermarks(hangingStore()));
            AccountClient account = cluster.node(0).account(PrivateKey.generate(new SecureRandom()));
            try {
                await().atMost(Duration.ofSeconds(90)).until(() -> issue(account) && hung.isDone());
                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertThat(cluster.node(0).health().findings())
                                .filteredOn(finding -> finding.peer().equals(Optional.of(cluster.name(3))))
                                .extracting(Health.Finding::text)
                                .anyMatch(evidence -> evidence.contains("blocked")));
            } finally {
                repaired.complete(null);
            }

            cluster.stop(1); // the quorum now needs the resumed validator
            assertThat(issue(account)).isTrue();
        }
    }

    private boolean issue(AccountClient account) throws Exception {
        return account.callForOutcome(TokenContract.ID, TokenCalls.issue("ASSET" + issued++, account.id(), 1))
                .get(60, TimeUnit.SECONDS)
                .receiptOrThrow()
                .succeeded();
    }

    private WatermarkStore hangingStore() {
        WatermarkStore files = new FileWatermarkStore(directory.resolve("watermarks"));
        return new WatermarkStore() {
            @Override
            public Optional<SigningWatermark> read(Hash chainId) {
                return files.read(chainId);
            }

            @Override
            public void write(Hash chainId, SigningWatermark watermark) {
                if (watermark.signed().view() > 3) {
                    hung.complete(null);
                    repaired.join();
                }
                files.write(chainId, watermark);
            }
        };
    }
}
