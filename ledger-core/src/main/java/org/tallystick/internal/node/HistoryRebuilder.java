package org.tallystick.internal.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.MissingVersion;
import org.tallystick.internal.node.block.BlockValidator;
import org.tallystick.internal.node.block.BlockValidator.Verdict;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.HistoryReplay;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.ThrottledLogger;

/** Rebuilds a running node's key history on request, and reports its gaps. Thread-safe; the work has its own thread. */
final class HistoryRebuilder {
    private static final ThrottledLogger LOG = ThrottledLogger.of(HistoryRebuilder.class);

    private final Genesis genesis;
    private final NodeRuntime runtime;
    private final NodeLifecycle lifecycle;
    private final LedgerStore store;
    private final FinalChain chain;
    private final boolean keepsAllBlocks;
    private final Supplier<BlockValidator> validators;
    private Executor thread; // guarded by this; created lazily
    private volatile Run run; // null between runs; written under this

    /** @param validators creates a validator with contracts of its own, which may run the earlier versions */
    HistoryRebuilder(
            Genesis genesis,
            NodeRuntime runtime,
            NodeLifecycle lifecycle,
            LedgerStore store,
            FinalChain chain,
            boolean keepsAllBlocks,
            Supplier<BlockValidator> validators) {
        this.genesis = genesis;
        this.runtime = runtime;
        this.lifecycle = lifecycle;
        this.store = store;
        this.chain = chain;
        this.keepsAllBlocks = keepsAllBlocks;
        this.validators = validators;
    }

    /** While blocks are missing too, {@link Cause#HISTORY_GAP} reports the gap. */
    Optional<Finding> finding() {
        List<BlockRange> missing = chain.missingKeyHistory().list();
        if (missing.isEmpty() || !keepsAllBlocks || chain.retainedFrom() > 0) {
            return Optional.empty();
        }
        BlockRange span = new BlockRange(
                missing.get(0).from(), missing.get(missing.size() - 1).to());
        Run now = run;
        long replayed = now == null ? 0 : now.height;
        String text = "This node lacks key history in " + span + ", so histories that reach them fail."
                + (now == null ? "" : " A rebuild has reached block " + replayed + ".");
        return Optional.of(
                Findings.of(Cause.KEY_HISTORY_GAP, text, "from", span.from(), "to", span.to(), "replayed", replayed));
    }

    /** See {@link org.tallystick.api.LedgerOperations#rebuildHistory}. */
    synchronized CompletableFuture<Void> rebuild() {
        if (thread == null) {
            thread = runtime.serial("rebuild");
        }
        if (run == null) {
            run = new Run(thread);
            thread.execute(run::next);
        }
        return run.result.copy();
    }

    private synchronized void onEnd() {
        run = null;
    }

    private void requireBlocks() {
        if (chain.pruningBoundary() > 0) {
            throw new LedgerException("the key history cannot be rebuilt, since this node has pruned the blocks below "
                    + chain.pruningBoundary() + "; use a node that retains all blocks");
        } else if (!chain.gaps().isEmpty()) {
            throw new LedgerException("the key history cannot be rebuilt yet, since this node lacks "
                    + chain.gaps().get(0) + "; retry when `tallystick status` no longer reports that gap");
        }
    }

    /** One rebuild. Each step is a task, so that closing the node waits for one step at most. */
    private final class Run {
        private final Executor steps;
        private final CompletableFuture<Void> result = new CompletableFuture<>();
        private BlockValidator validator; // null until the first step
        private HistoryReplay replay;
        private volatile long height;

        Run(Executor steps) {
            this.steps = steps;
        }

        void next() {
            try {
                if (!lifecycle.isAlive()) {
                    throw new LedgerException("the node has stopped; repeat the rebuild once it runs");
                } else if (chain.missingKeyHistory().list().isEmpty()) {
                    HistoryReplay.discard(store);
                    end();
                    result.complete(null);
                } else {
                    step();
                    steps.execute(this::next);
                }
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }

        private void step() {
            requireBlocks();
            if (replay == null) {
                validator = validators.get();
                replay = new HistoryReplay(chain, store, genesis);
                LOG.info(
                        "rebuilding the key history, from block {}",
                        replay.head().height());
            }
            replay.step(this::execute);
            validator.contracts().dropUnused(replay.head());
            height = replay.head().height();
        }

        private BlockState execute(BlockState parent, BlockHeader header, Bytes body) {
            Optional<MissingVersion> missing = validator.contracts().missingAfter(parent);
            if (missing.isPresent()) {
                throw new LedgerException("the key history cannot be rebuilt, since block " + header.height()
                        + " needs version "
                        + missing.get().version() + " of " + missing.get().name() + ": "
                        + missing.get().problem().orElse("this node does not run it"));
            }
            ProposedBlock block = new ProposedBlock(header, HeaderCodec.hash(header), body);
            Verdict verdict = validator
                    .transactionsOf(block)
                    .map(transactions -> validator.execute(block, parent, transactions, /* certified= */ true))
                    .orElse(new Verdict.Invalid("its transactions cannot be read"));
            if (verdict instanceof Verdict.Valid valid) {
                return valid.state();
            }
            throw new LedgerException("the key history cannot be rebuilt, since this node does not reproduce block "
                    + header.height() + " (" + verdict + "); read histories from a node that has executed it");
        }

        /** A node that is stopping keeps the replayed state for the next run. */
        private void fail(Throwable failure) {
            try {
                if (lifecycle.isAlive()) {
                    HistoryReplay.discard(store);
                }
            } catch (StorageException e) {
                failure.addSuppressed(e);
            }
            end();
            result.completeExceptionally(failure);
        }

        private void end() {
            if (validator != null) {
                validator.contracts().close();
            }
            onEnd();
        }
    }
}
