package org.tallystick.consensus.internal.forkchoice;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.consensus.internal.forkchoice.TreeBlock.Status;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;

/**
 * The tree of non-final blocks, with heaviest-chain fork choice. A block is executed only once its chain would be the heaviest,
 * so lighter forks cost only bounded memory.
 */
public final class ForkTree {
    /** The result of offering a block. */
    enum Offer {
        /** It was added to the tree. */
        ADDED,
        /** The block is already known, or obsolete. */
        OLD,
        /** The block's parent is unknown. */
        ORPHAN,
        /** The block is not a valid child of its parent. */
        VIOLATION
    }

    private final ForkRules rules;
    private final ForkEffects out;
    private final Map<Hash, TreeBlock> blocks = new LinkedHashMap<>();
    private final Map<Hash, Set<NodeId>> rejected = new LinkedHashMap<>();
    private final Set<Hash> abandoned = new LinkedHashSet<>();
    private BlockHeader rootHeader;
    private Hash rootHash;
    private BigInteger rootTotal = BigInteger.ZERO;
    private TreeBlock best;
    private long bytes;
    private boolean changed;

    ForkTree(ForkRules rules, ForkEffects out) {
        this.rules = rules;
        this.out = out;
    }

    /** The header of the last final block. */
    public BlockHeader rootHeader() {
        return rootHeader;
    }

    /** The last final block. */
    public Hash rootHash() {
        return rootHash;
    }

    /** The height of the last final block. */
    public long rootHeight() {
        return rootHeader.height();
    }

    /** The tip of the heaviest fully validated chain; the last final block if there is none. */
    public Hash headHash() {
        return best == null ? rootHash : best.sealed().hash();
    }

    /** The header of the head block. */
    public BlockHeader headHeader() {
        return best == null ? rootHeader : best.sealed().header();
    }

    /** The height of the head block. */
    public long headHeight() {
        return headHeader().height();
    }

    /** Whether a block is the last final block or is in the tree. */
    public boolean knows(Hash hash) {
        return hash.equals(rootHash) || blocks.containsKey(hash);
    }

    /** Looks up a block above the last final block. */
    public Optional<SealedBlock> find(Hash hash) {
        return Optional.ofNullable(blocks.get(hash)).map(TreeBlock::sealed);
    }

    /** The number of retained blocks. */
    public int size() {
        return blocks.size();
    }

    /** Whether a block at this height may be retained. */
    boolean isWithinWindow(long height) {
        return height > rootHeight() && height <= rootHeight() + rules.depth() + ForkLimits.MAX_ABOVE;
    }

    /** Whether the head descends from a block; every block descends from the last final one. */
    public boolean headDescendsFrom(Hash hash) {
        if (hash.equals(rootHash)) {
            return true;
        }
        TreeBlock at = best;
        while (at != null && !at.sealed().hash().equals(hash)) {
            at = at.parent();
        }
        return at != null;
    }

