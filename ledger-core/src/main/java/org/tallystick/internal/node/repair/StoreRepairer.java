package org.tallystick.internal.node.repair;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.api.BlockRange;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.RepairReport;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.ChainReader;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.HistoryCheck;
import org.tallystick.internal.node.chain.StoreFindings;
import org.tallystick.internal.node.chain.StoreVerifier;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.LifecycleAwareReader;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.ThrottledLogger;

/**
 * Online repair of store corruption. Jobs run sequentially on a separate thread, for single unreadable blocks or, on request,
 * the entire store. A block is checked at most once per minute, so requests for a block that no peer has cannot overload the
 * node.
 *
 * <p>Corrupt state cannot be repaired record by record: the node fails and its store is replaced.
 *
 * <p>The gaps that snapshots leave are backfilled from a quarantined store, or else from peers. Thread-safe.
 */
public final class StoreRepairer {
    private static final ThrottledLogger LOG = ThrottledLogger.of(StoreRepairer.class);
    private static final Duration COOLDOWN = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(10);

    /** The delay after the first corrupt block, and after startup. */
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(1);

    private static final Duration FULL_CHECK_INTERVAL = Duration.ofHours(1);
    private static final Backoff BACKFILL_BACKOFF = new Backoff(Duration.ofSeconds(2), RETRY_DELAY);

    /** How long the responding peers must lack a gap before it counts as unavailable, since further peers may connect. */
    private static final Duration BACKFILL_GRACE = Duration.ofSeconds(10);

    /** Backfill yields to other jobs after this many blocks. */
    private static final int BLOCKS_PER_BACKFILL = 4_096;

    private static final int MAX_JOBS = 1_024;
    private static final int BLOCKS_PER_RUN = 512;
    private static final long FULL_CHECK = -1;
    private static final long OLD_BLOCKS = -2;

    private final NodeRuntime runtime;
    private final NodeLifecycle lifecycle;
    private final Executor thread;
    private final BlockRepairTask.Dependencies dependencies;
    private final FinalChain chain;
    private final StoreCorruptionTracker known;
    private final boolean isAlone;

    /** Jobs that are queued, running, or finished within the last minute, keyed by height or {@link #FULL_CHECK}. */
    private final Map<Long, CompletableFuture<RepairReport>> jobs = new LinkedHashMap<>(); // guarded by itself

    private boolean closed; // guarded by jobs
    private boolean checkedRecently; // guarded by jobs
    private final Supplier<Optional<LedgerStore.Snapshot>> quarantine;
    private volatile Optional<LedgerStore.Snapshot> reading = Optional.empty(); // written only on the executor thread
    private final BackgroundTask backfillTask;
    private final AtomicInteger failedBackfills = new AtomicInteger();
    private volatile long backfillBelow = Long.MAX_VALUE; // in this pass, no source had the gaps from here on
    private final Map<Long, Long> stuckSinceNanos = new ConcurrentHashMap<>(); // by the top of a gap
    private boolean busy; // on the thread
    private boolean retryScheduled; // on the thread
    private boolean historyChecked; // on the thread; by the run in progress
    private final Map<Long, Runnable> waiting = new LinkedHashMap<>(); // on the thread

    /**
     * @param quarantine opens the quarantined store that this node's store replaced
     * @param known tracks the known corruption
     * @param isAlone whether no other node has this chain
     */
    public StoreRepairer(
            NodeRuntime runtime,
            NodeLifecycle lifecycle,
            BlockRepairTask.Dependencies dependencies,
            Supplier<Optional<LedgerStore.Snapshot>> quarantine,
            StoreCorruptionTracker known,
            boolean isAlone) {
        this.runtime = runtime;
        this.lifecycle = lifecycle;
        this.thread = dependencies.thread();
        this.dependencies = dependencies;
        this.chain = dependencies.chain();
        this.quarantine = quarantine;
        this.known = known;
        this.isAlone = isAlone;
        this.backfillTask = BackgroundTask.builder(
                        RetryPolicy.of(BACKFILL_BACKOFF, "fetches skipped blocks"), runtime, thread)
                .minInterval(INITIAL_DELAY)
                .buildAsync(this::backfillRound);
    }

    /** Checks the entire store, and repairs corruption. */
    public CompletableFuture<RepairReport> repair() {
        return startJob(FULL_CHECK).copy();
    }

