package org.tallystick.internal.node.repair;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Health;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.node.chain.BlockRecordChecker;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.StoreFindings;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.sync.BlockFetcher;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Repairs corrupt blocks, and backfills missing old ones. Walks down the chain from a known block hash, so each header
 * authenticates its parent. Data comes from intact local records, or else from peers. A block is requested from each peer at
 * most twice, and a peer is skipped after a timeout or three consecutive useless responses. Blocks that no peer has are
 * recorded and skipped. Runs on the repair thread.
 */
public final class BlockRepairTask {
    private static final int BLOCKS_PER_RUN = 64;
    private static final int BLOCKS_PER_REQUEST = 32;

    /** Number of consecutive useless responses after which a peer is skipped. */
    private static final int MAX_PEER_FAILURES = 3;

    /** Far above the number of records per block; exceeding it means that the store itself is faulty. */
    private static final int MAX_WRITES = 32;

    private final Dependencies dependencies;
    private final Plan plan;
    private final Runnable done;
    private final StoreFindings found = new StoreFindings();
    private final StoreFindings unrepaired = new StoreFindings();
    private final Map<Long, StoredBlock> received = new HashMap<>(); // from the last response
    private final Map<NodeId, Integer> failures = new HashMap<>();
    private final Set<NodeId> tried = new HashSet<>();
    private Optional<NodeId> sourcePeer = Optional.empty();
    private Optional<Hash> expected;
    private Optional<BlockHeader> above = Optional.empty(); // if it was checked
    private long height;
    private boolean seen; // whether the corruption at this height has been recorded
    private boolean requestSingleBlock; // whether to request only this height
    private boolean hasResponse; // whether a peer has responded for this height
    private boolean isInconclusive;
    private int writes;
    private int blocksPerRequest = BLOCKS_PER_REQUEST;
    private Optional<Health.Finding> fork = Optional.empty();
    private WriteBatch added = new WriteBatch(); // full blocks that are not written yet
    private int blocksAdded; // among them

    /** Approximate maximum number of backfilled blocks per write batch, which is also limited in bytes. */
    private static final int BLOCKS_PER_BATCH = 256;

    private static final long BYTES_PER_BATCH = 1 << 20;

    /** The repair task's dependencies. */
    public record Dependencies(
            FinalChain chain,
            BlockRecordChecker records,
            BlockFetcher fetcher,
            Executor thread,
            Executor ledgerThread) {}

    /**
     * The range and sources of a walk.
     *
     * @param from the starting height
     * @param expected the block hash at that height
     * @param floor the final height
     * @param store a local source that is tried before the peers
     * @param backfills whether the range is in a gap; the walk then also stops when no peer has a block,
     *     or at the retention limit
     */
    record Plan(long from, Hash expected, long floor, LongFunction<Optional<StoredBlock>> store, boolean backfills) {}

    /** @param done runs when the walk has finished */
    BlockRepairTask(Dependencies dependencies, Plan plan, Runnable done) {
        this.dependencies = dependencies;
        this.plan = plan;
        this.height = plan.from();
        this.expected = Optional.of(plan.expected());
        this.done = done;
    }

    /** Returns the starting height. */
    long from() {
        return plan.from();
    }

    StoreFindings found() {
        return found;
    }

    StoreReport unrepaired() {
        return unrepaired.report(dependencies.chain().head().height());
    }

    /** Returns the failure if the blocks below a gap have turned out to be on another branch. */
    Optional<Health.Finding> fork() {
        return fork;
    }

    /** Returns whether backfill has stopped at a missing block although no peer responded, so that any peer may have it. */
    boolean isInconclusive() {
        return isInconclusive;
    }

    /** Starts or continues. */
    void run() {
        for (int i = 0; i < BLOCKS_PER_RUN; i++) {
            if (height < plan.floor()
                    || (plan.backfills() && !dependencies.chain().shouldRetain(height, above))) {
                finish();
                return;
            }
            if (!processHeight()) {
                return; // open requests continue
            }
        }
        dependencies.thread().execute(this::run);
    }

