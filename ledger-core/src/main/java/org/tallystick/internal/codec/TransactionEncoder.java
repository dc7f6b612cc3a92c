package org.tallystick.internal.codec;

import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/** Writes what {@link TransactionDecoder} reads. Stateless; any thread may call it. */
public final class TransactionEncoder {
    static final int VERSION = 1;

    /** Room for the fields of fixed size, a contract's name and one signature, so that the buffer seldom grows. */
    private static final int USUAL_OVERHEAD_BYTES = 320;

    private TransactionEncoder() {}

    /** The id of a transaction; see {@link TransactionCodec#id}. */
    public static Hash id(Transaction body) {
        return TransactionDecoder.id(body(body));
    }

    /** A writer that holds an encoded body, with room for the signature that follows it. */
    public static CanonicalWriter body(Transaction body) {
        int expectedBytes = USUAL_OVERHEAD_BYTES
                + body.call().size()
                + Hash.SIZE * body.attachments().size();
        CanonicalWriter out = new CanonicalWriter(expectedBytes);
        out.u8(VERSION)
                .hash(body.chainId())
                .hash(body.sender().hash())
                .u16(body.lane())
                .u64(body.sequence())
                .u64(body.validUntil())
                .text(body.contract().name())
                .bytes32(body.call())
                .u64(body.resourceLimit())
                .u8(body.attachments().size());
        body.attachments().forEach(out::hash);
        return out;
    }

    static EncodedTransaction encode(SignedTransaction transaction) {
        CanonicalWriter out = body(transaction.body());
        int bodySize = out.size();
        out.u8(transaction.witnesses().size());
        for (TransactionSignature witness : transaction.witnesses()) {
            out.publicKey(witness.key()).raw(witness.signature());
        }
        if (out.size() > TransactionCodec.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a transaction has at most " + TransactionCodec.MAX_BYTES + " encoded bytes, not " + out.size());
        }
        return new TransactionDecoder().withHashes(transaction, out.toBytes(), bodySize, null);
    }
}
