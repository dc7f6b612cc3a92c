package org.tallystick.internal.common.runtime;

/**
 * Scales a node's large caches to the maximum heap. They fill as the ledger runs, so at full size they would in time take up a
 * small heap, whatever the load.
 */
public final class CacheSizes {
    private static final long HEAP_FOR_FULL_SIZE = 640L << 20;

    private CacheSizes() {}

    /** Returns the capacity in this JVM of a cache with the given full size, in bytes. */
    public static long scaled(long fullBytes) {
        return scaled(fullBytes, Runtime.getRuntime().maxMemory());
    }

    /** The full size from 640 MiB of heap, half of it from 320 MiB, and a quarter below that. */
    static long scaled(long fullBytes, long heapBytes) {
        if (heapBytes >= HEAP_FOR_FULL_SIZE) {
            return fullBytes;
        }
        return heapBytes >= HEAP_FOR_FULL_SIZE / 2 ? fullBytes / 2 : fullBytes / 4;
    }
}
