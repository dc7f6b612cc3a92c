package org.tallystick.internal.common.runtime;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;

/**
 * Observes the JVM's heap, without changing any of its settings. The heap becomes full if {@value #FULL_PERCENT} % of it are in use,
 * and it is either exhausted or {@linkplain GcThrashingDetector thrashing}. It stays full until its use falls below that share.
 *
 * <p>The JVM clears all soft references before it throws an {@link OutOfMemoryError}. A cleared one therefore reveals exhaustion even
 * if the error is swallowed, for example by a future or by Netty. A single oversized allocation clears it too, but leaves the heap
 * free. Concurrent collections also clear it for harmless reasons, so only a full collection counts.
 *
 * <p>Any method may throw an {@code OutOfMemoryError}. Not thread-safe.
 */
final class JvmHeap {
    /** The parallel collector can be exhausted at 88 %, since it cannot use its survivor spaces. */
    private static final int FULL_PERCENT = 85;

    /** ZGC reports its concurrent work as collection time, and can collect all the time without slowing the application. */
    private static final int ZGC_THRASHING_PERCENT = 95;

    private static final Set<String> FULL_COLLECTORS = Set.of("G1 Old Generation", "PS MarkSweep", "MarkSweepCompact");
    private static final int GARBAGE_CHUNK_BYTES = 16 << 10;

    private final Runtime jvm = Runtime.getRuntime();
    private final GarbageCollectorMXBean[] collectors =
            ManagementFactory.getGarbageCollectorMXBeans().toArray(GarbageCollectorMXBean[]::new);
    private final GarbageCollectorMXBean[] fullCollectors = Arrays.stream(collectors)
            .filter(collector -> FULL_COLLECTORS.contains(collector.getName()))
            .toArray(GarbageCollectorMXBean[]::new);
    private final int thrashingPercent =
            Arrays.stream(collectors).anyMatch(collector -> collector.getName().startsWith("ZGC"))
                    ? ZGC_THRASHING_PERCENT
                    : FULL_PERCENT;
    private final ReferenceQueue<Object> clearedReferences = new ReferenceQueue<>();
    private GcThrashingDetector detector = new GcThrashingDetector();
    private SoftReference<Object> canary = new SoftReference<>(new Object(), clearedReferences);
    private long fullCollections = fullCollections();

    @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the allocations
    private volatile Object garbage;

    /** Waits until the heap is exhausted, or for the timeout. Returns whether it has become full. */
    boolean awaitFull(Duration timeout) throws InterruptedException {
        var unused = clearedReferences.remove(timeout.toMillis());
        boolean isNearlyFull = isNearlyFull(); // first, since the memory may be released soon
        long fullCollectionsBefore = fullCollections;
        fullCollections = fullCollections();
        boolean isExhausted = renewCanary() && isNearlyFull && fullCollections > fullCollectionsBefore;
        return isExhausted
                || detector.isThrashing(SystemRuntime.now() / 1_000_000, collectingMillis(), isUsed(thrashingPercent));
    }

    /**
     * Returns whether a full heap is still full. Released memory counts as used until it is collected, so this allocates garbage
     * until a collection is due. {@code System.gc()} may be disabled, and would always stop the application for a full collection.
     */
    boolean isStillFull() {
        for (long left = freeBytes(); isNearlyFull(); left -= GARBAGE_CHUNK_BYTES) {
            if (left < 0) {
                return true;
            }
            garbage = new byte[GARBAGE_CHUNK_BYTES];
        }
        garbage = null;
        renewCanary();
        detector = new GcThrashingDetector();
        return false;
    }

    /** Returns whether it had been cleared. Reading it also keeps it from being cleared as unused. */
    private boolean renewCanary() {
        if (canary.get() != null) {
            return false;
        }
        canary = new SoftReference<>(new Object(), clearedReferences);
        return true;
    }

    private boolean isNearlyFull() {
        return isUsed(FULL_PERCENT);
    }

    private boolean isUsed(int percent) {
        return freeBytes() <= jvm.maxMemory() / 100 * (100 - percent);
    }

    private long freeBytes() {
        return jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
    }

    private long fullCollections() {
        long total = 0;
        for (GarbageCollectorMXBean collector : fullCollectors) {
            total += collector.getCollectionCount();
        }
        return total;
    }

    private long collectingMillis() {
        long total = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            total += collector.getCollectionTime();
        }
        return total;
    }
}
