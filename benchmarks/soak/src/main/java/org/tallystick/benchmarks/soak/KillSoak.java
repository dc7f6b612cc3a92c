package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.LedgerStore;
import picocli.CommandLine;

/** Crash-recovery soak test: repeatedly kills a node under load, and then verifies its store and acknowledged writes. */
@CommandLine.Command(
        name = "kills",
        sortOptions = false,
        description = {
            "Repeatedly kills a node under load with SIGKILL.",
            "The load is calls, and 1,000 appends and puts in flight. Checks that nothing acknowledged is lost, and that no"
                    + " append or put is repeated or reordered. Times each restart."
        })
final class KillSoak implements Callable<Integer> {
    private static final Duration MAX_START = Duration.ofSeconds(5);
    private static final Duration FIRST_WRITE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final int MIN_UPTIME_MILLIS = 50;
    private static final int UPTIME_JITTER_MILLIS = 1_500;

    /**
     * One run of the node process.
     *
     * @param startNanos from the start of its process until it was up; {@code Long.MAX_VALUE} if it never was
     * @param acknowledged the transactions for which it gave a receipt
     */
    private record ProcessRun(long startNanos, Set<Hash> acknowledged) {}

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "An empty directory for the node.")
    private Path directory;

    @CommandLine.Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of kills. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @CommandLine.Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Random seed for the kill times. Default: ${DEFAULT-VALUE}.")
    private long seed;

    private final Set<Hash> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<Long> starts = new ArrayList<>();
    private final WriteHistory appends = new WriteHistory(0);
    private final WriteHistory puts = new WriteHistory(1);
    private final AtomicLong failedWrites = new AtomicLong();
    private int runsWithoutWrites;
    private long lost;
    private int unclean;

    @Override
    public Integer call() throws InterruptedException {
        try (LocalCluster cluster = SoakLedger.openOrCreate(directory, 1, 0)) {
            return killRepeatedly(cluster);
        }
    }

    private int killRepeatedly(LocalCluster cluster) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(seed);
        StoreReport report = null;
        for (int i = 0; i < kills; i++) {
            ProcessRun life = runAndKill(cluster, i, MIN_UPTIME_MILLIS + random.nextInt(UPTIME_JITTER_MILLIS));
            starts.add(life.startNanos());
            acknowledged.addAll(life.acknowledged());
            boolean isLast = i == kills - 1;
            report = check(cluster, isLast ? acknowledged : life.acknowledged());
            printLine(
                    "kill %d: up after %.2f s, %d acknowledged, block %d, %s",
                    i + 1,
                    life.startNanos() / 1e9,
                    life.acknowledged().size(),
                    report.height(),
                    report.clean() ? "clean" : report.toString());
        }
        boolean areWritesIntact = checkWrites(cluster);
        starts.sort(null);
        long slowestStart = starts.get(starts.size() - 1);
        printLine(
                "%d kills: %d acknowledged, %d lost; appends and puts %s; verification not clean %d times; start p50 %.2f s, max %.2f s; %s",
                kills,
                acknowledged.size(),
                lost,
                areWritesIntact ? "intact" : "NOT intact",
                unclean,
                starts.get(starts.size() / 2) / 1e9,
                slowestStart / 1e9,
                report);
        return ExitStatus.of(areWritesIntact && lost == 0 && unclean == 0 && slowestStart <= MAX_START.toNanos());
    }

    /** Runs once, since a node that opens and closes between two kills would spare the next start its recovery. */
    private boolean checkWrites(LocalCluster cluster) {
        try (Ledger ledger = SoakLedger.node(cluster, 0).open()) {
            // Once this call is final, so is a block that the last run had voted for.
            ledger.log("barrier")
                    .append("")
                    .orTimeout(FIRST_WRITE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            readLog(ledger.log(WriteHistory.NAME));
            readStore(ledger.keyValueStore(WriteHistory.NAME));
        }
        WriteHistory.Findings inLog = appends.check();
        WriteHistory.Findings inStore = puts.check();
        printLine("appends: %s%nputs: %s", inLog, inStore);
        printLine("%d writes failed; %d runs acknowledged no write", failedWrites.get(), runsWithoutWrites);
        return inLog.isClean() && inStore.isClean() && runsWithoutWrites == 0;
    }

    private void readLog(AppendOnlyLog log) {
        Optional<Long> next = Optional.of(0L);
        while (next.isPresent()) {
            LogContract.Page page =
                    log.read(next.get(), StoreRecords.MAX_PAGE_SIZE).join();
            page.entries().forEach(entry -> appends.found(entry.index(), entry.text()));
            next = page.next();
        }
    }

    private void readStore(KeyValueStore store) {
        KeyValueContract.Page page = store.list("", StoreRecords.MAX_PAGE_SIZE).join();
        while (true) {
            page.entries().forEach(entry -> puts.found(entry.version(), entry.text()));
            if (page.next().isEmpty()) {
                return;
            }
            page = store.list("", page.next().get(), StoreRecords.MAX_PAGE_SIZE).join();
        }
    }

    /** Starts the node, waits for its first acknowledged write, lets it run for the given time, and kills it. */
    private ProcessRun runAndKill(LocalCluster cluster, int round, int uptimeMillis) throws InterruptedException {
        Set<Hash> receipts = ConcurrentHashMap.newKeySet();
        long startTime = System.nanoTime();
        AtomicLong startNanos = new AtomicLong(Long.MAX_VALUE);
        AtomicBoolean hasWritten = new AtomicBoolean();
        Consumer<String> reader = line -> {
            Matcher write = KilledNode.WRITE.matcher(line);
            if (line.equals("UP")) {
                startNanos.compareAndSet(Long.MAX_VALUE, System.nanoTime() - startTime);
            } else if (write.matches()) {
                WriteHistory history = write.group(1).equals("append") ? appends : puts;
                history.acknowledged(Long.parseLong(write.group(2)), Long.parseLong(write.group(3)));
                hasWritten.set(true);
            } else if (line.equals(KilledNode.FAILED)) {
                failedWrites.incrementAndGet();
            } else if (line.length() == 2 * Hash.SIZE) { // the kill may have truncated the last line
                receipts.add(Hash.fromHex(line));
            }
        };
        ChildJvm node = cluster.spawn(
                0, SoakLedger.process(KilledNode.class, "256m").arguments(round).onLine(reader));
        while (!hasWritten.get() && node.isAlive() && System.nanoTime() - startTime < FIRST_WRITE_TIMEOUT.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
        }
        TimeUnit.MILLISECONDS.sleep(uptimeMillis);
        cluster.kill(0);
        if (!hasWritten.get()) {
            runsWithoutWrites++;
        }
        return new ProcessRun(startNanos.get(), receipts);
    }

    /** Verifies the entire store and counts the expected transactions that are missing. */
    private StoreReport check(LocalCluster cluster, Set<Hash> expected) {
        StoreReport report = LedgerStores.verify(cluster.storage(0), cluster.genesis(), true);
        if (!report.clean()) {
            unclean++;
        }
        try (LedgerStore store =
                cluster.storage(0).open(GenesisCodec.chainId(cluster.genesis()), FinalChain.SCHEMA_VERSION)) {
            ChainReader reader = new ChainReader(store);
            lost += expected.stream()
                    .filter(id -> reader.transaction(id).isEmpty())
                    .count();
        }
        return report;
    }
}
