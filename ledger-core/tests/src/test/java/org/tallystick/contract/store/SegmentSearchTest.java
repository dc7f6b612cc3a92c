package org.tallystick.contract.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.contract.store.LogContract.Size;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class SegmentSearchTest {
    private final List<Segment> segments = new ArrayList<>();
    private final List<Long> reads = new ArrayList<>();

    private Size fill(int segmentCount, IntUnaryOperator entriesOfSegment) {
        long entries = 0;
        for (int number = 0; number < segmentCount; number++) {
            int count = entriesOfSegment.applyAsInt(number);
            segments.add(new Segment(entries, count, new AccountId(Hash.ZERO), Instant.EPOCH, Hash.ZERO, Hash.ZERO));
            entries += count;
        }
        return new Size(entries, segmentCount);
    }

    private Segment read(long number) {
        reads.add(number);
        return segments.get((int) number);
    }

    private static Arguments log(String name, int segmentCount, IntUnaryOperator sizes, double meanReads) {
        return Arguments.of(name, segmentCount, sizes, meanReads);
    }

    static Stream<Arguments> logs() {
        Random random = new Random(1);
        return Stream.of(
                log("one segment", 1, number -> 7, 1),
                log("one by one", 20_000, number -> 1, 1),
                log("full batches", 4_000, number -> 256, 1),
                log("equal batches", 4_000, number -> 100, 1),
                log("random batches", 8_000, number -> 1 + random.nextInt(256), 4),
                log("rare batches", 20_000, number -> random.nextInt(20) == 0 ? 256 : 1, 8),
                log("an import, then one by one", 20_000, number -> number < 3_000 ? 240 : 1, 6),
                log("one by one, then an import", 20_000, number -> number < 17_000 ? 1 : 240, 6),
                log("bursts", 20_000, number -> number / 2_000 % 2 == 0 ? 1 : 200, 6));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("logs")
    void interpolationFindsBothEndsOfEverySegmentInFewReads(
            String name, int segmentCount, IntUnaryOperator sizes, double meanReads) {
        Size size = fill(segmentCount, sizes);
        LongSummaryStatistics readsPerEntry = new LongSummaryStatistics();

        for (int number = 0; number < segmentCount; number++) {
            Segment segment = segments.get(number);
            for (long index : List.of(segment.index(), segment.index() + segment.count() - 1)) {
                reads.clear();
                assertThat(SegmentSearch.interpolate(size, index, this::read))
                        .isEqualTo(new SegmentSearch.Found(number, segment));
                for (int entry = 0; entry < segment.count(); entry++) {
                    readsPerEntry.accept(reads.size());
                }
            }
        }

        assertThat(readsPerEntry.getAverage()).isLessThanOrEqualTo(meanReads);
        assertThat(readsPerEntry.getMax()).as("twice those of a binary search").isLessThanOrEqualTo(30);
    }

    @Test
    void bisectionKeepsTheReadsThatReceiptsAndProofsDependOn() {
        Size size = fill(16, number -> 10);

        assertThat(SegmentSearch.bisect(size, 55, this::read).number()).isEqualTo(5);
        assertThat(reads).containsExactly(8L, 4L, 6L, 5L, 5L);
    }
}
