package org.tallystick.benchmarks.state;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.benchmarks.state.StateWorkload.PreparedCommit;
import org.tallystick.internal.codec.KeyProofCodec;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.trie.BucketTrie;
import org.tallystick.internal.trie.StateTree;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.storage.rocksdb.RocksDbOptions;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import picocli.CommandLine;

/** Measures sequential, durable commits of random state updates to RocksDB. The store is populated once and can be reused. */
@CommandLine.Command(
        name = "state",
        sortOptions = false,
        description = {
            "Measures state commits and proofs on a large state.",
            "Commits blocks of random updates to RocksDB, each synced. Keys and values have 32 bytes."
        })
public final class StateCommitCommand implements Callable<Integer> {
    private static final Hash CHAIN = Hash.of(new byte[Hash.SIZE]);
    private static final int KEYS_PER_FILLING_BLOCK = 50_000;
    private static final int BLOCKS_PREPARED_AHEAD = 2;
    private static final int PROOFS = 5_000;
    private static final long MIB = 1 << 20;

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "The store. It is filled the first time, and can be measured again.")
    private Path directory;

    @CommandLine.Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Keys in the state. Default: ${DEFAULT-VALUE}.")
    private int keys;

    @CommandLine.Option(
            names = "--block",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Updates in a block. Default: ${DEFAULT-VALUE}.")
    private int block;

    @CommandLine.Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "Measurement period. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @CommandLine.Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "Warm-up time. Default: ${DEFAULT-VALUE}.")
    private int warmUp;

    @CommandLine.Option(
            names = "--cache-mib",
            paramLabel = "MIB",
            defaultValue = "64",
            description = "Memory for the trie's entries. Default: ${DEFAULT-VALUE}.")
    private int cacheMib;

    @CommandLine.Option(
            names = "--store-cache-mib",
            paramLabel = "MIB",
            defaultValue = "32",
            description = "RocksDB's block cache. Default: ${DEFAULT-VALUE}.")
    private int storeCacheMib;

    @CommandLine.Option(
            names = "--write-buffer-mib",
            paramLabel = "MIB",
            defaultValue = "64",
            description = "RocksDB's write buffers. Default: ${DEFAULT-VALUE}.")
    private int writeBufferMib;

    @CommandLine.Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Seed of the updates. Default: ${DEFAULT-VALUE}.")
    private long seed;

    private LedgerStore store;
    private BucketTrie trie;
    private StateTree head;
    private long committedBlocks;
    private long committedBytes;

    private StateCommitCommand() {}

    /** Cumulative process and trie counters. */
    private record Counters(
            long nanoTime,
            long blocks,
            long batchBytes,
            long bucketsRead,
            long leavesRead,
            long hashes,
            long deviceBytes,
            long cpuNanos) {}

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        RocksDbOptions options = RocksDbOptions.defaults()
                .withBlockCacheBytes(storeCacheMib * MIB)
                .withWriteBufferBytes(writeBufferMib * MIB);
        RocksDbStorage storage = RocksDbStorage.at(directory, options);
        long startTime = System.nanoTime();
        ExecutorService trieHelper = Executors.newSingleThreadExecutor();
        try (LedgerStore opened = storage.open(CHAIN, 1)) {
            store = opened;
            trie = BucketTrie.open(store, cacheMib * MIB, trieHelper);
            head = trie;
            printLine(
                    "open: %.2f s, root %s",
                    secondsSince(startTime), trie.root().shortHex());
            fill();
            StateWorkload workload = new StateWorkload(seed);
            commitFor(Duration.ofSeconds(warmUp), workload);
            Counters before = counters();
            commitFor(Duration.ofSeconds(seconds), workload);
            reportCommits(before, counters());
            measureProofs(workload);
            printLine(
                    "resident: %d MiB now, %d MiB at most; store: %d MiB; entries in memory: %d MiB",
                    residentMib("VmRSS"), residentMib("VmHWM"), store.sizeInBytes() / MIB, trie.cachedBytes() / MIB);
        } finally {
            trieHelper.shutdown();
        }
        return ExitStatus.PASSED;
    }

    /** Populates every key, resuming after an earlier run. */
    private void fill() {
        int filled = 0;
        while (filled < keys && isStored(endOfFillingBlock(filled) - 1)) {
            filled += KEYS_PER_FILLING_BLOCK;
        }
        if (filled >= keys) {
            return;
        }
        long startTime = System.nanoTime();
        StateWorkload workload = new StateWorkload(filled);
        for (int first = filled; first < keys; first += KEYS_PER_FILLING_BLOCK) {
            commit(workload.range(first, endOfFillingBlock(first)).applyTo(head));
        }
        printLine("filled in %.1f s", secondsSince(startTime));
    }

    private int endOfFillingBlock(int firstKey) {
        return Math.min(keys, firstKey + KEYS_PER_FILLING_BLOCK);
    }

    private boolean isStored(int key) {
        return store.get(ColumnFamily.STATE, StateWorkload.key(key).hash().toArray()) != null;
    }

    /** As on a node, another thread prepares the next blocks while this one commits. */
    private void commitFor(Duration time, StateWorkload workload) throws InterruptedException, ExecutionException {
        BlockingQueue<PreparedCommit> prepared = new ArrayBlockingQueue<>(BLOCKS_PREPARED_AHEAD);
        long deadline = System.nanoTime() + time.toNanos();
        StateTree start = head;
        FutureTask<Void> preparing = new FutureTask<>(() -> {
            StateTree tree = start;
            while (System.nanoTime() < deadline) {
                PreparedCommit next = workload.scattered(block, keys).applyTo(tree);
                tree = next.tree();
                prepared.put(next);
            }
            return null;
        });
        new Thread(preparing, "prepare-blocks").start();
        while (!preparing.isDone() || !prepared.isEmpty()) {
            PreparedCommit next = prepared.poll(1, TimeUnit.MILLISECONDS);
            if (next != null) {
                commit(next);
            }
        }
        preparing.get(); // throws if the other thread has failed
    }

    private void commit(PreparedCommit prepared) {
        head = prepared.commitTo(store);
        committedBlocks++;
        committedBytes += prepared.batch().sizeInBytes();
    }

    private Counters counters() {
        return new Counters(
                System.nanoTime(),
                committedBlocks,
                committedBytes,
                trie.work().bucketsRead(),
                trie.work().leavesRead(),
                trie.work().hashes(),
                ProcessUsage.bytesWritten(ProcessHandle.current().pid()),
                ProcessUsage.cpu(ProcessHandle.current()).toNanos());
    }

    private void reportCommits(Counters before, Counters after) {
        double elapsed = (after.nanoTime() - before.nanoTime()) / 1e9;
        double blocks = (double) (after.blocks() - before.blocks());
        double updates = blocks * block;
        double batchBytesPerUpdate = (after.batchBytes() - before.batchBytes()) / updates;
        printLine(
                "%d keys, blocks of %d: %,.0f updates/s (%.0f blocks/s) over %.1f s",
                keys, block, updates / elapsed, blocks / elapsed, elapsed);
        printLine(
                "per update: %.2f buckets read, %.2f rows read, %.1f hashes, %.0f bytes handed to the store (%.2f times"
                        + " key and value), %.0f bytes written to the device, %.1f us of CPU time",
                (after.bucketsRead() - before.bucketsRead()) / updates,
                (after.leavesRead() - before.leavesRead()) / updates,
                (after.hashes() - before.hashes()) / updates,
                batchBytesPerUpdate,
                batchBytesPerUpdate / (StateWorkload.KEY_BYTES + StateWorkload.VALUE_BYTES),
                (after.deviceBytes() - before.deviceBytes()) / updates,
                (after.cpuNanos() - before.cpuNanos()) / 1e3 / updates);
    }

    /** Half of the keys are absent. The first round is a warm-up; the second overwrites its timings. */
    private void measureProofs(StateWorkload workload) {
        long[] micros = new long[PROOFS];
        int maxBytes = 0;
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < PROOFS; i++) {
                HashedKey key = workload.randomKey(2 * keys);
                long startTime = System.nanoTime();
                int bytes = KeyProofCodec.encode(head.prove(key.hash(), store)).size();
                micros[i] = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startTime);
                maxBytes = Math.max(maxBytes, bytes);
            }
        }
        Arrays.sort(micros);
        printLine(
                "proof of a key: p50 %d us, p99 %d us, at most %d us; at most %d bytes",
                micros[PROOFS / 2], micros[PROOFS * 99 / 100], micros[PROOFS - 1], maxBytes);
    }

    private static long residentMib(String field) {
        return ProcessUsage.kibibytes(ProcessHandle.current().pid(), field) / 1024;
    }

    private static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }
}
