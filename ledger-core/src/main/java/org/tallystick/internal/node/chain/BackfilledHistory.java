package org.tallystick.internal.node.chain;

import java.util.Map;
import java.util.Optional;
import org.tallystick.api.BlockRange;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.spi.storage.StoreReader;

/**
 * Builds Merkle paths across the gaps of the {@link HistoryTree} from {@link HistoryPage}s, and from the paths that
 * {@linkplain AncestryVerifier snapshots have left}. A result is empty unless it verifies against the attested header.
 * Blocks on disk I/O.
 */
record BackfilledHistory(StoreReader store, BlockHeader attested) {
    Optional<Claim.Link> link(long height) {
        Optional<HistoryPage> lowest = HistoryPage.read(store, height);
        Map<BlockRange, Hash> spans = new AncestryVerifier(store).subtreesAbove(height);
        return lowest.flatMap(page -> page.block(height))
                .or(() -> new ChainReader(store).hash(height))
                .flatMap(block -> HistoryTree.known(() -> MerkleProofs.inclusion(
                                (from, to) -> root(lowest, spans, from, to), height, attested.height()))
                        .filter(path -> MerkleProofs.verifyInclusion(
                                BlockState.historyLeaf(block), height, attested.height(), path, attested.historyRoot()))
                        .map(path -> new Claim.Link(height, block, path)));
    }

    Optional<Claim.Continues> continues(long size) {
        Optional<HistoryPage> lowest = HistoryPage.read(store, size);
        Map<BlockRange, Hash> spans = new AncestryVerifier(store).subtreesAbove(size - 1);
        return HistoryTree.known(() -> new Claim.Continues(
                        size,
                        root(lowest, spans, 0, size),
                        MerkleProofs.consistency((from, to) -> root(lowest, spans, from, to), size, attested.height())))
                .filter(claim -> MerkleProofs.verifyConsistency(
                        size, claim.root(), attested.height(), attested.historyRoot(), claim.path()));
    }

    /** The page in which a path starts has all subtrees to its left, so earlier pages are not needed. */
    private Hash root(Optional<HistoryPage> lowest, Map<BlockRange, Hash> spans, long from, long to) {
        long end = from + Long.highestOneBit(to - from);
        long middle = (from + end) >>> 1;
        Hash complete = HistoryTree.known(() -> new HistoryTree(store).root(from, end))
                .or(() -> Optional.ofNullable(spans.get(new BlockRange(from, end - 1))))
                .or(() -> lowest.flatMap(page -> page.subtree(from, end)))
                .or(() -> HistoryPage.read(store, end - 1).flatMap(page -> page.subtree(from, end)))
                .or(() -> middle == from
                        ? Optional.empty()
                        : Optional.of(MerkleTree.nodeHash(
                                root(lowest, spans, from, middle), root(lowest, spans, middle, end))))
                .orElseThrow(HistoryTree.Missing::new);
        return end == to ? complete : MerkleTree.nodeHash(complete, root(lowest, spans, end, to));
    }
}
