package org.tallystick.attachments.internal;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * A file in the node's own store that identifies its mirror, so that an unmounted mirror is not taken for an empty one. It holds
 * the mirror's {@link VolumeMarker}, which starts with the mirror's id. A node that has lost its store no longer knows that id,
 * and records only a random one, for the loss code. Thread-safe.
 */
final class MirrorRecord implements VolumeMarkerRecord {
    private final AttachmentStore store;
    private volatile Optional<byte[]> content = Optional.empty();

    MirrorRecord(AttachmentStore store, Map<String, Long> existingFiles) throws IOException {
        this.store = store;
        long size = existingFiles.getOrDefault(AttachmentStore.MIRROR, 0L);
        if (existingFiles.containsKey(AttachmentStore.MIRROR)) {
            byte[] stored = store.read(AttachmentStore.MIRROR, 0, (int) Math.min(size, VolumeMarker.RECORD_BYTES));
            content = Optional.of(stored.length == VolumeMarker.RECORD_BYTES ? stored : idOf(stored));
        }
    }

    private static byte[] idOf(byte[] stored) {
        return Arrays.copyOf(stored, Hash.SIZE);
    }

    /** Whether a mirror may have copies of this node's attachments. */
    boolean exists() {
        return content.isPresent();
    }

    /** Returns the mirror's id, if it is known. */
    Optional<Hash> mirrorId() {
        return read().map(marker -> Hash.of(marker, 0));
    }

    /** Returns the code that declares the recorded mirror lost. */
    Optional<String> lossCode() {
        return content.map(
                stored -> new StoreLossException("the mirror is lost", "mirror " + Hash.of(stored, 0)).code());
    }

    /** Records that a mirror with an unknown id exists. */
    void expectAny(Hash random) throws IOException {
        replace(random.toArray());
    }

    void delete() throws IOException {
        store.delete(List.of(AttachmentStore.MIRROR));
        content = Optional.empty();
    }

    @Override
    public Optional<byte[]> read() {
        return content.filter(stored -> stored.length == VolumeMarker.RECORD_BYTES);
    }

    @Override
    public void write(byte[] value) throws IOException {
        if (read().isEmpty()) {
            replace(value);
        } else {
            store.write(AttachmentStore.MIRROR, 0, value);
            content = Optional.of(value);
        }
    }

    private void replace(byte[] value) throws IOException {
        store.put(out -> {
            out.write(value);
            return AttachmentStore.MIRROR;
        });
        content = Optional.of(value);
    }
}