    /** Returns whether the current height is done. */
    private boolean processHeight() {
        boolean withBody = plan.backfills() || dependencies.chain().retains(height);
        Optional<StoredBlock> other = Optional.ofNullable(received.remove(height));
        boolean isGiven = other.isPresent();
        if (other.isEmpty() && !seen) {
            other = plan.store().apply(height);
        }
        BlockRecordChecker.Examined block = dependencies.records().examine(height, expected, withBody, other);
        if (!seen) {
            seen = true;
            if (!plan.backfills()) { // otherwise it is merely missing, not corrupt
                block.corrupt().forEach(what -> found.block(height, what));
            }
        }
        if (plan.backfills() && block.unrepaired().isEmpty()) {
            sourcePeer.filter(unused -> isGiven).ifPresent(failures::remove);
            return add(block);
        }
        // A partial block in a gap would remain permanently, since only complete blocks are pruned.
        boolean changes = !plan.backfills() && !block.changes().changes().isEmpty();
        if (changes && writes < MAX_WRITES) {
            other.flatMap(unused -> sourcePeer).ifPresent(failures::remove);
            write(withBody, block.changes());
            return false;
        } else if (!block.unrepaired().isEmpty() && request(withBody)) {
            return false;
        } else if (!plan.backfills()
                && writes < MAX_WRITES
                && height < dependencies.chain().head().height()
                && block.withoutCertificate().isPresent()) {
            write(withBody, block.withoutCertificate().get());
            return false;
        }
        (changes ? block.corrupt() : block.unrepaired()).forEach(what -> unrepaired.block(height, what));
        if (plan.backfills()) {
            isInconclusive = !hasResponse;
            finish();
            return false;
        }
        next(block.header());
        return true;
    }

    /** Adds a block whose missing records have all arrived. */
    private boolean add(BlockRecordChecker.Examined block) {
        if (dependencies.chain().retains(height - 1)) {
            Hash parent = block.header().orElseThrow().parent();
            fork = dependencies
                    .records()
                    .indexedHeader(height - 1)
                    .map(HeaderCodec::hash)
                    .filter(own -> !own.equals(parent))
                    .map(own -> Findings.diverged(height - 1, "history", parent, own));
            if (fork.isPresent()) {
                finish();
                return false;
            }
        }
        for (WriteBatch.Change change : block.changes().changes()) {
            added.put(change.column(), change.key(), change.value());
        }
        next(block.header());
        if (++blocksAdded < BLOCKS_PER_BATCH && added.sizeInBytes() < BYTES_PER_BATCH) {
            return true;
        }
        flush(this::run);
        return false;
    }

    private void flush(Runnable then) {
        WriteBatch blocks = added;
        BlockRange range = new BlockRange(height + 1, height + blocksAdded);
        added = new WriteBatch();
        blocksAdded = 0;
        dependencies.ledgerThread().execute(() -> {
            boolean continues = dependencies.chain().backfill(range, blocks);
            dependencies.thread().execute(continues ? then : done);
        });
    }

    private void finish() {
        if (blocksAdded > 0) {
            flush(done);
        } else {
            done.run();
        }
    }

    private void next(Optional<BlockHeader> header) {
        found.blockChecked();
        expected = header.map(BlockHeader::parent);
        above = header;
        height--;
        seen = false;
        requestSingleBlock = false;
        hasResponse = false;
        writes = 0;
        tried.clear();
    }

    private void write(boolean withBody, WriteBatch changes) {
        writes++;
        dependencies.ledgerThread().execute(() -> {
            dependencies.chain().commitRepair(height, withBody, changes);
            dependencies.thread().execute(this::run);
        });
    }

    /** Requests this block from a peer, along with any unreadable blocks preceding it. */
    private boolean request(boolean withBody) {
        Set<NodeId> except = new HashSet<>(tried);
        failures.forEach((peer, times) -> {
            if (times >= MAX_PEER_FAILURES) {
                except.add(peer);
            }
        });
        int blocks = 1;
        while (!requestSingleBlock && blocks < blocksPerRequest && isUnreadable(height - blocks, withBody)) {
            blocks++;
        }
        long from = height - blocks + 1;
        sourcePeer = dependencies.fetcher().fetch(from, blocks, except, response -> {
            if (response.isEmpty()) {
                sourcePeer.ifPresent(peer -> failures.put(peer, MAX_PEER_FAILURES)); // timeout or malformed response
            }
            hasResponse |= response.isPresent();
            onResponse(from, response.orElse(List.of()));
            run();
        });
        sourcePeer.ifPresent(peer -> {
            tried.add(peer);
            failures.merge(peer, 1, Integer::sum);
        });
        return sourcePeer.isPresent();
    }

    private boolean isUnreadable(long below, boolean withBody) {
        return below >= plan.floor()
                && (plan.backfills()
                        ? plan.store().apply(below).isEmpty()
                        : !dependencies
                                .records()
                                .isReadable(
                                        below, withBody && dependencies.chain().retains(below)));
    }

    private void onResponse(long from, List<StoredBlock> response) {
        received.clear();
        // A truncated response lacks the highest blocks, which are needed first.
        response.stream()
                .mapToLong(StoredBlock::size)
                .max()
                .ifPresent(largest -> blocksPerRequest =
                        (int) Math.min(BLOCKS_PER_REQUEST, 1 + BYTES_PER_BATCH / Math.max(1, largest)));
        for (int i = 0; i < response.size() && from + i <= height; i++) {
            received.put(from + i, response.get(i));
        }
        if (from < height
                && !received.containsKey(height)) { // too large for one response, or the peer lacks the first block
            requestSingleBlock = true;
            sourcePeer.ifPresent(tried::remove);
        }
    }
}
