package org.tallystick.contract;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.tallystick.model.Bytes;

/** A large field of a {@link Personal} record, such as a scan: {@code () -> Files.newInputStream(file)}. */
@FunctionalInterface
public interface Blob {
    /**
     * Opens a new stream, which the caller must close. An attachment's stream fails when the reader's access ends, and before
     * its last bytes if the content does not match the commitment. Do not use the data until the stream has been read
     * completely.
     */
    InputStream open() throws IOException;

    /** Creates an in-memory blob. */
    static Blob of(Bytes bytes) {
        return () -> new ByteArrayInputStream(bytes.toArray());
    }
}