    /** Backfills the gaps, if there are any. Called at startup, after a snapshot, and when a peer connects. */
    public void backfill() {
        if (!chain.gaps().isEmpty()) {
            failedBackfills.set(0);
            runtime.schedule(INITIAL_DELAY, backfillTask::wake); // once further peers are connected
        }
    }

    /** See {@link org.tallystick.api.LedgerChain#nextAvailable}. */
    public long nextAvailable(long height) {
        // Peers can lie, so their word makes a gap unavailable only if no durable consumer waits for it.
        return chain.prunedAndGaps(gap -> isStuck(gap) && !chain.consumers().isAwaited(gap))
                .nextOutside(Math.max(0, height));
    }

    /** Returns the pruned blocks, and the gaps that the responding peers claim to lack. */
    public BlockRanges unavailable() {
        return chain.prunedAndGaps(this::isStuck);
    }

    private boolean isStuck(BlockRange gap) {
        return isGraceOver(stuckSinceNanos.get(gap.to()));
    }

    private boolean isGraceOver(Long stuckSince) {
        return stuckSince != null && runtime.nanoTime() - stuckSince > BACKFILL_GRACE.toNanos();
    }

    /** A pass goes through the gaps from the newest to the oldest, one job a round. */
    private CompletableFuture<Duration> backfillRound() {
        if (nextGap().isPresent()) {
            return startJob(OLD_BLOCKS).thenApply(report -> Duration.ZERO);
        }
        backfillBelow = Long.MAX_VALUE;
        return CompletableFuture.completedFuture(
                chain.gaps().isEmpty()
                        ? BackgroundTask.UNTIL_WOKEN
                        : BACKFILL_BACKOFF.delay(failedBackfills.incrementAndGet()));
    }

    private Optional<BlockRange> nextGap() {
        return chain.gaps().stream().filter(gap -> gap.to() < backfillBelow).reduce((older, newer) -> newer);
    }

    /** Repairs a block that could not be read. */
    public CompletableFuture<RepairReport> repairBlock(long height) {
        CompletableFuture<RepairReport> future = startJob(height).copy();
        scheduleFullCheck();
        return future;
    }

    /** Called when a peer has requested corrupt data, with the block's height if it is known. */
    public void onCorruptPeerRead(OptionalLong height) {
        if (height.isPresent()) {
            repairBlock(height.getAsLong());
        } else {
            scheduleFullCheck();
        }
    }

    /** Schedules a full check after corruption was found outside a block, since there may be more. */
    public void scheduleFullCheck() {
        synchronized (jobs) {
            if (checkedRecently) {
                return;
            }
            checkedRecently = true;
        }
        runtime.schedule(INITIAL_DELAY, () -> startJob(FULL_CHECK));
        runtime.schedule(FULL_CHECK_INTERVAL, () -> {
            synchronized (jobs) {
                checkedRecently = false;
            }
        });
    }

    /** Reads a block's data. If it is corrupt, repairs the block and retries. */
    public <T> CompletableFuture<T> readWithRepair(long height, Supplier<CompletableFuture<T>> read) {
        CompletableFuture<T> response = new CompletableFuture<>();
        BiConsumer<T, Throwable> end = (value, fault) -> {
            if (fault == null) {
                response.complete(value);
            } else {
                response.completeExceptionally(fault);
            }
        };
        read.get().whenComplete((value, fault) -> {
            if (StorageException.isCorrupt(fault)) {
                repairBlock(height).whenComplete((report, unused) -> read.get().whenComplete(end));
            } else {
                end.accept(value, fault);
            }
        });
        return response;
    }

    private CompletableFuture<RepairReport> startJob(long jobKey) {
        CompletableFuture<RepairReport> future;
        synchronized (jobs) {
            if (closed) {
                return CompletableFuture.failedFuture(new LedgerClosedException());
            }
            CompletableFuture<RepairReport> same = jobs.get(jobKey);
            if (same != null) {
                return same;
            }
            if (jobs.size() >= MAX_JOBS) {
                return CompletableFuture.failedFuture(
                        new LedgerBusyException("more than " + MAX_JOBS + " corrupt blocks are being checked"));
            }
            future = new CompletableFuture<>();
            jobs.put(jobKey, future);
        }
        thread.execute(() -> {
            waiting.put(jobKey, () -> walk(jobKey, future));
            runNextJob();
        });
        return future;
    }

    private void runNextJob() {
        if (!busy && !waiting.isEmpty()) {
            long next = waiting.keySet().iterator().next();
            busy = true;
            waiting.remove(next).run();
        }
    }

