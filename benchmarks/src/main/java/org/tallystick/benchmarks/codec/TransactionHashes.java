package org.tallystick.benchmarks.codec;

import java.security.MessageDigest;
import java.util.Arrays;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Hash;

/** The baseline for transaction decoding: only the digests for the id and the Merkle leaf. */
final class TransactionHashes {
    private static final int ID_TAG_BYTES = 16;
    private static final int LEAF_TAG_BYTES = 1;

    private final MessageDigest digest = Sha256.digest();
    private final byte[] ofId;
    private final byte[] ofLeaf;
    private final byte[] hash = new byte[Hash.SIZE];

    TransactionHashes(EncodedTransaction transaction) {
        byte[] body =
                TransactionCodec.encodeBody(transaction.transaction().body()).toArray();
        ofId = Arrays.copyOf(body, ID_TAG_BYTES + body.length);
        ofLeaf = Arrays.copyOf(transaction.bytes().toArray(), LEAF_TAG_BYTES + transaction.size());
    }

    /** Computes both digests and returns the second. */
    byte[] compute() {
        digest.update(ofId);
        Sha256.finish(digest, hash, 0);
        digest.update(ofLeaf);
        Sha256.finish(digest, hash, 0);
        return hash;
    }
}
