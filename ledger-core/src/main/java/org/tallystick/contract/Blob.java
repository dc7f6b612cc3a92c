package org.tallystick.contract;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.tallystick.model.Bytes;

/** A large field of a {@link Personal} record, such as a scan: {@code () -> Files.newInputStream(file)}. */
@FunctionalInterface
public interface Blob {
    /**
     * The bytes from their beginning; the caller closes the stream. One that comes from an attachment fails when the reader's right
     * ends, and before its last bytes if they do not match the commitment: use nothing of it until then.
     */
    InputStream open() throws IOException;

    /** Of bytes in memory. */
    static Blob of(Bytes bytes) {
        return () -> new ByteArrayInputStream(bytes.toArray());
    }
}
