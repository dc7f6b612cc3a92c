package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.say;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.api.LedgerStores;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.LedgerStore;
import picocli.CommandLine;

/** Kills a node under load again and again, and checks after each time what it had acknowledged and all that it keeps. */
@CommandLine.Command(
        name = "kills",
        sortOptions = false,
        description = {
            "Kills a node under load with SIGKILL, again and again.",
            "Checks that no acknowledged call is lost, and times each restart."
        })
final class Kills implements Callable<Integer> {
    private static final long SLOWEST_NANOS = 5_000_000_000L;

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
            description = "Seed that chooses the moments. Default: ${DEFAULT-VALUE}.")
    private long seed;

    private final Set<Hash> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<Long> starts = new ArrayList<>();
    private long lost;
    private int unclean;
    private int slow;

    @Override
    public Integer call() throws InterruptedException {
        try (LocalCluster cluster = SoakLedger.found(directory, 1, 0)) {
            return killRepeatedly(cluster);
        }
    }

    private int killRepeatedly(LocalCluster cluster) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(seed);
        StoreReport report = null;
        for (int i = 0; i < kills; i++) {
            Set<Hash> now = ConcurrentHashMap.newKeySet();
            long begin = System.nanoTime();
            AtomicLong up = new AtomicLong();
            ChildJvm node = cluster.spawn(
                    0, SoakLedger.process(KilledNode.class, "256m").arguments(i).onLine(line -> {
                        if (line.equals("UP")) {
                            up.compareAndSet(0, System.nanoTime());
                        } else if (line.length() == 64) { // else it was cut short
                            now.add(Hash.fromHex(line));
                        }
                    }));
            while (up.get() == 0 && node.isAlive()) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            TimeUnit.MILLISECONDS.sleep(50 + random.nextInt(1_500));
            cluster.kill(0);
            long start = up.get() == 0 ? Long.MAX_VALUE : up.get() - begin;
            starts.add(start);
            slow += start > SLOWEST_NANOS ? 1 : 0;
            acknowledged.addAll(now);
            report = check(cluster, i == kills - 1 ? acknowledged : now);
            say(
                    "kill %d: up after %.2f s, %d acknowledged, block %d, %s",
                    i + 1, start / 1e9, now.size(), report.height(), report.clean() ? "clean" : report.toString());
        }
        starts.sort(null);
        say(
                "%d kills: %d acknowledged, %d lost; verification not clean %d times; start p50 %.2f s, max %.2f s; %s",
                kills,
                acknowledged.size(),
                lost,
                unclean,
                starts.get(starts.size() / 2) / 1e9,
                starts.get(starts.size() - 1) / 1e9,
                report);
        return lost == 0 && unclean == 0 && slow == 0 ? 0 : 1;
    }

    private StoreReport check(LocalCluster cluster, Set<Hash> expected) {
        StoreReport report = LedgerStores.verify(cluster.storage(0), cluster.genesis(), true);
        unclean += report.clean() ? 0 : 1;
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
