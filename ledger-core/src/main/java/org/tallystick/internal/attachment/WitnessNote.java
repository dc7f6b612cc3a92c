package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.Optional;

/** One record that a {@link StoreWitness} keeps apart from volume and vault. Thread-safe; both methods may block. */
public interface WitnessNote {

    /** Keeps nothing; for a store that no node uses. */
    WitnessNote NONE = new WitnessNote() {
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
