package org.tallystick.internal.repair;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.RepairReport;
import org.tallystick.api.StoreReport;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.Findings;
import org.tallystick.internal.chain.HistoryCheck;
import org.tallystick.internal.chain.StoreVerifier;
import org.tallystick.internal.chain.StoredBlock;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.lifecycle.WhileAlive;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Repairs damage in the store while the node runs, one job after another on a separate thread: single blocks that could not
 * be read, and the whole store on request. A block is checked at most once a minute, so that requests for a block that no
 * peer has cannot keep this node busy. Damage in the state cannot be repaired record by record: the node fails, and its
 * store is replaced. What the new one then lacks of old blocks is taken from the old one, and from peers where that is
 * damaged. Safe for use by several threads.
 */
public final class StoreRepairer {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRepairer.class);
    private static final Duration REST = Duration.ofMinutes(1);
    private static final Duration AGAIN = Duration.ofMinutes(10);

    /** The delay after the first damaged block, and after a start. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final Duration BETWEEN_CHECKS = Duration.ofHours(1);
    private static final int MAX_JOBS = 1_024;
    private static final int BLOCKS_A_TURN = 512;
    private static final long EVERYTHING = -1;
    private static final long OLD_BLOCKS = -2;

    private final NodeRuntime runtime;
    private final NodeLifecycle lifecycle;
    private final Executor thread;
    private final BlockRepairTask.Tools tools;
    private final FinalChain chain;
    private final StoreDamageTracker known;
    private final boolean isAlone;

    /** Jobs that wait, run, or ended within the last minute; the key is a height, or {@code EVERYTHING}. */
    private final Map<Long, CompletableFuture<RepairReport>> jobs = new LinkedHashMap<>(); // guarded by itself

    private boolean closed; // guarded by jobs
    private boolean checkedLately; // guarded by jobs
    private final Supplier<Optional<LedgerStore.Snapshot>> quarantine;
    private volatile Optional<LedgerStore.Snapshot> reading = Optional.empty(); // written on the thread
    private boolean busy; // on the thread
    private boolean lookingAgain; // on the thread
    private boolean historyChecked; // on the thread; by the run that is under way
    private final Map<Long, Runnable> waiting = new LinkedHashMap<>(); // on the thread

    /**
     * @param quarantine opens a store that was replaced by this node's
     * @param known what of the store is damaged
     * @param isAlone whether no other node has this chain
     */
    public StoreRepairer(
            NodeRuntime runtime,
            NodeLifecycle lifecycle,
            BlockRepairTask.Tools tools,
            Supplier<Optional<LedgerStore.Snapshot>> quarantine,
            StoreDamageTracker known,
            boolean isAlone) {
        this.runtime = runtime;
        this.lifecycle = lifecycle;
        this.thread = tools.thread();
        this.tools = tools;
        this.chain = tools.chain();
        this.quarantine = quarantine;
        this.known = known;
        this.isAlone = isAlone;
    }

    /** Checks the whole store, and repairs damage. */
    public CompletableFuture<RepairReport> repair() {
        return begin(EVERYTHING).copy();
    }

    /** The node has started: missing old blocks may be in a quarantined store. */
    public void addOldBlocks() {
        if (lacksOldBlocks()) {
            runtime.schedule(SOON, () -> begin(OLD_BLOCKS)); // when peers are there
        }
    }

    private boolean lacksOldBlocks() {
        return chain.keptFrom() > 0 && chain.wants(chain.keptFrom() - 1, Optional.empty());
    }

    /** A block could not be read: repairs it. */
    public CompletableFuture<RepairReport> mend(long height) {
        CompletableFuture<RepairReport> future = begin(height).copy();
        damaged();
        return future;
    }

    /** A peer has requested damaged data: a block, if it is known which. */
    public void metBy(OptionalLong height) {
        if (height.isPresent()) {
            mend(height.getAsLong());
        } else {
            damaged();
        }
    }

    /** Damage was found outside a block: the whole store is checked soon, as there may be more. */
    public void damaged() {
        synchronized (jobs) {
            if (checkedLately) {
                return;
            }
            checkedLately = true;
        }
        runtime.schedule(SOON, () -> begin(EVERYTHING));
        runtime.schedule(BETWEEN_CHECKS, () -> {
            synchronized (jobs) {
                checkedLately = false;
            }
        });
    }

    /** Reads data of a block; if it is damaged, reads it again after a repair. */
    public <T> CompletableFuture<T> reading(long height, Supplier<CompletableFuture<T>> read) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        BiConsumer<T, Throwable> end = (value, fault) -> {
            if (fault == null) {
                answer.complete(value);
            } else {
                answer.completeExceptionally(fault);
            }
        };
        read.get().whenComplete((value, fault) -> {
            if (StorageException.isCorrupt(fault)) {
                mend(height).whenComplete((report, unused) -> read.get().whenComplete(end));
            } else {
                end.accept(value, fault);
            }
        });
        return answer;
    }

    private CompletableFuture<RepairReport> begin(long what) {
        CompletableFuture<RepairReport> future;
        synchronized (jobs) {
            if (closed) {
                return CompletableFuture.failedFuture(new LedgerClosedException());
            }
            CompletableFuture<RepairReport> same = jobs.get(what);
            if (same != null) {
                return same;
            }
            if (jobs.size() >= MAX_JOBS) {
                return CompletableFuture.failedFuture(
                        new LedgerBusyException("more than " + MAX_JOBS + " damaged blocks are being checked"));
            }
            future = new CompletableFuture<>();
            jobs.put(what, future);
        }
        thread.execute(() -> {
            waiting.put(what, () -> walk(what, future));
            goOn();
        });
        return future;
    }

    private void goOn() {
        if (!busy && !waiting.isEmpty()) {
            long next = waiting.keySet().iterator().next();
            busy = true;
            waiting.remove(next).run();
        }
    }

    private void walk(long what, CompletableFuture<RepairReport> future) {
        if (what == OLD_BLOCKS) {
            addOldBlocks(future);
            return;
        }
        BlockState head = chain.head();
        long top = what == EVERYTHING ? head.height() : Math.min(what, head.height());
        Optional<Hash> expected = hashOf(top, head);
        while (expected.isEmpty()) {
            expected = hashOf(++top, head);
        }
        BlockRepairTask.Way way =
                new BlockRepairTask.Way(top, expected.get(), Math.max(what, 0), height -> Optional.empty(), false);
        BlockRepairTask[] walk = new BlockRepairTask[1];
        walk[0] = new BlockRepairTask(tools, way, () -> walked(what, walk[0], future));
        walk[0].run();
    }

    /** The hash of a block, according to the header above. */
    private Optional<Hash> hashOf(long height, BlockState head) {
        return height >= head.height()
                ? Optional.of(head.hash())
                : tools.records().vouchedFor(height + 1).map(BlockHeader::parent);
    }

    /** After the store was replaced by a snapshot, the blocks below it are in the quarantined store. */
    private void addOldBlocks(CompletableFuture<RepairReport> future) {
        long from = chain.keptFrom() - 1;
        Optional<Hash> expected = lacksOldBlocks() ? hashOf(from, chain.head()) : Optional.empty();
        Optional<LedgerStore.Snapshot> old = expected.isEmpty() ? Optional.empty() : openOld();
        if (old.isEmpty()) {
            end(
                    OLD_BLOCKS,
                    future,
                    new RepairReport(new Findings().report(chain.head().height()), List.of(), 0));
            return;
        }
        reading = old;
        ChainReader reader = new ChainReader(old.get());
        BlockRepairTask.Way way =
                new BlockRepairTask.Way(from, expected.get(), 0, height -> readable(reader, height), true);
        BlockRepairTask[] walk = new BlockRepairTask[1];
        walk[0] = new BlockRepairTask(tools, way, () -> {
            closeOld();
            LOG.info("restored missing blocks below {}, down to block {}", from + 1, chain.keptFrom());
            if (!walk[0].left().clean()) {
                LOG.warn(
                        "no connected peer has the next one: {}", walk[0].left().findings());
            }
            if (lacksOldBlocks()) {
                runtime.schedule(AGAIN, () -> begin(OLD_BLOCKS)); // other peers may be connected then
            }
            completeHistory(chain.historyCheck(), walk[0], () -> walked(OLD_BLOCKS, walk[0], future));
        });
        walk[0].run();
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

    /** The quarantined store may fail in any way: this node does not depend on it. */
    private Optional<LedgerStore.Snapshot> openOld() {
        try {
            return quarantine.get();
        } catch (StorageException e) {
            LOG.warn("the quarantined store cannot be opened", e);
            return Optional.empty();
        }
    }

    /** Once all headers are present, repairs the history tree, some blocks at a time. */
    private void completeHistory(HistoryCheck check, BlockRepairTask walk, Runnable then) {
        if (check.hasEnded()) {
            then.run();
            return;
        }
        WriteBatch changes = check.next(BLOCKS_A_TURN);
        if (changes.changes().isEmpty()) {
            thread.execute(() -> completeHistory(check, walk, then));
        } else {
            walk.found().block(check.height() - 1, "the history of this block or of blocks directly below it");
            tools.ledgerThread().execute(() -> {
                chain.putBack(0, false, changes);
                thread.execute(() -> completeHistory(check, walk, then));
            });
        }
    }

    private void closeOld() {
        reading.ifPresent(LedgerStore.Snapshot::close);
        reading = Optional.empty();
    }

    private void walked(long what, BlockRepairTask walk, CompletableFuture<RepairReport> future) {
        Findings found = walk.found();
        if (what == EVERYTHING && !historyChecked) {
            historyChecked = true;
            completeHistory(chain.historyCheck(), walk, () -> walked(what, walk, future));
            return;
        }
        historyChecked = false;
        long ofBlocks = count(found.report(0));
        long ofState = 0;
        if (what == EVERYTHING) {
            try (ChainView view = chain.view()) {
                StoreReader reader = new WhileAlive(view.snapshot(), lifecycle);
                StoreVerifier.state(reader, view.head().header().stateRoot(), found);
                ofState = count(found.report(0)) - ofBlocks;
                StoreVerifier.oldState(reader, view.head().height(), found);
            }
        }
        StoreReport all = found.report(chain.head().height());
        RepairReport report = report(all, walk.left(), ofBlocks);
        if (what != OLD_BLOCKS) {
            note(what, walk, report);
        }
        end(what, future, report);
        if (ofState > 0 && !isAlone) {
            int first = (int) Math.min(ofBlocks, all.findings().size() - 1L);
            lifecycle.fail(new Failure.StoreDamaged(
                    "the state is damaged: " + all.findings().get(first).what()));
        }
    }

    /** Searches again later for blocks that no peer had, as other peers may be connected then. */
    private void note(long what, BlockRepairTask walk, RepairReport report) {
        boolean news = what == EVERYTHING
                ? known.everything(report.left(), report.more())
                : known.blocks(what, walk.from(), walk.left());
        if (what == EVERYTHING || news || report.repaired() > 0) {
            tell(report);
        }
        if (!lookingAgain && !damagedBlocks().isEmpty()) {
            lookingAgain = true;
            runtime.schedule(
                    AGAIN,
                    () -> thread.execute(() -> {
                        lookingAgain = false;
                        damagedBlocks().forEach(this::begin);
                    }));
        }
    }

    private Set<Long> damagedBlocks() {
        return known.now().left().stream()
                .filter(StoreReport.BadBlock.class::isInstance)
                .map(finding -> ((StoreReport.BadBlock) finding).height())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static long count(StoreReport report) {
        return report.findings().size() + report.more();
    }

    private static RepairReport report(StoreReport all, StoreReport left, long ofBlocks) {
        Findings rest = new Findings();
        left.findings().forEach(rest::add);
        all.findings().stream().skip(ofBlocks).forEach(rest::add);
        StoreReport both = rest.report(all.height());
        long unlisted =
                Math.max(0, count(all) - ofBlocks - Math.max(0, all.findings().size() - ofBlocks));
        return new RepairReport(all, both.findings(), both.more() + left.more() + unlisted);
    }

    private static void tell(RepairReport report) {
        if (report.found().clean()) {
            LOG.info(
                    "store check completed: {} blocks, no damage found",
                    report.found().blocks());
        } else if (report.sound()) {
            LOG.warn(
                    "store check completed: {} damaged records repaired: {}",
                    report.repaired(),
                    report.found().findings());
        } else {
            LOG.error(
                    "store check completed: {} damaged records repaired, still damaged: {}",
                    report.repaired(),
                    report.left());
        }
    }

    private void end(long what, CompletableFuture<RepairReport> future, RepairReport report) {
        if (what < 0) {
            forget(what);
        } else {
            runtime.schedule(REST, () -> forget(what));
        }
        future.complete(report);
        busy = false;
        goOn();
    }

    private void forget(long what) {
        synchronized (jobs) {
            jobs.remove(what);
        }
    }

    /** The node has failed, or its threads have ended; completes open jobs. */
    public void close(RuntimeException reason) {
        Map<Long, CompletableFuture<RepairReport>> left;
        synchronized (jobs) {
            closed = true;
            left = Map.copyOf(jobs);
        }
        left.values().forEach(future -> future.completeExceptionally(reason));
        closeOld();
    }
}
