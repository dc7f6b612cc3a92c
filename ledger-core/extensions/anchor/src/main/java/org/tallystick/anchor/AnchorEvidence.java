package org.tallystick.anchor;

import java.util.List;
import java.util.Objects;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.api.Ledger;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Claim;

/**
 * The anchor of one block: the evidence that links its hash to external time stamps. It applies to any proof about that block;
 * see {@link AnchoredProof}. It does not determine which witnesses are trusted, and proves nothing until
 * {@linkplain AnchorVerifier verified}.
 *
 * @param checkpoint a signed note with a history root; the witnesses time-stamped its SHA-256 hash
 * @param path RFC 6962 inclusion proof of the block's hash in that root
 * @param receipts the witnesses' receipts for the checkpoint, from 1 to {@link #MAX_RECEIPTS}
 * @param renewals later receipts that extend the validity of earlier ones, oldest first, at most {@link #MAX_RENEWALS}
 */
public record AnchorEvidence(Bytes checkpoint, List<Hash> path, List<WitnessReceipt> receipts, List<Renewal> renewals) {
    /** The maximum number of receipts for the checkpoint. */
    public static final int MAX_RECEIPTS = Anchors.MAX_RECEIPTS;

    /** The maximum number of renewals. */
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
                    "a renewal may cover only receipts that precede it");
        }
    }

    /**
     * A witness's evidence for a hash.
     *
     * @param kind such as {@code rfc3161}, at most {@link Anchors#MAX_NAME} bytes
     * @param bytes the evidence, in the format of that kind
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
     * @param covered the leaves that belong to this anchor
     */
    public record Renewal(WitnessReceipt receipt, long size, Hash root, List<Covered> covered) {
        /** Rejects null and an empty tree. */
        public Renewal {
            Objects.requireNonNull(receipt, "receipt");
            Objects.requireNonNull(root, "root");
            covered = List.copyOf(covered);
            require(size > 0, "a renewal must cover at least one receipt");
        }
    }

    /**
     * The position of an earlier receipt in a renewal's Merkle tree.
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

    /** The result of looking up an anchor on a node. */
    public sealed interface Lookup {
        /** The anchor, with its current renewals. */
        record Found(AnchorEvidence evidence) implements Lookup {}

        /** No time-stamped checkpoint covers the block yet; retry after the next anchor. */
        record NotYet(String message) implements Lookup {}

        /** The ledger has no anchors or a different history, or this node lacks the required blocks. */
        record Unavailable(String message) implements Lookup {}

        /**
         * Returns the anchor.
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
     * Finds the earliest anchor that covers a block, even if the node has pruned the block. Blocks on disk I/O.
     *
     * @throws IllegalArgumentException when the height is negative
     */
    public static Lookup find(Ledger ledger, long height) {
        return find(ledger, height, 0);
    }

    /**
     * Finds the earliest covering anchor of more than {@code above} blocks. Pass an anchor's size to skip it, for example when
     * the verifier trusts none of its witnesses.
     */
    public static Lookup find(Ledger ledger, long height, long above) {
        require(height >= 0, "a height is at least 0, not " + height);
        return new EvidenceFinder(ledger).find(height, above);
    }

    /**
     * Parses the checkpoint's history head without verifying it.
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

    /** Returns whether this evidence contains an older copy's checkpoint and receipts, and was renewed at least as far. */
    boolean supersedes(AnchorEvidence older) {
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

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
