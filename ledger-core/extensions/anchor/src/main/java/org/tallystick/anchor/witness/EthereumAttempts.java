package org.tallystick.anchor.witness;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.anchor.witness.EthereumKey.Fees;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The transactions signed for one digest. Persisted before any of them is sent.
 *
 * @param newest the transaction to send
 * @param earlier the hashes of the transactions it replaces, newest first; one of them may still be mined
 * @param seenInBlock whether one was in a block at the last poll, in which case its absence indicates a reorganisation
 */
record EthereumAttempts(Attempt newest, List<Hash> earlier, boolean seenInBlock) {
    /** Older hashes are discarded. If one of those is mined, the digest is anchored a second time. */
    static final int MAX_EARLIER = 31;

    private static final int VERSION = 1;
    private static final int MAX_FIELD_BYTES = 1024;

    /** One signed transaction, with the values that a replacement depends on. */
    record Attempt(long chainId, Bytes sender, long nonce, Fees fees, Instant signedAt, Bytes transaction) {
        Hash hash() {
            return EthereumKey.keccak(transaction.toArray());
        }
    }

    List<Hash> hashes() {
        return Stream.concat(Stream.of(newest.hash()), earlier.stream()).toList();
    }

    EthereumAttempts replacedBy(Attempt attempt) {
        return new EthereumAttempts(
                attempt, hashes().stream().limit(MAX_EARLIER).toList(), false);
    }

    EthereumAttempts mined() {
        return new EthereumAttempts(newest, earlier, true);
    }

    Bytes toBytes() {
        CanonicalWriter out = new CanonicalWriter(512)
                .u8(VERSION)
                .u64(newest.chainId)
                .raw(newest.sender)
                .u64(newest.nonce)
                .u64(newest.fees.gas())
                .bytes16(Bytes.wrap(newest.fees.tip().toByteArray()))
                .bytes16(Bytes.wrap(newest.fees.maxPrice().toByteArray()))
                .i64(newest.signedAt.toEpochMilli())
                .bytes16(newest.transaction)
                .u8(earlier.size());
        earlier.forEach(out::hash);
        return out.u8(seenInBlock ? 1 : 0).toBytes();
    }

    static EthereumAttempts read(Bytes state) throws MalformedException {
        return CanonicalReader.whole(state, "Ethereum attempts", in -> {
            in.version("Ethereum attempts", VERSION);
            Attempt newest = new Attempt(
                    in.u64("chain id"),
                    in.raw("sender", EthereumKey.ADDRESS_BYTES),
                    in.u64("nonce"),
                    new Fees(in.u64("gas"), wei(in), wei(in)),
                    Instant.ofEpochMilli(in.i64("time")),
                    in.bytes16("transaction", MAX_FIELD_BYTES));
            List<Hash> earlier = in.list(in.u8("count"), item -> item.hash("transaction hash"));
            return new EthereumAttempts(newest, earlier, in.u8("seen in a block") != 0);
        });
    }

    private static BigInteger wei(CanonicalReader in) throws MalformedException {
        return new BigInteger(1, in.bytes16("price", MAX_FIELD_BYTES).toArray());
    }
}