    private void walk(long jobKey, CompletableFuture<RepairReport> future) {
        if (jobKey == OLD_BLOCKS) {
            addOldBlocks(future);
            return;
        }
        BlockState head = chain.head();
        long top = jobKey == FULL_CHECK ? head.height() : Math.min(jobKey, head.height());
        Optional<Hash> expected = hashOf(top, head);
        while (expected.isEmpty()) {
            expected = hashOf(++top, head);
        }
        BlockRepairTask.Plan way =
                new BlockRepairTask.Plan(top, expected.get(), Math.max(jobKey, 0), height -> Optional.empty(), false);
        BlockRepairTask[] walk = new BlockRepairTask[1];
        walk[0] = new BlockRepairTask(dependencies, way, () -> onWalkFinished(jobKey, walk[0], future));
        walk[0].run();
    }

    /** Returns a block's hash as recorded in its child's header. */
    private Optional<Hash> hashOf(long height, BlockState head) {
        return height >= head.height()
                ? Optional.of(head.hash())
                : dependencies.records().indexedHeader(height + 1).map(BlockHeader::parent);
    }

    /** Fills the top of the next gap. A gap ends below a stored block, or with a snapshot's own header, so its hash is known. */
    private void addOldBlocks(CompletableFuture<RepairReport> future) {
        RepairReport none =
                new RepairReport(new StoreFindings().report(chain.head().height()), List.of(), 0);
        Optional<BlockRange> gap = nextGap();
        Optional<Hash> expected = gap.flatMap(next -> hashOf(next.to(), chain.head())
                .or(() -> dependencies.records().indexedHeader(next.to()).map(HeaderCodec::hash)));
        if (expected.isEmpty()) {
            gap.ifPresent(unlinked -> postpone(unlinked, /* isInconclusive= */ false));
            completeJob(OLD_BLOCKS, future, none);
            return;
        }
        long top = gap.get().to();
        long floor = Math.max(gap.get().from(), top - BLOCKS_PER_BACKFILL + 1);
        reading = openOld();
        Optional<ChainReader> old = reading.map(ChainReader::new);
        BlockRepairTask.Plan plan = new BlockRepairTask.Plan(
                top, expected.get(), floor, height -> old.flatMap(reader -> readable(reader, height)), true);
        BlockRepairTask[] walk = new BlockRepairTask[1];
        walk[0] = new BlockRepairTask(dependencies, plan, () -> {
            closeOld();
            if (chain.retains(gap.get().from())) {
                LOG.info("fetched the skipped blocks down to block {}", floor);
            } else if (!chain.retains(top)) {
                postpone(gap.get(), walk[0].isInconclusive());
            }
            completeJob(OLD_BLOCKS, future, none);
            walk[0].fork().ifPresent(lifecycle::fail);
        });
        walk[0].run();
    }

    /** An attempt without any response says nothing about the peers' blocks, so it cancels a grace period that is running. */
    private void postpone(BlockRange gap, boolean isInconclusive) {
        backfillBelow = gap.from();
        if (!isInconclusive) {
            stuckSinceNanos.putIfAbsent(gap.to(), runtime.nanoTime());
        } else if (!isGraceOver(stuckSinceNanos.get(gap.to()))) {
            stuckSinceNanos.remove(gap.to());
        }
        stuckSinceNanos.keySet().removeIf(top -> top < chain.pruningBoundary() || chain.retains(top));
    }

