package org.tallystick.internal.execution.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.tallystick.spi.storage.StoreReader;

/**
 * Applies a batch of changes to a trie, in parallel with a helper thread if it is large. A block's changes fall in the subtrees
 * of a few contracts, so the work is split at the highest branches that divide them about evenly. Not thread-safe.
 */
final class ParallelTrieUpdate {
    /** The minimum number of changes worth parallelising. */
    private static final int MIN_PARALLEL_CHANGES = 256;

    /** The work is divided at a branch whose smaller half has at least this share of the changes. */
    private static final double MIN_SPLIT_FRACTION = 0.4;

    private final StoreReader store;
    private final TrieChanges changes;
    private final TrieWork work;
    private final Executor helper;
    private final TriePath path = new TriePath();
    private final List<TrieUpdate> parts = new ArrayList<>();

    ParallelTrieUpdate(StoreReader store, TrieChanges changes, TrieWork work, Executor helper) {
        this.store = store;
        this.changes = changes;
        this.work = work;
        this.helper = helper;
    }

    /** Applies the changes on the calling thread alone. */
    Subtree runSequentially(Subtree top) {
        return part(path).run(top, 0, changes.size());
    }

    /** Returns the updated trie. The calling thread runs any work that the helper has not started. */
    Subtree run(Subtree top) {
        return run(top, 0, changes.size());
    }

    /** Returns the modified buckets with their loaded entries. */
    List<TrieStore.BucketRead> touched() {
        List<TrieStore.BucketRead> touched = new ArrayList<>();
        parts.forEach(part -> touched.addAll(part.touched()));
        return touched;
    }

    private Subtree run(Subtree subtree, int from, int to) {
        if (from == to) {
            return subtree;
        }
        if (to - from < MIN_PARALLEL_CHANGES || !(subtree.node() instanceof TrieNode.Branch branch)) {
            return part(path).run(subtree, from, to);
        }
        int split = changes.split(path.depth(), from, to);
        if (Math.min(split - from, to - split) < MIN_SPLIT_FRACTION * (to - from)) {
            Subtree zeros = runHalf(branch, 0, from, split);
            Subtree ones = runHalf(branch, 1, split, to);
            return part(path).join(zeros, ones);
        }
        TrieUpdate left = part(path.half(0));
        FutureTask<Subtree> zeros = new FutureTask<>(() -> left.run(branch.half(0), from, split));
        helper.execute(zeros);
        Subtree ones = part(path.half(1)).run(branch.half(1), split, to);
        zeros.run(); // no-op if already started
        return part(path).join(outcome(zeros), ones);
    }

    private Subtree runHalf(TrieNode.Branch branch, int bit, int from, int to) {
        path.down(bit);
        Subtree changed = run(branch.half(bit), from, to);
        path.up();
        return changed;
    }

    private TrieUpdate part(TriePath position) {
        TrieUpdate part = new TrieUpdate(store, changes, position, work);
        parts.add(part);
        return part;
    }

    private static Subtree outcome(FutureTask<Subtree> task) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true; // the task ends soon; the interrupt flag is restored
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof RuntimeException cause) {
                        throw cause;
                    }
                    throw new IllegalStateException("a part of the state could not be changed", e.getCause());
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
