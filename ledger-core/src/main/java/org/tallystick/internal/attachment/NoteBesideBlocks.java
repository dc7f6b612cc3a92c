package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.Optional;
import org.tallystick.spi.storage.StorageException;

/** The witness's note in the node's store of blocks. Thread-safe. */
record NoteBesideBlocks(AttachmentLink link) implements StoreWitness.Note {
    @Override
    public Optional<byte[]> read() {
        return link.readAttachmentNote();
    }

    @Override
    public void write(byte[] value) throws IOException {
        try {
            link.writeAttachmentNote(value);
        } catch (StorageException e) {
            throw new IOException("the node's store of blocks is unavailable", e);
        }
    }
}