    private static Optional<StoredBlock> readable(ChainReader reader, long height) {
        try {
            return reader.storedWithReceipts(height);
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.CLOSED) {
                throw e;
            }
            LOG.debug("block {} cannot be read from the quarantined store", height, e);
            return Optional.empty(); // a peer may have it
        }
    }

    /** Tolerates any failure of the quarantined store, since the node does not depend on it. */
    private Optional<LedgerStore.Snapshot> openOld() {
        try {
            return quarantine.get();
        } catch (StorageException e) {
            LOG.warn("the quarantined store cannot be opened", e);
            return Optional.empty();
        }
    }

    /** Repairs the history tree in batches once all headers are present. */
    private void completeHistory(HistoryCheck check, BlockRepairTask walk, Runnable then) {
        if (check.isFinished()) {
            then.run();
            return;
        }
        WriteBatch changes = check.next(BLOCKS_PER_RUN);
        if (changes.changes().isEmpty()) {
            thread.execute(() -> completeHistory(check, walk, then));
        } else {
            walk.found().block(check.height() - 1, "the history of this block or of blocks directly below it");
            dependencies.ledgerThread().execute(() -> {
                chain.commitRepair(0, false, changes);
                thread.execute(() -> completeHistory(check, walk, then));
            });
        }
    }

    private void closeOld() {
        reading.ifPresent(LedgerStore.Snapshot::close);
        reading = Optional.empty();
    }

    private void onWalkFinished(long jobKey, BlockRepairTask walk, CompletableFuture<RepairReport> future) {
        StoreFindings found = walk.found();
        if (jobKey == FULL_CHECK && !historyChecked) {
            historyChecked = true;
            completeHistory(chain.historyCheck(), walk, () -> onWalkFinished(jobKey, walk, future));
            return;
        }
        historyChecked = false;
        long ofBlocks = count(found.report(0));
        long ofState = 0;
        if (jobKey == FULL_CHECK) {
            try (ChainView view = chain.view()) {
                StoreReader reader = new LifecycleAwareReader(view.snapshot(), lifecycle);
                StoreVerifier.state(reader, view.head().header().stateRoot(), found);
                ofState = count(found.report(0)) - ofBlocks;
                StoreVerifier.oldState(reader, view.head().height(), found);
            }
        }
        StoreReport all = found.report(chain.head().height());
        RepairReport report = report(all, walk.unrepaired(), ofBlocks);
        recordResult(jobKey, walk, report);
        completeJob(jobKey, future, report);
        if (ofState > 0 && !isAlone) {
            int first = (int) Math.min(ofBlocks, all.findings().size() - 1L);
            lifecycle.fail(Findings.storeCorrupt(
                    "the state is corrupt: " + all.findings().get(first).what()));
        }
    }

    /** Schedules a retry for blocks that no peer had, as other peers may connect later. */
    private void recordResult(long jobKey, BlockRepairTask walk, RepairReport report) {
        boolean news = jobKey == FULL_CHECK
                ? known.onFullCheck(report.left(), report.more())
                : known.onRangeCheck(jobKey, walk.from(), walk.unrepaired());
        if (jobKey == FULL_CHECK || news || report.repaired() > 0) {
            logReport(report);
        }
        if (!retryScheduled && !corruptBlocks().isEmpty()) {
            retryScheduled = true;
            runtime.schedule(
                    RETRY_DELAY,
                    () -> thread.execute(() -> {
                        retryScheduled = false;
                        corruptBlocks().forEach(this::startJob);
                    }));
        }
    }

    private Set<Long> corruptBlocks() {
        return known.now().left().stream()
                .filter(StoreReport.BadBlock.class::isInstance)
                .map(finding -> ((StoreReport.BadBlock) finding).height())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static long count(StoreReport report) {
        return report.findings().size() + report.more();
    }

    private static RepairReport report(StoreReport all, StoreReport left, long ofBlocks) {
        StoreFindings rest = new StoreFindings();
        left.findings().forEach(rest::add);
        all.findings().stream().skip(ofBlocks).forEach(rest::add);
        StoreReport both = rest.report(all.height());
        long unlisted =
                Math.max(0, count(all) - ofBlocks - Math.max(0, all.findings().size() - ofBlocks));
        return new RepairReport(all, both.findings(), both.more() + left.more() + unlisted);
    }

    private static void logReport(RepairReport report) {
        if (report.found().clean()) {
            LOG.info(
                    "store check completed: {} blocks, no corruption found",
                    report.found().blocks());
        } else if (report.isClean()) {
            LOG.warn(
                    "store check completed: {} corrupt records repaired: {}",
                    report.repaired(),
                    report.found().findings());
        } else {
            LOG.error(
                    "store check completed: {} corrupt records repaired, still corrupt: {}",
                    report.repaired(),
                    report.left());
        }
    }

    private void completeJob(long jobKey, CompletableFuture<RepairReport> future, RepairReport report) {
        if (jobKey < 0) {
            removeJob(jobKey);
        } else {
            runtime.schedule(COOLDOWN, () -> removeJob(jobKey));
        }
        future.complete(report);
        busy = false;
        runNextJob();
    }

    private void removeJob(long jobKey) {
        synchronized (jobs) {
            jobs.remove(jobKey);
        }
    }

    /** Completes the pending jobs after the node has failed or its threads have stopped. */
    public void close(RuntimeException reason) {
        Map<Long, CompletableFuture<RepairReport>> left;
        synchronized (jobs) {
            closed = true;
            left = Map.copyOf(jobs);
        }
        backfillTask.close();
        left.values().forEach(future -> future.completeExceptionally(reason));
        closeOld();
    }
}
