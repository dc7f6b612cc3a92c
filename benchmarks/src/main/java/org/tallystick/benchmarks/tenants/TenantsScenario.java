package org.tallystick.benchmarks.tenants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.benchmarks.Output;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The steps of {@link TenantsCommand}. The first ledgers are busy, the next is hostile, and the others are idle. */
final class TenantsScenario {
    /** Reads all ledgers but the first, which is the outsider's. */
    static final PrivateKey READER = Books.key("reader");

    private static final int CLIENTS_OF_EACH_HOST = 2;
    private static final int KILLED = Books.HOSTS - 1;
    private static final int MOVED_FROM = 0;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /**
     * The size of a run.
     *
     * @param phase the time for which one rate is measured
     * @param floodsUntil the time since the start of the run by which the phases end, but for the first six
     * @param idle the time without calls before memory and threads are read
     */
    record Plan(int ledgers, int busy, Duration phase, Duration floodsUntil, Duration idle) {}

    private final Fleet fleet;
    private final Plan plan;
    private final Path root;
    private final List<Hash> chains = new ArrayList<>();
    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final long began = System.nanoTime();
    private long[] confirmedBeforeTheKill;

    TenantsScenario(Fleet fleet, Plan plan, Path root) {
        this.fleet = fleet;
        this.plan = plan;
        this.root = root;
    }

    Map<String, Object> run() throws IOException, InterruptedException {
        figures.put("ledgers", plan.ledgers());
        figures.put("busy", plan.busy());
        fleet.create();
        measureIdleLedgers();
        measureNeighbours();
        killAndRestart();
        step("searching for leaks");
        List<String> leaks = LeakSearch.run(fleet, chains);
        leaks.forEach(leak -> Output.say("  LEAK: %s", leak));
        figures.put("leaks", leaks.size());
        step("checking the books");
        long lost = lostTransfers();
        figures.put("lost", lost + moveATenant());
        figures.put("run_s", Math.round(NeighbourTrial.secondsSince(began)));
        return figures;
    }

    /** Only founds the ledgers, and measures what the hostile one does to the busy ones. */
    Map<String, Object> runNeighbours() throws InterruptedException {
        figures.put("ledgers", plan.ledgers());
        figures.put("busy", plan.busy());
        fleet.create();
        step("founding");
        found(0, plan.ledgers(), fleet.template("template"), READER);
        measureNeighbours();
        return figures;
    }

    private void step(String doing) {
        Output.say("%4.0f s  %s", NeighbourTrial.secondsSince(began), doing);
    }

    /** What the worst host needs for each ledger beyond its first. No garbage collection is forced. */
    private void measureIdleLedgers() throws InterruptedException {
        step("founding one ledger");
        found(0, 1, fleet.template("with-outsider", LeakSearch.OUTSIDER), LeakSearch.OUTSIDER);
        pause(plan.idle());
        long[] memoryOfOne = statusOfHosts("VmRSS");
        long[] threadsOfOne = statusOfHosts("Threads");

        step("founding " + (plan.ledgers() - 1) + " more, and making two calls on each");
        found(1, plan.ledgers(), fleet.template("template"), READER);
        step("idle");
        pause(plan.idle());
        long[] memory = statusOfHosts("VmRSS");
        long[] threads = statusOfHosts("Threads");
        Duration processorBefore = ProcessUsage.cpu(fleet.process(0));
        pause(plan.phase());
        Duration processor = ProcessUsage.cpu(fleet.process(0)).minus(processorBefore);

        int added = plan.ledgers() - 1;
        figures.put("idle_mb_per_ledger", round(largestGrowth(memoryOfOne, memory) * 1024 / 1e6 / added));
        figures.put("idle_threads_per_ledger", round(largestGrowth(threadsOfOne, threads) / added));
        figures.put("idle_host_mb", Math.round(memory[0] * 1024 / 1e6));
        figures.put("idle_host_threads", threads[0]);
        figures.put(
                "idle_host_cpu_percent",
                round(100.0 * processor.toNanos() / plan.phase().toNanos()));
        Output.say("  %s", figures);
    }

    private void found(int from, int to, Path template, PrivateKey reader) {
        List<String> chainIds = fleet.askAll("found", from, to, template, Books.idOf(reader));
        if (Set.copyOf(chainIds).size() != 1) {
            throw new IllegalStateException("the hosts have derived different ledgers from one template");
        }
        Stream.of(chainIds.get(0).split(" ")).map(Hash::fromHex).forEach(chains::add);
        fleet.askAll("ready", from, to);
        fleet.ask(0, "issue", from, to);
        fleet.ask(0, "pay", from, to);
    }

    private long[] statusOfHosts(String field) {
        return IntStream.range(0, Books.HOSTS)
                .mapToLong(host -> ProcessUsage.kibibytes(fleet.process(host).pid(), field))
                .toArray();
    }

    private static double largestGrowth(long[] before, long[] after) {
        return IntStream.range(0, Books.HOSTS)
                .mapToLong(host -> after[host] - before[host])
                .reduce(0, Math::max);
    }

