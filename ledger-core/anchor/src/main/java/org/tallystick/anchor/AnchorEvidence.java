package org.tallystick.anchor;

import java.util.List;
import java.util.Objects;
import org.tallystick.api.Ledger;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contracts.anchors.Anchors;
import org.tallystick.internal.crypto.MerkleProofs;
import org.tallystick.internal.crypto.MerkleTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;

/**
 * The anchor of one block: what leads from its hash to witnesses outside the ledger. It belongs to any proof about that block;
 * see {@link AnchoredProof}. It has no say in which witnesses are trusted, and is worth nothing until it is
 * {@linkplain AnchorVerifier verified}.
 *
 * @param checkpoint a signed note with a history root; the witnesses fixed its SHA-256 hash
 * @param path RFC 6962 inclusion of the block's hash in that root
 * @param receipts of the witnesses for the checkpoint, from 1 to {@link #MAX_RECEIPTS}
 * @param renewals later receipts that keep earlier ones good, oldest first, at most {@link #MAX_RENEWALS}
 */
public record AnchorEvidence(Bytes checkpoint, List<Hash> path, List<WitnessReceipt> receipts, List<Renewal> renewals) {
    /** The most receipts for the checkpoint. */
    public static final int MAX_RECEIPTS = Anchors.MAX_RECEIPTS;

    /** The most renewals. */
    public static final int MAX_RENEWALS = 200;

    /** Checks the bounds, and that each renewal covers only receipts before it. */
    public AnchorEvidence {
        path = Claim.checked(path);
        receipts = List.copyOf(receipts);
        renewals = List.copyOf(renewals);
        require(checkpoint.size() <= Anchors.MAX_NOTE, "a checkpoint has at most " + Anchors.MAX_NOTE + " bytes");
        require(
                !receipts.isEmpty() && receipts.size() <= MAX_RECEIPTS && renewals.size() <= MAX_RENEWALS,
                "an anchor has 1 to " + MAX_RECEIPTS + " receipts and at most " + MAX_RENEWALS + " renewals");
        for (int i = 0; i < renewals.size(); i++) {
            int before = receipts.size() + i;
            List<Covered> covered = renewals.get(i).covered();
            require(
                    covered.size() <= before && covered.stream().allMatch(earlier -> earlier.position() < before),
                    "a renewal covers only receipts that stand before it");
        }
    }

    /**
     * What a witness gave for a hash.
     *
     * @param kind such as {@code rfc3161}, at most {@link Anchors#MAX_NAME} bytes
     * @param bytes in the form of that kind
     */
    public record WitnessReceipt(String kind, Bytes bytes) {
        /** Checks the bounds. */
        public WitnessReceipt {
            require(Bytes.utf8(kind).size() <= Anchors.MAX_NAME, "a kind has at most " + Anchors.MAX_NAME + " bytes");
            require(bytes.size() <= Anchors.MAX_EVIDENCE, "a receipt has at most " + Anchors.MAX_EVIDENCE + " bytes");
        }
    }

    /**
     * A receipt for the root of a tree of earlier receipts (RFC 4998).
     *
     * @param size the number of leaves in that tree
     * @param covered those of them that are in this anchor
     */
    public record Renewal(WitnessReceipt receipt, long size, Hash root, List<Covered> covered) {
        /** Rejects null and an empty tree. */
        public Renewal {
            Objects.requireNonNull(receipt, "receipt");
            Objects.requireNonNull(root, "root");
            covered = List.copyOf(covered);
            require(size > 0, "a renewal is of at least one receipt");
        }
    }

    /**
     * The place of an earlier receipt in the tree of a renewal.
     *
     * @param position in this anchor, from 0: first its receipts, then those of its renewals
     * @param index in the tree, from 0
     * @param path RFC 6962 inclusion of the receipt's bytes
     */
    public record Covered(int position, long index, List<Hash> path) {
        /** Checks the bounds. */
        public Covered {
            path = Claim.checked(path);
            require(position >= 0 && index >= 0, "a position and an index are at least 0");
        }
    }

    /** What a node answers when it is asked for an anchor. */
    public sealed interface Lookup {
        /** The anchor, with the renewals that there are now. */
        record Found(AnchorEvidence evidence) implements Lookup {}

        /** No witness has fixed a checkpoint that covers the block; ask again after the next anchor. */
        record NotYet(String message) implements Lookup {}

        /** The ledger has no anchors or another history, or this node lacks that part of it. */
        record Unavailable(String message) implements Lookup {}

        /**
         * The anchor.
         *
         * @throws LedgerException when there is none, with the reason
         */
        default AnchorEvidence orElseThrow() {
            if (this instanceof Found found) {
                return found.evidence();
            }
            throw new LedgerException(this instanceof NotYet early ? early.message() : ((Unavailable) this).message());
        }
    }

    /**
     * The earliest anchor that covers a block. Any node has it, also one that has pruned the block. Blocks on the node's disk.
     *
     * @throws IllegalArgumentException when the height is negative
     */
    public static Lookup find(Ledger ledger, long height) {
        return find(ledger, height, 0);
    }

    /**
     * The same among the anchors of more than {@code above} blocks. Give the size of an anchor to pass over it, such as one
     * that has no receipt of a witness that the reader trusts.
     */
    public static Lookup find(Ledger ledger, long height, long above) {
        require(height >= 0, "a height is at least 0, not " + height);
        return new EvidenceFinder(ledger).find(height, above);
    }

    /**
     * The history that the checkpoint speaks of. Nothing is verified.
     *
     * @throws MalformedException when it is no signed checkpoint of a ledger
     */
    public HistoryHead history() throws MalformedException {
        return HistoryHead.parse(SignedNote.parse(checkpoint).text());
    }

    /** Throws unless the path leads from a block to the checkpoint of its ledger. */
    void requireCovers(BlockHeader block) throws MalformedException {
        HistoryHead history = history();
        if (!history.chainId().equals(block.chainId())) {
            throw new MalformedException(
                    "the anchor is of the ledger " + history.chainId() + ", not " + block.chainId());
        }
        Hash leaf = MerkleTree.leafHash(HeaderCodec.hash(block).toBytes());
        if (!MerkleProofs.verifyInclusion(leaf, block.height(), history.size(), path, history.root())) {
            throw new MalformedException("the proof's block " + block.height() + " is not in the anchored history");
        }
    }

    /** Whether this has the checkpoint and the receipts of an older copy, and was renewed at least as far. */
    boolean keepsAllOf(AnchorEvidence older) {
        return checkpoint.equals(older.checkpoint)
                && receipts.containsAll(older.receipts)
                && renewedLeaves() >= older.renewedLeaves();
    }

    private long renewedLeaves() {
        return renewals.stream().mapToLong(Renewal::size).max().orElse(0);
    }

    /** The bytes that follow a proof in an {@link AnchoredProof}. */
    public Bytes toBytes() {
        return AnchorEvidenceCodec.encode(this);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
