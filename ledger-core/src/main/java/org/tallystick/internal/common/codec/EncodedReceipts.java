package org.tallystick.internal.common.codec;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/**
 * A block's receipts, with their storage encoding and the receipt root for the header.
 *
 * @param receipts the receipts in transaction order
 * @param bytes the count, followed by the length-prefixed receipts
 * @param root the RFC 6962 root of the receipts
 */
public record EncodedReceipts(List<Receipt> receipts, Bytes bytes, Hash root) {
    public static final EncodedReceipts NONE = of(List.of());

    public static EncodedReceipts of(List<Receipt> receipts) {
        CanonicalWriter out =
                new CanonicalWriter(4 + (4 + ReceiptCodec.EXPECTED_BYTES) * receipts.size()).u32(receipts.size());
        int[] ends = new int[receipts.size()];
        for (int i = 0; i < ends.length; i++) {
            int begin = out.begin32();
            ReceiptCodec.write(receipts.get(i), out);
            out.end32(begin);
            ends[i] = out.size();
        }
        Bytes bytes = out.toBytes();
        List<MerkleTree.Range> leaves = new ArrayList<>(ends.length);
        int begin = 4;
        for (int end : ends) {
            leaves.add(new MerkleTree.Range(begin + 4, end - begin - 4));
            begin = end;
        }
        return new EncodedReceipts(List.copyOf(receipts), bytes, MerkleTree.root(MerkleTree.leafHashes(bytes, leaves)));
    }
}
