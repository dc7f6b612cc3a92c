package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.List;

/** Partitions lists into chunks. */
final class Chunks {
    private Chunks() {}

    /** Views of at most {@code size} items each; none for an empty list. */
    static <T> List<List<T>> of(List<T> items, int size) {
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < items.size(); from += size) {
            chunks.add(items.subList(from, Math.min(from + size, items.size())));
        }
        return chunks;
    }
}
