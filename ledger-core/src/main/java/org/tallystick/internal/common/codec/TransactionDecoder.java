package org.tallystick.internal.common.codec;

import java.security.MessageDigest;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionReader;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/** Decodes transactions together with their hashes. Not thread-safe; create one per block or batch. */
public final class TransactionDecoder {
    private static final byte LEAF = 0x00;

    private final TransactionReader reader = new TransactionReader();
    private final MessageDigest digest = Sha256.digest();
    private final byte[] hashed = new byte[Hash.SIZE];

    /** Decodes a transaction, rejecting trailing bytes. Does not verify signatures. */
    public EncodedTransaction decode(Bytes encoded) throws MalformedException {
        return decode(encoded, null);
    }

    /** Decodes a transaction using a precomputed leaf hash, which may be null. */
    EncodedTransaction decode(Bytes encoded, Hash leaf) throws MalformedException {
        SignedTransaction transaction = reader.read(encoded);
        return new EncodedTransaction(
                transaction, reader.lastId(), leaf == null ? leafOf(encoded, digest, hashed) : leaf, encoded);
    }

    /** Returns the RFC 6962 leaf hash of an encoded transaction, using a buffer of {@link Hash#SIZE} bytes. */
    static Hash leafOf(Bytes encoded, MessageDigest digest, byte[] buffer) {
        digest.update(LEAF);
        encoded.updateDigest(digest);
        Sha256.finish(digest, buffer, 0);
        return Hash.of(buffer, 0);
    }
}
