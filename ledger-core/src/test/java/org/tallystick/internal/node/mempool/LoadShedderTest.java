package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.SubmitResult;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

class LoadShedderTest {
    private static final long MS = 1_000_000;
    private static final int LIGHT_LOAD = LoadShedder.MIN_QUEUE_SIZE - 1;
    private static final int HEAVY_LOAD = LoadShedder.MIN_QUEUE_SIZE;
    private static final SubmitResult FINAL = new SubmitResult.Final(new Receipt(
            Hash.ZERO,
            1,
            0,
            new Outcome.Succeeded(Bytes.EMPTY),
            0,
            List.of(),
            Bytes.wrap(new byte[Receipt.SALT_SIZE])));

    private long now = 5_000 * MS;
    private int pace;
    private final LoadShedder gate = new LoadShedder(() -> now, () -> pace);

    private void run(int seconds, int perSecond) {
        for (int i = 0; i < seconds * 20; i++) {
            now += 50 * MS;
            gate.onFinalized(perSecond / 20);
        }
    }

    /** Polls twenty times per second while the ledger progresses, and returns how often it was overloaded. */
    private int rejections(int seconds, int perSecond, int waiting) {
        int rejected = 0;
        for (int i = 0; i < seconds * 20; i++) {
            now += 50 * MS;
            gate.onFinalized(perSecond / 20);
            rejected += gate.isOverloaded(waiting) ? 1 : 0;
        }
        return rejected;
    }

    @Test
    void takesWhatComesIntoABlockSoonAndNoMore() {
        run(5, 10_000);
        assertThat(rejections(5, 10_000, 1_450)).isZero();
        assertThat(rejections(5, 10_000, 1_550)).isEqualTo(100);
        run(5, 3_000);
        assertThat(rejections(5, 3_000, 430)).isZero();
    }

    @Test
    void takesInABurstButNotForLong() {
        run(5, 1_000);
        assertThat(rejections(1, 1_000, LoadShedder.BURST_QUEUE_SIZE))
                .as("larger than a burst")
                .isEqualTo(20);
        run(2, 1_000);
        assertThat(rejections(1, 1_000, LoadShedder.BURST_QUEUE_SIZE - 1)).isEqualTo(9);
        assertThat(rejections(5, 1_000, LoadShedder.BURST_QUEUE_SIZE - 1))
                .as("without a pause")
                .isEqualTo(100);
        assertThat(rejections(1, 1_000, 190)).isZero();
        now += 50 * MS;
        assertThat(rejections(1, 1_000, LoadShedder.BURST_QUEUE_SIZE - 1))
                .as("after a pause")
                .isEqualTo(9);
    }

    @Test
    void rejectsNothingUnderLowLoad() {
        run(5, 40);
        assertThat(rejections(5, 40, LoadShedder.MIN_QUEUE_SIZE - 1)).isZero();
        assertThat(rejections(5, 40, LoadShedder.MIN_QUEUE_SIZE)).isEqualTo(89);
    }

    @Test
    void takesInNoMoreThanABurstWhileNothingBecomesFinal() {
        assertThat(gate.isOverloaded(LoadShedder.BURST_QUEUE_SIZE - 1)).isFalse();
        assertThat(gate.isOverloaded(LoadShedder.BURST_QUEUE_SIZE))
                .as("nothing is known of its speed")
                .isTrue();
        now += 10_000 * MS;
        assertThat(gate.isOverloaded(LoadShedder.BURST_QUEUE_SIZE - 1))
                .as("however long it lasts")
                .isFalse();
        assertThat(gate.isOverloaded(LoadShedder.BURST_QUEUE_SIZE)).isTrue();
        run(5, 10_000);
        now += 10_000 * MS;
        assertThat(gate.isOverloaded(1_450)).as("as before").isFalse();
        assertThat(gate.isOverloaded(1_550)).isTrue();
    }

    @Test
    void waitsForSeveralBlocksOfAnEngineThatTakesItsTime() {
        pace = 1_000;
        run(5, 1_000);
        assertThat(gate.isOverloaded(3_100)).isFalse();
        assertThat(gate.isOverloaded(3_300)).isTrue();
        pace = 0;
        run(1, 1_000);
        assertThat(gate.isOverloaded(3_100)).as("the parameters have changed").isTrue();
    }

    @Test
    void theAllowedWaitFollowsTheLatencyUpToASecond() {
        finalizeAfter(9, 10, LIGHT_LOAD);
        assertLimit(600); // a local network
        finalizeAfter(5, 150, LIGHT_LOAD);
        assertLimit(2_400);
        finalizeAfter(5, 5_000, LIGHT_LOAD);
        assertLimit(4_000);
        finalizeAfter(5, 10, LIGHT_LOAD);
        assertLimit(600);
    }

    @Test
    void aLuckySampleDoesNotLowerTheLimit() {
        finalizeAfter(9, 150, LIGHT_LOAD);
        finalizeAfter(1, 1, LIGHT_LOAD);
        finalizeAfter(1, 1, HEAVY_LOAD);
        assertLimit(2_400);
    }

    @Test
    void queueingDoesNotRaiseTheLimitButAFasterNetworkLowersIt() {
        finalizeAfter(9, 150, LIGHT_LOAD);
        finalizeAfter(100, 900, HEAVY_LOAD);
        assertLimit(2_400);
        finalizeAfter(5, 10, HEAVY_LOAD);
        assertLimit(600);
    }

    @Test
    void aStallDoesNotRaiseTheLimit() {
        finalizeAfter(9, 10, LIGHT_LOAD);
        CompletableFuture<SubmitResult> afterStall = new CompletableFuture<>();
        for (int i = 0; i < 100; i++) {
            gate.onAdmitted(afterStall, () -> LIGHT_LOAD);
            now += 1_000 * MS;
        }
        afterStall.complete(FINAL);
        assertLimit(600);
    }

    @Test
    void aDroppedTransactionIsNoSampleAndDoesNotEndTheSampling() {
        gate.onAdmitted(CompletableFuture.completedFuture(new SubmitResult.Dropped(Hash.ZERO, "")), () -> LIGHT_LOAD);
        finalizeAfter(1, 150, LIGHT_LOAD);
        assertLimit(2_400);
    }

    private void finalizeAfter(int transactions, int latencyMillis, int pending) {
        for (int i = 0; i < transactions; i++) {
            CompletableFuture<SubmitResult> outcome = new CompletableFuture<>();
            gate.onAdmitted(outcome, () -> pending);
            now += latencyMillis * MS;
            outcome.complete(FINAL);
        }
    }

    /** Asserts the allowed queue size at 4,000 transactions a second. */
    private void assertLimit(int queueSize) {
        run(5, 4_000);
        assertThat(rejections(2, 4_000, queueSize - 50)).isZero();
        assertThat(rejections(2, 4_000, queueSize + 50)).isGreaterThan(20);
    }

    @Test
    void backToBackBlocksDoNotDistortTheRate() {
        run(5, 10_000);
        gate.onFinalized(100);
        gate.onFinalized(100);
        assertThat(gate.isOverloaded(1_300)).isFalse();
        assertThat(gate.isOverloaded(1_900)).isTrue();
    }
}
