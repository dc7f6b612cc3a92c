package org.tallystick.internal.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.crypto.MerkleTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The canonical encoding of a block's transactions, and the root over them that its header carries. */
public final class BlockCodec {
    /** No signed transaction has fewer bytes. */
    private static final int MIN_TRANSACTION_BYTES = 128;

    private BlockCodec() {}

    /** Encodes transactions in their order: their number, then each with its length before it. */
    public static Bytes encodeBody(List<EncodedTransaction> transactions) {
        int size = 4;
        for (EncodedTransaction transaction : transactions) {
            size = Math.addExact(size, 4 + transaction.size());
        }
        CanonicalWriter out = new CanonicalWriter(size).u32(transactions.size());
        transactions.forEach(transaction -> out.bytes32(transaction.bytes()));
        return out.toBytes();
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
     * Decodes transactions, except those that have been decoded already.
     *
     * @param known returns the known ones of the transactions with the given leaf hashes, by leaf hash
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
            if (length < MIN_TRANSACTION_BYTES) { // else zeros alone would become millions of objects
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

    /** The RFC 6962 root over the signed transactions in their order. */
    public static Hash transactionRoot(List<EncodedTransaction> transactions) {
        return MerkleTree.root(
                transactions.stream().map(EncodedTransaction::leaf).toList());
    }
}
