package org.tallystick.benchmarks.load.driver;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Reads uniformly random values, in the same order for every system, and counts the wrong ones. One thread starts all reads. */
final class RandomReads {
    private final SplittableRandom random = new SplittableRandom(0);
    private final LongAdder wrong = new LongAdder();
    private final ReadableTarget target;
    private final long values;

    /** Reads among the given number of first writes. */
    RandomReads(ReadableTarget target, long values) {
        this.target = target;
        this.values = values;
    }

    CompletableFuture<?> next() {
        return target.matches(random.nextLong(values)).thenAccept(matches -> {
            if (!matches) {
                wrong.increment();
            }
        });
    }

    List<String> problems() {
        return wrong.sum() == 0 ? List.of() : List.of(wrong.sum() + " reads returned a wrong value or none");
    }
}
