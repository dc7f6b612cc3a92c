package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.LedgerStore;
import picocli.CommandLine;

/** Crash-recovery soak test: repeatedly kills a node under load, and then verifies its store and acknowledged transactions. */
@CommandLine.Command(
        name = "kills",
        sortOptions = false,
        description = {
            "Repeatedly kills a node under load with SIGKILL.",
            "Checks that no acknowledged call is lost, and times each restart."
        })
final class KillSoak implements Callable<Integer> {
    private static final Duration MAX_START = Duration.ofSeconds(5);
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
        starts.sort(null);
        long slowestStart = starts.get(starts.size() - 1);
        printLine(
                "%d kills: %d acknowledged, %d lost; verification not clean %d times; start p50 %.2f s, max %.2f s; %s",
                kills,
                acknowledged.size(),
                lost,
                unclean,
                starts.get(starts.size() / 2) / 1e9,
                slowestStart / 1e9,
                report);
        return ExitStatus.of(lost == 0 && unclean == 0 && slowestStart <= MAX_START.toNanos());
    }

    /** Starts the node, waits until it is up, lets it run for the given time, and kills it. */
    private static ProcessRun runAndKill(LocalCluster cluster, int round, int uptimeMillis)
            throws InterruptedException {
        Set<Hash> receipts = ConcurrentHashMap.newKeySet();
        long startTime = System.nanoTime();
        AtomicLong startNanos = new AtomicLong(Long.MAX_VALUE);
        Consumer<String> reader = line -> {
            if (line.equals("UP")) {
                startNanos.compareAndSet(Long.MAX_VALUE, System.nanoTime() - startTime);
            } else if (line.length() == 2 * Hash.SIZE) { // the kill may have truncated the last line
                receipts.add(Hash.fromHex(line));
            }
        };
        ChildJvm node = cluster.spawn(
                0, SoakLedger.process(KilledNode.class, "256m").arguments(round).onLine(reader));
        while (startNanos.get() == Long.MAX_VALUE && node.isAlive()) {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
        }
        TimeUnit.MILLISECONDS.sleep(uptimeMillis);
        cluster.kill(0);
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