    /** Whether the head's chain has a non-final block with transactions. */
    public boolean hasUnfinalWork() {
        for (TreeBlock at = best; at != null && at.sealed().height() > rootHeight(); at = at.parent()) {
            if (at.sealed().header().transactionCount() > 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether this sender's copy of a block was rejected before. */
    boolean wasRejected(Hash hash, NodeId from) {
        return isAbandoned(hash) || rejected.getOrDefault(hash, Set.of()).contains(from);
    }

    /** Whether a block was recently abandoned, or was in the tree above such a block. */
    boolean isAbandoned(Hash hash) {
        return abandoned.contains(hash);
    }

    /** Removes a block that cannot become final, with its descendants, and rejects further copies. */
    void abandon(Hash hash) {
        abandoned.addAll(blocks.containsKey(hash) ? removeBranch(blocks.get(hash)) : Set.of(hash));
        while (abandoned.size() > ForkLimits.MAX_BLOCKS) {
            abandoned.remove(abandoned.iterator().next());
        }
        if (best != null && !blocks.containsKey(best.sealed().hash())) {
            best = null;
            blocks.values().stream().filter(TreeBlock::isValid).forEach(this::consider);
        }
        changed = true;
    }

    void setRoot(BlockHeader header, Hash hash) {
        TreeBlock known = blocks.get(hash);
        rootTotal = known == null ? BigInteger.ZERO : known.total();
        rootHeader = header;
        rootHash = hash;
        Set<Hash> kept = new HashSet<>(); // never iterated
        kept.add(hash);
        List<TreeBlock> ascending = new ArrayList<>(blocks.values());
        ascending.sort((a, b) -> Long.compare(a.sealed().height(), b.sealed().height()));
        for (TreeBlock block : ascending) {
            if (block.sealed().height() > header.height()
                    && kept.contains(block.sealed().header().parent())) {
                kept.add(block.sealed().hash());
                if (block.sealed().header().parent().equals(hash)) {
                    block.detachParent();
                }
            } else {
                drop(block);
            }
        }
        best = null;
        blocks.values().stream().filter(TreeBlock::isValid).forEach(this::consider);
        changed = true;
    }

    private void drop(TreeBlock block) {
        blocks.remove(block.sealed().hash());
        bytes -= block.sealed().size();
    }

    /** Adds a block with a valid seal. */
    Offer offer(SealedBlock sealed, NodeId from) {
        if (blocks.containsKey(sealed.hash()) || isAbandoned(sealed.hash()) || !isWithinWindow(sealed.height())) {
            return Offer.OLD;
        }
        Hash parentHash = sealed.header().parent();
        TreeBlock parent = blocks.get(parentHash);
        if (parent == null && !parentHash.equals(rootHash)) {
            return Offer.ORPHAN;
        }
        BlockHeader below = parent == null ? rootHeader : parent.sealed().header();
        if (sealed.height() != below.height() + 1
                || rules.violation(below, sealed.header(), sealed.hash()).isPresent()) {
            return Offer.VIOLATION;
        }
        BigInteger total = (parent == null ? rootTotal : parent.total()).add(rules.weight(sealed.header()));
        TreeBlock block = new TreeBlock(sealed, parent, total, from);
        blocks.put(sealed.hash(), block);
        bytes += sealed.size();
        changed = true;
        while (blocks.size() > ForkLimits.MAX_BLOCKS || bytes > ForkLimits.MAX_BYTES) {
            if (!dropLightestTip()) {
                break;
            }
        }
        return Offer.ADDED;
    }

    /** Adds a locally built block, which needs no validation. */
    public void offerBuilt(SealedBlock sealed) {
        if (offer(sealed, null) == Offer.ADDED && blocks.containsKey(sealed.hash())) {
            TreeBlock block = blocks.get(sealed.hash());
            block.set(Status.VALID);
            consider(block);
        }
    }

    /** Evicts the lightest tip that is neither the head nor being validated. */
    private boolean dropLightestTip() {
        Set<Hash> inner = new HashSet<>(); // never iterated
        blocks.values().forEach(block -> inner.add(block.sealed().header().parent()));
        TreeBlock lightest = null;
        for (TreeBlock block : blocks.values()) {
            boolean tip = !inner.contains(block.sealed().hash());
            if (tip
                    && block != best
                    && block.status() != Status.CHECKING
                    && (lightest == null || block.total().compareTo(lightest.total()) < 0)) {
                lightest = block;
            }
        }
        if (lightest == null) {
            return false;
        }
        remove(lightest);
        return true;
    }

    private void remove(TreeBlock block) {
        drop(block);
        if (block.isValid()) {
            out.emit(new Effect.DiscardBlock(block.sealed().hash()));
        }
    }

    private boolean isHeavier(TreeBlock candidate, TreeBlock other) {
        BigInteger total = other == null ? rootTotal : other.total();
        int order = candidate.total().compareTo(total);
        return order > 0
                || (order == 0
                        && other != null
                        && rules.lowestHashWins()
                        && candidate.sealed().hash().compareTo(other.sealed().hash()) < 0);
    }

    private void consider(TreeBlock valid) {
        if (isHeavier(valid, best)) {
            best = valid;
        }
    }

    /** Requests validation of the next block of the heaviest chain, if that is heavier than the head's. */
    void advance() {
        while (changed) {
            changed = false;
            TreeBlock candidate = best;
            for (TreeBlock block : blocks.values()) {
                if (isHeavier(block, candidate) && !isBlocked(block)) {
                    candidate = block;
                }
            }
            if (candidate != best && candidate != null) {
                check(candidate);
            }
        }
    }

    /** Whether a block or one of its ancestors cannot be validated now. */
    private boolean isBlocked(TreeBlock block) {
        for (TreeBlock at = block; at != null && at.sealed().height() > rootHeight(); at = at.parent()) {
            if (at.status() == Status.PARKED) {
                return true;
            }
        }
        return false;
    }

    private void check(TreeBlock tip) {
        TreeBlock first = null;
        for (TreeBlock at = tip; at != null && at.sealed().height() > rootHeight() && !at.isValid(); at = at.parent()) {
            first = at;
        }
        if (first != null && first.status() == Status.WAITING) {
            first.set(Status.CHECKING);
            out.emit(new Effect.Check(first.sealed().block(), false));
        }
    }

    /** Handles a validation result. */
    void checked(Hash hash, CheckResult result) {
        TreeBlock block = blocks.get(hash);
        if (block == null || block.status() != Status.CHECKING) {
            return;
        }
        changed = true;
        if (result instanceof CheckResult.Valid) {
            block.set(Status.VALID);
            consider(block);
        } else if (result instanceof CheckResult.Untimely untimely) {
            block.set(Status.PARKED);
            out.timer(ForkTimers.RECHECK, Math.max(1, Math.min(untimely.waitMillis(), ForkTimers.RECHECK_MAX)));
        } else if (result instanceof CheckResult.UnknownParent) {
            block.set(Status.PARKED);
            out.timer(ForkTimers.RECHECK, 100);
        } else {
            reject(block);
        }
    }

    /** Rejects one copy of a block. Its body may not match the header, so another sender's copy is validated again. */
    private void reject(TreeBlock block) {
        if (block.from() != null) {
            rejected.computeIfAbsent(block.sealed().hash(), hash -> new HashSet<>())
                    .add(block.from());
            if (rejected.size() > ForkLimits.MAX_REJECTED) {
                rejected.remove(rejected.keySet().iterator().next());
            }
        }
        removeBranch(block);
    }

    /** Removes a block and its descendants, and returns their hashes. */
    private Set<Hash> removeBranch(TreeBlock block) {
        Set<Hash> gone = new LinkedHashSet<>();
        gone.add(block.sealed().hash());
        List<TreeBlock> ascending = new ArrayList<>(blocks.values());
        ascending.sort((a, b) -> Long.compare(a.sealed().height(), b.sealed().height()));
        for (TreeBlock other : ascending) {
            if (other == block || gone.contains(other.sealed().header().parent())) {
                gone.add(other.sealed().hash());
                remove(other);
            }
        }
        return gone;
    }

    /** Retries blocks whose validation was deferred. */
    void unpark() {
        for (TreeBlock block : blocks.values()) {
            if (block.status() == Status.PARKED) {
                block.set(Status.WAITING);
                changed = true;
            }
        }
    }

    /** The block that the head finalizes, and its descendants up to the head; empty if there is none. */
    List<SealedBlock> finalPath() {
        Deque<SealedBlock> path = new ArrayDeque<>();
        for (TreeBlock at = best; at != null && at.sealed().height() > rootHeight(); at = at.parent()) {
            path.addFirst(at.sealed());
            if (path.size() > rules.depth()) {
                return List.copyOf(path);
            }
        }
        return List.of();
    }

    /** A block and its ancestors above a height, oldest first; empty if the block is not in the tree. */
    public List<SealedBlock> path(Hash hash, long above) {
        Deque<SealedBlock> path = new ArrayDeque<>();
        TreeBlock at = blocks.get(hash);
        while (at != null && at.sealed().height() > Math.max(above, rootHeight())) {
            path.addFirst(at.sealed());
            at = at.parent();
        }
        return List.copyOf(path);
    }
}
