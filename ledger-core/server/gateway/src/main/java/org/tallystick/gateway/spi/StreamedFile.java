package org.tallystick.gateway.spi;

import java.io.InputStream;
import java.util.Objects;

/**
 * A file that is generated while the client downloads it.
 *
 * @param name the suggested file name: letters, digits, dots, hyphens and underscores
 * @param content read in chunks by one thread at a time, and never closed, so it must hold no resource
 * @param heapBytes the approximate memory in use until the download ends. If the gateway cannot spare it, the client gets
 *     status 503
 */
public record StreamedFile(String name, InputStream content, long heapBytes) {
    /** Validates the name, which becomes part of a header. */
    public StreamedFile {
        Objects.requireNonNull(content, "content");
        if (!name.matches("[\\w.-]+") || heapBytes < 0) {
            throw new IllegalArgumentException(
                    "a file's name consists of letters, digits and ._- and its memory is not negative");
        }
    }
}
