package org.tallystick.anchor.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.AnchoredNode;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.api.Ledger;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

@Timeout(300)
class AnchorServiceTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    /** Blocks until it is interrupted. */
    private static final class Hanging implements Witness {
        final CompletableFuture<Thread> thread = new CompletableFuture<>();
        private final String name;
        volatile boolean isClosed;

        Hanging(String name) {
            this.name = name;
        }

        @Override
        public String kind() {
            return "demo";
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Progress advance(Hash digest, Bytes state) throws IOException {
            thread.complete(Thread.currentThread());
            try {
                new CountDownLatch(1).await();
                throw new AssertionError();
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private AnchorService.Builder builder() {
        return AnchorService.builder(AnchoredNode.key(9), directory);
    }

    @Test
    @Tag("slow")
    void aNodeAnchorsItsRealHistoryWhileOneWitnessHangsAndAnotherIsDownForAWhile() throws Exception {
        FakeTimeStampAuthority authority =
                new FakeTimeStampAuthority("Stamps", "seed", Clock.systemUTC(), Duration.ofDays(730));
        authority.setBehaviour(FakeTimeStampAuthority.Behaviour.AWAY);
        Hanging hanging = new Hanging("hanging");
        AnchorService service = builder()
                .witness(hanging)
                .witness(authority.witness())
                .every(Duration.ofSeconds(1))
                .poll(Duration.ofMillis(20))
                .build();

        try (Ledger ledger = AnchoredNode.open(service)) {
            hanging.thread.join();
            await().atMost(TIMEOUT).until(() -> ledger.health().describe().contains("witness Stamps fails"));
            assertThat(ledger.operations().metrics().series())
                    .anyMatch(series -> series.family().equals("tallystick_anchor_failing") && series.value() == 1);
            long duringOutage = AnchoredNode.decide(ledger, service.mandate());

            authority.setBehaviour(FakeTimeStampAuthority.Behaviour.HONEST);
            Anchors.Anchor anchor = await().atMost(TIMEOUT)
                    .until(() -> AnchoredNode.anchorOver(ledger, duringOutage), Optional::isPresent)
                    .orElseThrow();

            assertThat(anchor.root())
                    .isEqualTo(ledger.chain()
                            .block(anchor.size())
                            .join()
                            .orElseThrow()
                            .block()
                            .header()
                            .historyRoot());
            assertThat(SignedNote.parse(anchor.note()).verify(service.verifierKeys(ledger.chainId())))
                    .hasSize(1);
            await().atMost(TIMEOUT).until(() -> service.warnings().isEmpty());
        }

        assertThat(hanging.thread.join().isAlive()).isFalse();
        assertThat(hanging.isClosed).isTrue();
        assertThat(directory.resolve("hanging.attempt")).exists();
        assertThat(service.metrics()).isEmpty();
        assertThatIllegalStateException().isThrownBy(service::anchorNow);
    }

    @Test
    void theMandateIsForTwiceTheCallsOfADay() {
        AnchorService hourly = builder().witness(new Hanging("one")).build();

        assertThat(hourly.mandate().terms().upTo()).isEqualTo(Amount.of(2 * (25 * 3 + 24)));
        assertThat(hourly.mandate().holder().account()).isEqualTo(hourly.account());
    }

    @Test
    void settingsOutOfBoundsAreRejected() {
        AnchorService.Builder full = builder();
        for (int i = 0; i < Anchors.MAX_RECEIPTS; i++) {
            full.witness(new Hanging("witness " + i));
        }

        assertThatIllegalArgumentException().isThrownBy(() -> full.witness(new Hanging("more")));
        assertThatIllegalArgumentException().isThrownBy(() -> builder().build());
        assertThatIllegalArgumentException().isThrownBy(() -> builder().witness(new Hanging("../up")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder().witness(new Hanging("one")).witness(new Hanging("ONE")));
        assertThatIllegalArgumentException().isThrownBy(() -> builder().every(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> builder().renewBefore(Duration.ofHours(1)));
        assertThatIllegalArgumentException().isThrownBy(() -> builder().poll(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> builder().mlDsa(new byte[31]));
    }
}
