package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.TokenCalls;
import picocli.CommandLine;

/**
 * Measures initial sync. A new node process syncs a large state from a snapshot while four in-process validators run at half
 * their capacity. Alternatively, it downloads all blocks of an idle ledger.
 */
@CommandLine.Command(
        name = "join",
        sortOptions = false,
        description = {
            "Measures how a new node joins a running ledger.",
            "The node fetches a snapshot while its peers are under load, or it fetches all blocks."
        })
final class JoinSoak implements Callable<Integer> {
    private static final int VALIDATORS = 4;
    private static final int ACCOUNTS_OF_LOAD = 32; // so that no account runs out of lanes
    private static final double MIN_RATIO = 0.9;
    private static final int MAX_SECONDS = 60;
    private static final long MAX_MEBIBYTES = 400;

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "An empty directory for the nodes.")
    private Path directory;

    @CommandLine.Option(
            names = "--accounts",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Accounts in the snapshot. Default: ${DEFAULT-VALUE}.")
    private int accounts;

    @CommandLine.Option(
            names = "--blocks-of",
            paramLabel = "N",
            description = "Instead, make a chain of N calls, and let the node fetch all its blocks without load.")
    private int calls;

    @CommandLine.Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "192m",
            description = "Heap of the joining node. Default: ${DEFAULT-VALUE}.")
    private String heap;

    private final AtomicLong done = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();
    private final List<AccountClient> clients = new ArrayList<>();
    private volatile boolean shouldStop;
    private int issued;

    @Override
    public Integer call() throws Exception {
        try (LocalCluster cluster = SoakLedger.openOrCreate(directory, VALIDATORS, 1)) {
            for (int i = 0; i < VALIDATORS; i++) {
                Path store = cluster.storage(i).directory();
                cluster.start(i, node -> SoakLedger.configure(node, store));
            }
            cluster.awaitRunning();
            if (calls == 0) {
                fill(cluster);
            }
            for (int i = 0; i < ACCOUNTS_OF_LOAD; i++) {
                clients.add(cluster.node(i % VALIDATORS).account(cluster.accountKey("client " + i)));
            }
            if (calls > 0) {
                return fetchAll(cluster);
            }
            double capacity = capacity();
            double rate = capacity / 2;
            double before = openLoop(rate, 15, () -> false);
            printLine("capacity %.0f/s; open loop of %.0f/s alone: %.0f/s final", capacity, rate, before);
            return join(cluster, rate);
        }
    }

    /** Builds a long chain and syncs it from genesis. */
    private int fetchAll(LocalCluster cluster) throws Exception {
        long until = Long.MAX_VALUE;
        for (int i = 0; i < 400; i++) {
            callUntil(clients.get(i % clients.size()), until);
        }
        while (done.get() < calls) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        shouldStop = true;
        TimeUnit.SECONDS.sleep(5);
        long height = cluster.node(0).head().height();
        printLine("%d calls in %d blocks", done.get(), height);
        AtomicLong joined = new AtomicLong();
        long startTime = System.nanoTime();
        try (ChildJvm child = joining(cluster, true, line -> {
            if (line.startsWith("HEIGHT ") && Long.parseLong(line.substring(7)) >= height) {
                joined.compareAndSet(0, System.nanoTime());
            }
        })) {
            while (joined.get() == 0 && child.isAlive()) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            double seconds = (joined.get() - startTime) / 1e9;
            long max = peakResidentMebibytes(child);
            printLine(
                    "fetched %d blocks with %d calls in %.1f s, %.0f calls/s; resident at most %d MiB",
                    height, done.get(), seconds, done.get() / seconds, max);
            return joined.get() != 0 && max < MAX_MEBIBYTES ? 0 : 1;
        }
    }

    /** Starts the observer, whose index follows those of the validators. */
    private ChildJvm joining(LocalCluster cluster, boolean byBlocks, Consumer<String> lines) {
        return cluster.spawn(
                VALIDATORS,
                SoakLedger.process(JoiningNode.class, heap).arguments(byBlocks).onLine(lines));
    }

    private static long peakResidentMebibytes(ChildJvm child) {
        return ProcessUsage.kibibytes(child.process().pid(), "VmHWM") >> 10;
    }

    private int join(LocalCluster cluster, double rate) throws Exception {
        AtomicReference<String> state = new AtomicReference<>("started");
        AtomicLong joined = new AtomicLong();
        long startTime = System.nanoTime();
        long min = cluster.node(0).head().height();
        try (ChildJvm child = joining(cluster, false, line -> {
            if (line.startsWith("HEIGHT ")
                    && Long.parseLong(line.substring(7)) >= min
                    && joined.compareAndSet(0, System.nanoTime())) {
                state.set(line);
            } else if (!line.startsWith("HEIGHT ")) {
                printLine("%.1f s: %s", (System.nanoTime() - startTime) / 1e9, line);
            }
        })) {
            double during = openLoop(rate, 4 * MAX_SECONDS, () -> joined.get() != 0);
            if (joined.get() == 0) {
                printLine("the node has not joined within %d s", 4 * MAX_SECONDS);
                return 1;
            }
            double seconds = (joined.get() - startTime) / 1e9;
            long max = peakResidentMebibytes(child);
            printLine(
                    "joined a state of %d accounts in %.1f s at %s; load %.0f/s of %.0f/s, %.2f; %d rejected; resident at"
                            + " most %d MiB",
                    accounts, seconds, state.get(), during, rate, during / rate, rejected.get(), max);
            boolean good = seconds < MAX_SECONDS && during >= MIN_RATIO * rate && max < MAX_MEBIBYTES;
            return good ? 0 : 1;
        }
    }

    private void fill(LocalCluster cluster) {
        Ledger node = cluster.node(0);
        AccountClient filler = node.account(cluster.accountKey("filler"));
        long startTime = System.nanoTime();
        for (int from = 0; from < accounts; from += FillContract.MAX_SIZE) {
            filler.callForOutcome(
                            FillContract.ID,
                            FillContract.accounts(from, Math.min(FillContract.MAX_SIZE, accounts - from)))
                    .join()
                    .resultOrThrow();
        }
        // more blocks than a node would fetch one by one
        for (int i = 0; i < 1_100; i++) {
            call(filler).join();
        }
        printLine(
                "%d accounts created in %.1f s, block %d",
                accounts, (System.nanoTime() - startTime) / 1e9, node.head().height());
    }

    private CompletableFuture<SubmitResult> call(AccountClient client) {
        return client.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + issued++, client.id(), 1));
    }

    /** Measures peak throughput with a closed loop. */
    private double capacity() throws InterruptedException {
        long until = System.nanoTime() + 20_000_000_000L;
        for (int i = 0; i < 400; i++) {
            callUntil(clients.get(i % clients.size()), until);
        }
        TimeUnit.SECONDS.sleep(8);
        long from = done.get();
        TimeUnit.SECONDS.sleep(10);
        double rate = (done.get() - from) / 10.0;
        TimeUnit.SECONDS.sleep(4);
        return rate;
    }

    private synchronized void callUntil(AccountClient client, long until) {
        if (!shouldStop && System.nanoTime() < until) {
            call(client).whenComplete((result, fault) -> {
                recordResult(result);
                callUntil(client, until);
            });
        }
    }

    private void recordResult(SubmitResult result) {
        if (result instanceof SubmitResult.Final) {
            done.incrementAndGet();
        } else {
            rejected.incrementAndGet();
        }
    }

    /** Sends calls at a fixed rate; returns final calls per second. */
    private double openLoop(double rate, int maxSeconds, java.util.function.BooleanSupplier shouldStop)
            throws InterruptedException {
        long startTime = System.nanoTime();
        long from = done.get();
        long sent = 0;
        double seconds = 0;
        while (seconds < maxSeconds && !shouldStop.getAsBoolean()) {
            for (; sent < rate * seconds; sent++) {
                synchronized (this) {
                    call(clients.get((int) (sent % clients.size())))
                            .whenComplete((result, fault) -> recordResult(result));
                }
            }
            TimeUnit.MILLISECONDS.sleep(2);
            seconds = (System.nanoTime() - startTime) / 1e9;
        }
        return (done.get() - from) / seconds;
    }
}
