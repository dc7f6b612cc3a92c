package org.tallystick.internal.common.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Block;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/** Canonical encoding of a block's transactions, and the transaction root for its header. */
public final class BlockCodec {
    /** Lower bound on the size of a signed transaction. */
    private static final int MIN_TRANSACTION_BYTES = 128;

    private BlockCodec() {}

    /** Encodes the count, followed by the length-prefixed transactions in order. */
    public static Bytes encodeBody(List<EncodedTransaction> transactions) {
        int size = 4;
        for (EncodedTransaction transaction : transactions) {
            size = Math.addExact(size, 4 + transaction.size());
        }
        CanonicalWriter out = new CanonicalWriter(size).u32(transactions.size());
        transactions.forEach(transaction -> out.bytes32(transaction.bytes()));
        return out.toBytes();
    }

    /** Returns the size of a block's encoded header and body, in bytes. Its certificate and receipts do not count. */
    public static int sizeOf(Block block) {
        int size = HeaderCodec.encode(block.header()).size() + 4;
        for (SignedTransaction transaction : block.transactions()) {
            size += 4 + TransactionCodec.encode(transaction).size();
        }
        return size;
    }

    /**
     * Decodes transactions.
     *
     * @param maxTransactions the maximum number of transactions
     * @param maxTransactionBytes the maximum encoded size of a transaction
     * @throws MalformedException when the bytes are not the canonical encoding of a body, or exceed a limit
     */
    public static List<EncodedTransaction> decodeBody(Bytes body, int maxTransactions, int maxTransactionBytes)
            throws MalformedException {
        return decodeBody(body, maxTransactions, maxTransactionBytes, leaves -> Map.of());
    }

    /**
     * Decodes transactions, reusing those already decoded.
     *
     * @param known looks up already decoded transactions by leaf hash
     * @see #decodeBody(Bytes, int, int)
     */
    public static List<EncodedTransaction> decodeBody(
            Bytes body,
            int maxTransactions,
            int maxTransactionBytes,
            Function<List<Hash>, Map<Hash, EncodedTransaction>> known)
            throws MalformedException {
        CanonicalReader in = CanonicalReader.of(body);
        int count = in.u32("number of transactions", maxTransactions);
        List<MerkleTree.Range> ranges = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int length = in.u32("length of a transaction", maxTransactionBytes);
            if (length < MIN_TRANSACTION_BYTES) { // otherwise a run of zeros could allocate millions of objects
                throw new MalformedException("a transaction of " + length + " bytes");
            }
            ranges.add(new MerkleTree.Range(in.skip("transaction", length), length));
        }
        in.end("block body");
        List<Hash> leaves = MerkleTree.leafHashes(body, ranges);
        Map<Hash, EncodedTransaction> have = known.apply(leaves);
        TransactionDecoder decoder = new TransactionDecoder();
        List<EncodedTransaction> transactions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            EncodedTransaction had = have.get(leaves.get(i));
            MerkleTree.Range place = ranges.get(i);
            transactions.add(
                    had != null ? had : decoder.decode(body.slice(place.from(), place.length()), leaves.get(i)));
        }
        return List.copyOf(transactions);
    }

    /** Decodes only the transaction at an index of a stored body. */
    public static EncodedTransaction decodeTransaction(Bytes body, int index) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(body);
        if (index >= in.u32("number of transactions", Integer.MAX_VALUE)) {
            throw new MalformedException("the block has no transaction " + index);
        }
        for (int i = 0; i < index; i++) {
            in.skip("transaction", in.u32("length of a transaction", Integer.MAX_VALUE));
        }
        return EncodedTransaction.decode(in.bytes32("transaction", Integer.MAX_VALUE));
    }

    /** Computes the RFC 6962 root of the signed transactions, in order. */
    public static Hash transactionRoot(List<EncodedTransaction> transactions) {
        List<Hash> leaves = new ArrayList<>(transactions.size());
        for (EncodedTransaction transaction : transactions) {
            leaves.add(transaction.leaf());
        }
        return MerkleTree.root(leaves);
    }
}
