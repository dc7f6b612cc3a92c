package org.tallystick.internal.chain;

import java.util.Optional;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.merkle.MerkleProofs;
import org.tallystick.internal.merkle.MerkleTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.spi.storage.StoreReader;

/**
 * Builds Merkle paths across the gaps of the {@link HistoryTree} from {@link HistoryPage}s. A result is empty unless it verifies
 * against the attested header. Blocks on disk I/O.
 */
record BackfilledHistory(StoreReader store, BlockHeader attested) {
    Optional<Claim.Link> link(long height) {
        Optional<HistoryPage> lowest = HistoryPage.read(store, height);
        return lowest.flatMap(page -> page.block(height))
                .or(() -> new ChainReader(store).hash(height))
                .flatMap(block -> HistoryTree.known(() ->
                                MerkleProofs.inclusion((from, to) -> root(lowest, from, to), height, attested.height()))
                        .filter(path -> MerkleProofs.verifyInclusion(
                                BlockState.historyLeaf(block), height, attested.height(), path, attested.historyRoot()))
                        .map(path -> new Claim.Link(height, block, path)));
    }

    Optional<Claim.Continues> continues(long size) {
        Optional<HistoryPage> lowest = HistoryPage.read(store, size);
        return HistoryTree.known(() -> new Claim.Continues(
                        size,
                        root(lowest, 0, size),
                        MerkleProofs.consistency((from, to) -> root(lowest, from, to), size, attested.height())))
                .filter(claim -> MerkleProofs.verifyConsistency(
                        size, claim.root(), attested.height(), attested.historyRoot(), claim.path()));
    }

    /** The page in which a path starts has all subtrees to its left, so earlier pages are not needed. */
    private Hash root(Optional<HistoryPage> lowest, long from, long to) {
        long end = from + Long.highestOneBit(to - from);
        Hash complete = HistoryTree.known(() -> new HistoryTree(store).root(from, end))
                .or(() -> lowest.flatMap(page -> page.subtree(from, end)))
                .or(() -> HistoryPage.read(store, end - 1).flatMap(page -> page.subtree(from, end)))
                .orElseThrow(HistoryTree.Missing::new);
        return end == to ? complete : MerkleTree.nodeHash(complete, root(lowest, end, to));
    }
}
