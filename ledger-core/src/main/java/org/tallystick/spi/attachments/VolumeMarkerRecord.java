package org.tallystick.spi.attachments;

import java.io.IOException;
import java.util.Optional;
import org.tallystick.support.Experimental;

/** A value in the block store with which a custodian detects a replaced store or vault. Thread-safe; both methods may block. */
@Experimental
public interface VolumeMarkerRecord {

    /** No-op implementation for a store that no node is using. */
    VolumeMarkerRecord NONE = new VolumeMarkerRecord() {
        @Override
        public Optional<byte[]> read() {
            return Optional.empty();
        }

        @Override
        public void write(byte[] value) {}
    };

    /** Empty before the first write. */
    Optional<byte[]> read() throws IOException;

    /** Replaces the record; durable when this returns. */
    void write(byte[] value) throws IOException;
}
