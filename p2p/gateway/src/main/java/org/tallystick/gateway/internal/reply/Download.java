package org.tallystick.gateway.internal.reply;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import org.tallystick.model.Bytes;

/**
 * A file that is made while it is sent, since it may be too large for memory.
 *
 * @param fileName letters, digits and points
 * @param content is read on one thread at a time, and holds nothing that needs closing
 * @param heapBytes about what the content keeps in memory while it is read
 */
public record Download(String fileName, String mediaType, InputStream content, long heapBytes) implements GatewayReply {
    /** The place of a connection covers this much memory. */
    private static final int PIECE_BYTES = 16 << 10;

    public Map<String, String> headers() {
        return Map.of("content-disposition", "attachment; filename=\"" + fileName + "\"");
    }

    /** The next bytes; none after the end. May block. */
    public Bytes nextPiece() {
        try {
            return Bytes.wrap(content.readNBytes(PIECE_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
