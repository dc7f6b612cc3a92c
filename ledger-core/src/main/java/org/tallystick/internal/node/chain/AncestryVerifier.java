package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.BlockRange;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * Verifies that a block descends from another, without trusting any stored record. A stored header does not show that, since the
 * blocks on the two sides of a gap can be from different branches. Each snapshot therefore leaves the Merkle paths that span its
 * gap. Blocks on disk I/O.
 */
public record AncestryVerifier(StoreReader store) {
    private static final byte[] PREFIX = Bytes.utf8("ancestry").toArray();

    /** The authenticated root over the hashes of the first {@code size} blocks. */
    private record History(long size, Hash root) {
        static History below(BlockHeader header) {
            return new History(header.height(), header.historyRoot());
        }

        boolean includes(long height, Hash block, List<Hash> path) {
            return MerkleProofs.verifyInclusion(BlockState.historyLeaf(block), height, size, path, root);
        }

        boolean continues(Claim.Continues older) {
            return MerkleProofs.verifyConsistency(older.size(), older.root(), size, root, older.path());
        }
    }

    /** Returns the META key of {@link Snapshot#ancestry}. */
    static byte[] key(long height) {
        return ByteBuffer.allocate(PREFIX.length + Long.BYTES)
                .put(PREFIX)
                .putLong(height)
                .array();
    }

    /** Encodes the parts of a snapshot's proof that connect it to the checkpoint and to the node's earlier blocks. */
    public static Bytes encode(Proof offer) {
        List<Claim> claims = offer.claims().stream()
                .filter(claim -> claim instanceof Claim.Link || claim instanceof Claim.Continues)
                .toList();
        return new Proof(List.of(), offer.attested(), Bytes.EMPTY, Optional.empty(), claims).toBytes();
    }

    /** Returns whether the store proves that a block is {@code head} or one of its ancestors. */
    public boolean proves(BlockHeader head, long height, Hash block) {
        History history = History.below(head);
        if (isInTree(history, height, block)) {
            return true;
        }
        BlockHeader lowest = head;
        for (long at : snapshotsAbove(height)) {
            Optional<Proof> proof = StorageException.unlessCorrupt(() -> read(at));
            if (proof.isEmpty() || !isAuthentic(proof.get().attested(), history, lowest)) {
                continue;
            }
            lowest = proof.get().attested();
            History skipped = History.below(lowest);
            for (Claim claim : proof.get().claims()) {
                if (claim instanceof Claim.Link link && skipped.includes(height, block, link.path())) {
                    return true;
                } else if (claim instanceof Claim.Continues older && skipped.continues(older)) {
                    history = new History(older.size(), older.root());
                }
            }
            if (isInTree(history, height, block)) {
                return true;
            }
        }
        return followsParents(lowest, height, block);
    }

    /** Returns the unverified roots of the subtrees in the paths that span the gaps above a height. */
    Map<BlockRange, Hash> subtreesAbove(long height) {
        Map<BlockRange, Hash> roots = new HashMap<>();
        for (long size : snapshotsAbove(height)) {
            for (Claim claim : StorageException.unlessCorrupt(() -> read(size))
                    .map(Proof::claims)
                    .orElse(List.of())) {
                if (claim instanceof Claim.Continues older && older.size() > 0 && older.size() <= size) {
                    // Generating the path again shows which subtree each of its hashes belongs to.
                    Deque<Hash> path = new ArrayDeque<>(older.path());
                    MerkleProofs.consistency(
                            (from, to) -> {
                                roots.put(new BlockRange(from, to - 1), path.pollLast());
                                return Hash.ZERO;
                            },
                            older.size(),
                            size);
                }
            }
        }
        return roots;
    }

    private boolean isAuthentic(BlockHeader header, History history, BlockHeader descendant) {
        Hash hash = HeaderCodec.hash(header);
        return isInTree(history, header.height(), hash) || followsParents(descendant, header.height(), hash);
    }

    private boolean isInTree(History history, long height, Hash block) {
        return height < history.size()
                && StorageException.unlessCorrupt(() -> new HistoryTree(store).inclusion(height, history.size()))
                        .filter(path -> history.includes(height, block, path))
                        .isPresent();
    }

    /** Covers the headers just below a snapshot, which are not in the tree, and a tree that awaits repair. */
    private boolean followsParents(BlockHeader from, long height, Hash block) {
        ChainReader reader = new ChainReader(store);
        Optional<BlockHeader> next = Optional.of(from);
        while (next.isPresent() && next.get().height() > height) {
            BlockHeader child = next.get();
            if (child.height() == height + 1) {
                return child.parent().equals(block);
            }
            next = StorageException.unlessCorrupt(() -> reader.header(child.height() - 1))
                    .filter(parent -> HeaderCodec.hash(parent).equals(child.parent()));
        }
        return from.height() == height && HeaderCodec.hash(from).equals(block);
    }

    /** Returns the heights of the snapshots, highest first. */
    private Deque<Long> snapshotsAbove(long height) {
        Deque<Long> heights = new ArrayDeque<>();
        store.scan(ColumnFamily.META, key(height + 1), key(Long.MAX_VALUE), (key, value) -> {
            if (key.length == PREFIX.length + Long.BYTES) {
                heights.addFirst(ByteBuffer.wrap(key).getLong(PREFIX.length));
            }
            return true;
        });
        return heights;
    }

    private Optional<Proof> read(long height) {
        try {
            return Optional.of(Proof.read(Bytes.wrap(store.get(ColumnFamily.META, key(height)))))
                    .filter(proof -> proof.attested().height() == height);
        } catch (MalformedException e) {
            return Optional.empty(); // it proves nothing
        }
    }
}
