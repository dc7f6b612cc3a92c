package org.tallystick.internal.execution;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;

/**
 * What the state has for a used idempotency key.
 *
 * @param expiresAt the first block time, in Unix milliseconds, at which the key is free again, unless keys are permanent by then
 * @param callHash the hash of the contract's name and the call data
 */
record IdempotencyRecord(long expiresAt, Hash callHash, Hash transactionId, Bytes result) {
    /** The expiry of a record that is written when keys are permanent. */
    static final long NEVER = Long.MAX_VALUE;

    Bytes encode() {
        return new CanonicalWriter(Long.BYTES + 2 * Hash.SIZE + Short.BYTES + result.size())
                .u64(expiresAt)
                .hash(callHash)
                .hash(transactionId)
                .bytes16(result)
                .toBytes();
    }

    static IdempotencyRecord decode(Bytes value) {
        try {
            return CanonicalReader.whole(
                    value,
                    "idempotency record",
                    in -> new IdempotencyRecord(
                            in.u64("expiry"),
                            in.hash("call hash"),
                            in.hash("transaction id"),
                            in.bytes16("result", Outcome.MAX_RESULT)));
        } catch (MalformedException e) {
            throw new IllegalStateException("only the ledger writes these records", e);
        }
    }
}
