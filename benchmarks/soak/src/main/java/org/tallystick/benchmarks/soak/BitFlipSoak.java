package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.TokenCalls;
import picocli.CommandLine;

/**
 * Corruption soak test. Each round flips one random bit in a clean copy of a stopped validator's files and starts it. The node
 * must then either be in sync with a fully verified store, or report the problem.
 */
@CommandLine.Command(
        name = "flips",
        sortOptions = false,
        description = "Flips single bits in a stopped node's files, and starts it again.")
final class BitFlipSoak implements Callable<Integer> {
    private static final int NODES = 4;
    private static final int CORRUPTED_NODE = 3;

    /** The outcome of a bit flip. */
    private enum FlipOutcome {
        /** Verification found nothing, and no repair was needed. */
        HARMLESS,
        /** The log was truncated at the corruption, and the missing blocks were fetched from peers. */
        TAIL_REFETCHED,
        /** The node quarantined its store and downloaded a new one. */
        REPLACED,
        /** The node refused to start, and gave the reason. */
        REFUSED,
        /** The node follows the chain without voting, and reports this. */
        VOTES_WITHHELD,
        /** Corrupt blocks were fetched from peers while the node ran. */
        REPAIRED,
        /** Verification and repair reported unrecoverable records. */
        NAMED,
        /** The node failed and reported the cause. */
        FAILED,
        /** Test failure: verification initially missed corruption that is still present. */
        MISSED,
        /** Test failure: the node is unhealthy without reporting why. */
        STUCK
    }

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "An empty directory for the nodes.")
    private Path directory;

    @CommandLine.Option(
            names = "--flips",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Bits to flip, one for each start. Default: ${DEFAULT-VALUE}.")
    private int flips;

    @CommandLine.Option(
            names = "--transfers",
            paramLabel = "N",
            defaultValue = "20000",
            description = "Transfers in the chain. Default: ${DEFAULT-VALUE}.")
    private int transfers;

    @CommandLine.Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Seed that chooses the bits. Default: ${DEFAULT-VALUE}.")
    private long seed;

    private final Map<FlipOutcome, Integer> outcomes = new TreeMap<>();
    private LocalCluster cluster;
    private Ledger first;

    @Override
    public Integer call() throws Exception {
        try (LocalCluster created = SoakLedger.openOrCreate(directory, NODES, 0)) {
            cluster = created;
            for (int i = 0; i < NODES; i++) {
                Path store = cluster.storage(i).directory();
                cluster.start(i, node -> SoakLedger.configure(node, store).snapshotSyncAbove(Long.MAX_VALUE));
            }
            first = cluster.node(0);
            cluster.awaitRunning();
            load();
            cluster.awaitHeight(first.head().height(), CORRUPTED_NODE);
            TimeUnit.SECONDS.sleep(2);
            cluster.stop(CORRUPTED_NODE);
            printLine("%d transfers in %d blocks", transfers, first.head().height());
            SplittableRandom random = new SplittableRandom(seed);
            for (int i = 0; i < flips; i++) {
                flip(i, random);
            }
        }
        printLine("%d flips: %s", flips, outcomes);
        return outcomes.containsKey(FlipOutcome.MISSED) || outcomes.containsKey(FlipOutcome.STUCK) ? 1 : 0;
    }

    private void load() {
        AccountClient account = first.account(cluster.accountKey("issuer"));
        account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), Long.MAX_VALUE / 2))
                .join();
        for (int from = 0; from < transfers; from += 500) {
            List<CompletableFuture<?>> open = new ArrayList<>();
            for (int i = from; i < from + 500; i++) {
                open.add(account.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + i, account.id(), 1)));
            }
            open.forEach(CompletableFuture::join);
        }
    }

    private void flip(int number, SplittableRandom random) throws Exception {
        Path original = cluster.storage(CORRUPTED_NODE).directory();
        List<Path> files = files(original);
        long offset =
                random.nextLong(files.stream().mapToLong(BitFlipSoak::size).sum());
        int index = 0;
        while (offset >= size(files.get(index))) {
            offset -= size(files.get(index++));
        }
        Path file = original.relativize(files.get(index));
        int bit = random.nextInt(8);
        String found = verify(copy(original, file, offset, bit));
        FlipOutcome end = start(copy(original, file, offset, bit), found);
        outcomes.merge(end, 1, Integer::sum);
        if (end != FlipOutcome.HARMLESS || number % 50 == 0) {
            printLine("flip %d: bit %d of byte %d of %s: %s; verify: %s", number, bit, offset, file, end, found);
        }
    }

    /** Returns the verification findings for a copy; empty if it is clean. */
    private String verify(Path copy) {
        try {
            StoreReport report = LedgerStores.verify(RocksDbStorage.at(copy), cluster.genesis(), true);
            return report.clean() ? (report.height() < first.head().height() ? "shorter" : "") : report.toString();
        } catch (StorageException e) {
            return e.kind() + " " + e.getMessage();
        }
    }

    private FlipOutcome start(Path copy, String found) throws Exception {
        Health health;
        BlockRef head;
        boolean repaired;
        try (Ledger node = SoakLedger.configure(cluster.builder(CORRUPTED_NODE), copy)
                .snapshotSyncAbove(Long.MAX_VALUE)
                .open()) {
            settle(node);
            repaired = node.health().state() != Health.State.FAILED && repair(node);
            settle(node); // its store may have been replaced
            health = node.health();
            head = node.head();
        } catch (StorageException e) {
            return FlipOutcome.REFUSED;
        }
        if (health.state() == Health.State.FAILED) {
            return FlipOutcome.FAILED;
        }
        if (!head.equals(first.head())) {
            return FlipOutcome.STUCK;
        }
        boolean withheld = health.isBlockedBy(Health.Cause.SUSPENDED);
        if (!withheld && !health.isRunning()) {
            return FlipOutcome.STUCK;
        }
        repaired &= !Files.exists(copy.resolve("db.damaged"));
        boolean replaced = Files.exists(copy.resolve("db.damaged"));
        StoreReport after = LedgerStores.verify(RocksDbStorage.at(copy), cluster.genesis(), true);
        if (!after.clean()) {
            return found.isEmpty() ? FlipOutcome.MISSED : FlipOutcome.NAMED;
        }
        if (withheld) {
            return FlipOutcome.VOTES_WITHHELD;
        }
        if (replaced) {
            return FlipOutcome.REPLACED;
        }
        if (repaired) {
            return FlipOutcome.REPAIRED;
        }
        return found.isEmpty() ? FlipOutcome.HARMLESS : FlipOutcome.TAIL_REFETCHED;
    }

    /** Scans the entire store; returns whether anything was repaired. */
    private static boolean repair(Ledger node) throws Exception {
        try {
            return node.operations().repair().get(60, TimeUnit.SECONDS).repaired() > 0;
        } catch (ExecutionException e) {
            return false; // the node found corruption and is replacing its store
        }
    }

    private void settle(Ledger node) throws InterruptedException {
        long end = System.nanoTime() + 60_000_000_000L;
        do {
            TimeUnit.MILLISECONDS.sleep(50); // a failure now may just precede a replacement
        } while (!settled(node) && System.nanoTime() < end);
        if (node.health().state() == Health.State.FAILED) {
            TimeUnit.MILLISECONDS.sleep(500);
            while (!settled(node) && System.nanoTime() < end) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    private boolean settled(Ledger node) {
        Health health = node.health();
        boolean withheld = health.isBlockedBy(Health.Cause.SUSPENDED);
        return health.state() == Health.State.FAILED
                || (node.head().equals(first.head())
                        && node.operations().peers().size() == NODES - 1
                        && (withheld || health.isRunning()));
    }

    private Path copy(Path original, Path target, long offset, int bit) throws IOException {
        Path copy = directory.resolve("copy");
        AtomicFiles.deleteTree(copy);
        for (Path file : files(original)) {
            Path to = copy.resolve(original.relativize(file).toString());
            Files.createDirectories(to.getParent());
            Files.copy(file, to);
        }
        try (var channel = java.nio.channels.FileChannel.open(
                copy.resolve(target.toString()), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var singleByte = java.nio.ByteBuffer.allocate(1);
            channel.read(singleByte, offset);
            singleByte.put(0, (byte) (singleByte.get(0) ^ (1 << bit)));
            channel.write(singleByte.rewind(), offset);
        }
        return copy;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static long size(Path file) {
        return file.toFile().length();
    }
}
