package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerAttachments;

class TransferLimiterTest {

    private static final long BURST_ITEMS = TransferLimiter.BURST.dividedBy(TransferLimiter.ITEM_COST);

    private final SimulatedTime time = new SimulatedTime();
    private final TransferLimiter limiter = new TransferLimiter(time.runtime());
    private final TransferLimiter.Throttle pace = limiter.newThrottle();

    @Test
    void aQuietLedgerLimitsNothing() {
        limiter.observe(1_000);
        limiter.observe(1_000 + TransferLimiter.BUSY_THRESHOLD_TPS);
        assertThat(pace.file(LedgerAttachments.MAX_BYTES)).isCompleted();
    }

    @Test
    void aBusyLedgerAllowsEachPayerABurstAndThenTenItemsASecond() {
        limiter.observe(TransferLimiter.BUSY_THRESHOLD_TPS + 1);
        List<CompletableFuture<Void>> items =
                Stream.generate(pace::item).limit(2 * BURST_ITEMS).toList();
        time.pass(Duration.ofSeconds(1));

        assertThat(items.stream().filter(CompletableFuture::isDone).count()).isEqualTo(BURST_ITEMS + 10);
        assertThat(limiter.newThrottle().item()).isCompleted();
    }

    @Test
    void aBusyLedgerAllowsTwoMegabytesASecond() {
        limiter.observe(TransferLimiter.BUSY_THRESHOLD_TPS + 1);
        CompletableFuture<Void> file = pace.file(20_000_000);
        time.pass(Duration.ofSeconds(4));
        assertThat(file).isNotDone();
        time.pass(Duration.ofSeconds(1));
        assertThat(file).isCompleted();
    }

    @Test
    void aSmallFileDoesNotWaitForTheWholeOfALargeOne() {
        limiter.observe(TransferLimiter.BUSY_THRESHOLD_TPS + 1);
        CompletableFuture<Void> large = pace.file(LedgerAttachments.MAX_BYTES);

        CompletableFuture<Void> small = pace.file(1);
        time.pass(Duration.ofMillis(200));

        assertThat(small).isCompleted();
        assertThat(large).isNotDone();
    }

    @Test
    void aLargeFileStopsWaitingWhenTheLedgerBecomesQuiet() {
        limiter.observe(TransferLimiter.BUSY_THRESHOLD_TPS + 1);
        CompletableFuture<Void> large = pace.file(LedgerAttachments.MAX_BYTES);

        limiter.observe(TransferLimiter.BUSY_THRESHOLD_TPS + 1);
        time.pass(TransferLimiter.CHUNK_COST);

        assertThat(large).isCompleted();
    }
}
