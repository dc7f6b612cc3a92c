package org.tallystick.attachments.internal;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Chunked access to an attachment's plaintext. */
@FunctionalInterface
public interface ChunkSource {

    /** Reads a chunk by 0-based index, or the last chunk for {@link Chunk#LAST}. */
    Chunk read(int index) throws IOException;

    /** Returns a view that caches the last chunk read, which is the only chunk of a small attachment. */
    default ChunkSource cached() {
        Map<Integer, Chunk> kept = new ConcurrentHashMap<>();
        return index -> {
            Chunk chunk = kept.get(index);
            if (chunk == null) {
                chunk = read(index);
                kept.clear();
                kept.put(index < 0 ? chunk.lastIndex() : index, chunk);
            }
            return chunk;
        };
    }
}
