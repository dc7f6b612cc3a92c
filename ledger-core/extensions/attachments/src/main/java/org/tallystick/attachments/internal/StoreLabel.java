package org.tallystick.attachments.internal;

import java.nio.ByteBuffer;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.attachments.SaltSource;

/**
 * A store's owner and generation. It is stored in the key index, so it changes together with the root key.
 *
 * @param owner a hash of the chain and the node's key; zero in a store that has not been made yet
 * @param mark the mark that the node reports to the ledger
 * @param lossDeclared this store replaces a lost one, and the ledger may not know that yet
 */
record StoreLabel(Hash owner, StoreMark mark, boolean lossDeclared) {
    static final StoreLabel NONE = new StoreLabel(Hash.ZERO, StoreMark.NONE, false);
    static final int SIZE = 2 * Hash.SIZE + Long.BYTES + 1;

    /** Derives the owner id of a node's stores on a chain. */
    static Hash ownerOf(Hash chainId, PublicKey node) {
        return Sha256.hash(
                new CanonicalWriter(SIZE).hash(chainId).publicKey(node).toArray());
    }

    /** The label of a store that replaces a lost one. */
    static StoreLabel afterLoss(Hash owner, SaltSource ids) {
        return new StoreLabel(owner, firstMark(ids), true);
    }

    private static StoreMark firstMark(SaltSource ids) {
        return new StoreMark(ids.next(), 1);
    }

    boolean isNone() {
        return mark.equals(StoreMark.NONE);
    }

    /** Returns the next label, for use once the ledger has accepted this one. */
    StoreLabel next(Hash ofNode, SaltSource ids) {
        StoreMark next = isNone() ? firstMark(ids) : new StoreMark(mark.id(), mark.generation() + 1);
        return new StoreLabel(ofNode, next, false);
    }

    byte[] encode() {
        return ByteBuffer.allocate(SIZE)
                .put(owner.toArray())
                .put(mark.id().toArray())
                .putLong(mark.generation())
                .put((byte) (lossDeclared ? 1 : 0))
                .array();
    }

    /** Reads the first {@link #SIZE} bytes. */
    static StoreLabel decode(byte[] bytes) {
        StoreMark mark =
                new StoreMark(Hash.of(bytes, Hash.SIZE), ByteBuffer.wrap(bytes).getLong(2 * Hash.SIZE));
        return new StoreLabel(Hash.of(bytes, 0), mark, bytes[SIZE - 1] == 1);
    }
}
