package org.tallystick.anchor.witness;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.witness.EthereumNode.ChainBlock;
import org.tallystick.anchor.witness.EthereumNode.Tag;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The location of a digest on an Ethereum chain. It proves nothing until a node of that chain confirms it. */
record EthereumReceipt(long chainId, long blockNumber, Hash blockHash, Hash transaction) {
    /** A block's timestamp is the start of its slot, but the block can include transactions created during the slot. */
    static final Duration SLOT = Duration.ofSeconds(12);

    private static final Bytes MAGIC = Bytes.utf8("tallyst1");

    /** The 40 bytes of data in the transaction that anchors a digest. */
    static Bytes dataFor(Hash digest) {
        return new CanonicalWriter(40).raw(MAGIC).hash(digest).toBytes();
    }

    /**
     * Verifies the evidence for a digest against nodes, skipping those of other chains. A refutation overrides confirmations,
     * and confirmations must agree on the time.
     */
    static Finding check(Bytes evidence, Hash digest, List<EthereumNode> nodes) {
        EthereumReceipt receipt;
        try {
            receipt = read(evidence);
        } catch (MalformedException e) {
            return new Refuted(e.getMessage());
        }
        Finding best = new Unchecked("no node of the Ethereum chain " + receipt.chainId + " is configured");
        for (EthereumNode node : nodes) {
            Finding finding;
            try {
                finding = node.chainId() == receipt.chainId ? receipt.checkAt(node, digest) : best;
            } catch (IOException e) {
                finding = new Unchecked(e.getMessage());
            }
            if (finding instanceof Refuted) {
                return finding;
            }
            if (best instanceof Confirmed && finding instanceof Confirmed && !finding.equals(best)) {
                return new Refuted("the Ethereum nodes give block " + receipt.blockNumber + " different times");
            }
            best = best instanceof Confirmed ? best : finding;
        }
        return best;
    }

    static EthereumReceipt read(Bytes evidence) throws MalformedException {
        return CanonicalReader.whole(
                evidence,
                "Ethereum receipt",
                in -> new EthereumReceipt(
                        in.u64("chain id"),
                        in.u64("block number"),
                        in.hash("block hash"),
                        in.hash("transaction hash")));
    }

    Bytes toBytes() {
        return new CanonicalWriter(80)
                .u64(chainId)
                .u64(blockNumber)
                .hash(blockHash)
                .hash(transaction)
                .toBytes();
    }

    /** Queries a node of this chain. Finality is checked first, because a finalized block cannot change. */
    Finding checkAt(EthereumNode node, Hash digest) throws IOException {
        if (node.block(Tag.FINALIZED).number() < blockNumber) {
            return new Unchecked(node + " has not finalized block " + blockNumber);
        }
        ChainBlock block = node.block(blockNumber).orElseThrow(() -> blockPruned(node));
        int index = block.transactions().indexOf(transaction);
        if (!block.hash().equals(blockHash) || index < 0) {
            return new Refuted(node + " has another block " + blockNumber + ", or one without that transaction");
        }
        if (!node.input(blockNumber, index).orElseThrow(() -> blockPruned(node)).equals(dataFor(digest))) {
            return new Refuted("the transaction " + EthereumNode.hex(transaction.toBytes()) + " is for other data");
        }
        return new Confirmed(
                "Ethereum chain " + chainId + ", block " + blockNumber,
                block.time().plus(SLOT),
                Optional.empty());
    }

    private IOException blockPruned(EthereumNode node) {
        return new IOException(node + " has pruned block " + blockNumber + "; use a node with the full history");
    }
}
