package org.tallystick.gateway.internal.response;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import org.tallystick.model.Bytes;

/**
 * A file that is generated while it is streamed, since it may not fit in memory.
 *
 * @param fileName letters, digits and dots
 * @param content read by one thread at a time; holds nothing that needs closing
 * @param heapBytes the approximate memory used while the content is read
 */
public record Download(String fileName, String mediaType, InputStream content, long heapBytes) implements GatewayReply {
    /** A connection slot includes this much memory. */
    private static final int CHUNK_BYTES = 16 << 10;

    public Map<String, String> headers() {
        return Map.of("content-disposition", "attachment; filename=\"" + fileName + "\"");
    }

    /** Returns the next chunk; empty at the end. May block. */
    public Bytes nextChunk() {
        try {
            return Bytes.wrap(content.readNBytes(CHUNK_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