    private void measureNeighbours() throws InterruptedException {
        int hostile = plan.busy();
        NeighbourTrial trial = new NeighbourTrial(fleet, plan.busy(), chains.get(hostile), plan.phase());
        fleet.askAll("issue", 0, hostile + 1);

        step("one tenant fills its quota"); // before the load, beside which it gets too small a share for that
        fleet.askAll("quota", hostile, NeighbourTrial.QUOTA_MB);
        fleet.askAll("flood", hostile);
        await("the quota is reached", () -> isStoppedByQuota(hostile));
        fleet.askAll("calm", hostile);

        step("warming up");
        fleet.askAll("load", 0, plan.busy(), CLIENTS_OF_EACH_HOST);
        trial.warmUp();

        step("it floods in turns");
        List<NeighbourRates> samples = new ArrayList<>();
        double roundSeconds;
        do {
            long roundBegan = System.nanoTime();
            samples.addAll(trial.round());
            roundSeconds = NeighbourTrial.secondsSince(roundBegan);
        } while (NeighbourTrial.secondsSince(began) + roundSeconds
                < plan.floodsUntil().toSeconds());
        fleet.askAll("quota", hostile, 0);
        fleet.askAll("resume", hostile);

        double flooded = NeighbourRates.ratio(samples, NeighbourRates::flooded);
        double full = NeighbourRates.ratio(samples, NeighbourRates::full);
        ToDoubleFunction<NeighbourRates> worse = flooded < full ? NeighbourRates::flooded : NeighbourRates::full;
        figures.put("transfers_per_s", Math.round(NeighbourRates.mean(samples, NeighbourRates::calm)));
        figures.put("phases_of_each_kind", samples.size());
        figures.put("flood_ratio", round(flooded));
        figures.put("full_quota_ratio", round(full));
        figures.put("neighbour_ratio", round(NeighbourRates.ratio(samples, worse)));
        figures.put("neighbour_ratio_error", round(NeighbourRates.standardError(samples, worse)));
    }

    /** With two of four validators suspended a ledger stands still. */
    private boolean isStoppedByQuota(int ledger) {
        return fleet.askAll("health", ledger).stream()
                        .filter(health -> health.contains("disk quota"))
                        .count()
                > 1;
    }

    /** The host is killed under load, and misses a phase of it. The load pauses while it starts, as they share processors. */
    private void killAndRestart() throws InterruptedException {
        step("killing a host");
        confirmedBeforeTheKill = fleet.numbers(KILLED, "confirmed", 0, plan.ledgers());
        fleet.kill(KILLED);
        pause(plan.phase());
        stopLoad();

        step("restarting it");
        long restarted = System.nanoTime();
        fleet.start(KILLED);
        fleet.ask(KILLED, "ready", 0, plan.ledgers());
        await("the host has caught up", () -> agree(plan.busy()));
        figures.put("restart_s", round(NeighbourTrial.secondsSince(restarted)));
        await("all hosts have the same blocks", () -> agree(plan.ledgers()));
    }

    private void stopLoad() throws InterruptedException {
        await(
                "the clients have their answers",
                () -> fleet.askAll("unload").stream().allMatch("0"::equals));
    }

    private boolean agree(int ledgers) {
        return Set.copyOf(fleet.askAll("heads", 0, ledgers)).size() == 1;
    }

    /** Transfers that a client was told are final, and that the restarted host lacks. The other hosts have the same blocks. */
    private long lostTransfers() {
        long lost = 0;
        long confirmedInAll = 0;
        for (int payer = 0; payer < Books.HOSTS; payer++) {
            long[] confirmed =
                    payer == KILLED ? confirmedBeforeTheKill : fleet.numbers(payer, "confirmed", 0, plan.ledgers());
            long[] kept = fleet.numbers(KILLED, "paid", 0, plan.ledgers(), payer);
            for (int ledger = 0; ledger < plan.ledgers(); ledger++) {
                lost += Math.max(0, confirmed[ledger] - kept[ledger]);
                confirmedInAll += confirmed[ledger];
            }
        }
        figures.put("confirmed", confirmedInAll);
        return lost;
    }

    /**
     * Moves a ledger to a second host of one organisation, in this process, while another organisation pays on it. A third one's
     * host is then killed, so that the next call needs the moved validator's vote. Returns the transfers that were lost.
     */
    private long moveATenant() throws IOException, InterruptedException {
        step("moving a tenant");
        int moved = 1;
        int payer = 1;
        try (NodeSettings settings =
                HostProgram.settings(root.resolve("second-host"), "127.33.0.9:0", "127.33.0.9:0")) {
            Files.createDirectories(settings.path(Setting.DIRECTORY));
            for (Setting file : List.of(Setting.KEYS, Setting.ACCOUNT, Setting.PASSPHRASE_FILE)) {
                Path original = fleet.directory(MOVED_FROM).resolve(settings.text(file));
                Files.copy(original, settings.path(file), StandardCopyOption.COPY_ATTRIBUTES);
            }
            try (NodeHost second = NodeHost.builder(settings).open()) {
                fleet.ask(payer, "load", moved, moved + 1, CLIENTS_OF_EACH_HOST);
                long moveBegan = System.nanoTime();
                fleet.ask(MOVED_FROM, "move", moved, second.moveAddress().orElseThrow());
                await(
                        "the tenant is open",
                        () -> second.ledger(Books.ledgerName(moved)).isPresent());
                Ledger ledger = second.ledger(Books.ledgerName(moved)).orElseThrow();
                await("the tenant is ready", ledger.ready()::isDone);
                figures.put("move_s", round(NeighbourTrial.secondsSince(moveBegan)));
                stopLoad();

                fleet.kill(KILLED);
                fleet.ask(payer, "issue", moved, moved + 1);
                String head = fleet.ask(payer, "heads", moved, moved + 1);
                await(
                        "the tenant has caught up",
                        () -> ledger.chain().block(Hash.fromHex(head)).join().isPresent());
                long confirmed = fleet.numbers(payer, "confirmed", moved, moved + 1)[0];
                return Math.max(
                        0,
                        confirmed
                                - Long.parseLong(
                                        ledger.query(Books.paidBy(payer)).join().toString()));
            }
        }
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("after " + PATIENCE.toSeconds() + " s it is not yet so that " + what);
            }
            pause(Duration.ofMillis(100));
        }
    }

    private static void pause(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    private static double round(double value) {
        return Math.round(value * 100) / 100.0;
    }
}
