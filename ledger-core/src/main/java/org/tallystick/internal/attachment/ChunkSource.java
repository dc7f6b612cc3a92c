package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The plain bytes of one attachment, in chunks. */
@FunctionalInterface
public interface ChunkSource {

    /** The chunk with an index from 0, or with {@link Chunk#LAST} the last one. */
    Chunk read(int index) throws IOException;

    /** The same source, which keeps the chunk that was read last: a small attachment has no other. */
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
