package org.tallystick.examples.upgrade;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.node.cluster.LocalCluster;

/** Changes a contract, adds another and raises the protocol under load, and checks that the clients have lost nothing by it. */
public final class UpgradeUnderLoad {
    private static final int VALIDATORS = 4;
    private static final int POOLS = 25;
    private static final int LATE_NODE = 3;
    private static final long MAX_PAUSE_MS = 2_000;

    private final LocalCluster cluster;
    private final PrintStream out;
    private final NodeId observer;
    private final AtomicInteger turn = new AtomicInteger();
    private final long begun = System.nanoTime();

    private UpgradeUnderLoad(LocalCluster cluster, PrintStream out) {
        this.cluster = cluster;
        this.out = out;
        this.observer = cluster.identity(VALIDATORS).nodeId();
    }

    /** Runs it in a temporary directory. Exits with 0 only if every check holds. */
    public static void main(String[] words) throws Exception {
        Path directory = Files.createTempDirectory("tallystick-upgrade-");
        boolean good;
        try (LocalCluster cluster = found(directory)) {
            good = new UpgradeUnderLoad(cluster, new PrintStream(System.out, true, StandardCharsets.UTF_8)).run();
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        }
        System.exit(good ? 0 : 1);
    }

    /** Four validators with their governors, and an observer that starts last. */
    private static LocalCluster found(Path directory) {
        Parameters parameters = Parameters.DEFAULT.toBuilder()
                .viewTimeout(Duration.ofMillis(500), Duration.ofSeconds(10))
                .build();
        return LocalCluster.in(directory)
                .network("upgrade")
                .validators(VALIDATORS)
                .observers(1)
                .builtInContracts(TokenContract.ID)
                .contract(new Visits())
                .genesis(genesis -> genesis.parameters(parameters))
                .found();
    }

    /** The validators in turn, without those that are stopped or catching up. */
    private Ledger nextValidator() {
        List<Ledger> started = cluster.nodes().stream()
                .filter(node -> !node.nodeId().equals(observer))
                .toList();
        List<Ledger> running =
                started.stream().filter(node -> node.health().isRunning()).toList();
        List<Ledger> candidates = running.isEmpty() ? started : running;
        return candidates.get(turn.incrementAndGet() % candidates.size());
    }

    private boolean haveTheSameHead() {
        return cluster.nodes().stream().map(Ledger::head).distinct().count() == 1;
    }

    private boolean run() throws Exception {
        IntStream.range(0, VALIDATORS).forEach(number -> cluster.start(number));
        await(
                "Four validators are connected.",
                () -> IntStream.range(0, VALIDATORS)
                        .allMatch(number -> cluster.node(number).health() instanceof Health.Running running
                                && running.warningsOf(Health.ValidatorsOffline.class)
                                        .isEmpty()));
        PrivateKey payer = cluster.accountKey("payer");
        AccountId payee = AccountCodec.idOf(cluster.accountKey("payee").publicKey());
        Hash euro = call(new TokenContract.Issue("EUR", AccountCodec.idOf(payer.publicKey()), Amount.of(1_000_000)));
        try (SteadyLoad transfers = new SteadyLoad(
                        this::nextValidator,
                        payer,
                        200,
                        number -> new TokenContract.Transfer(euro, payee, Amount.of(1)));
                SteadyLoad visits = new SteadyLoad(
                        this::nextValidator,
                        cluster.accountKey("visitor"),
                        50,
                        number -> new Visits.Visit(number % POOLS))) {
            await("Four nodes take 200 transfers and 50 visits a second.", () -> transfers.succeeded() > 2_000);
            changeTheContract();
            addAContractAndRaiseTheProtocol();
            startWithEverything(VALIDATORS, "A fifth node has executed every block, through all versions.");
            transfers.stop();
            visits.stop();
            await(
                    "Every call has its outcome, and five state roots are equal.",
                    () -> transfers.isSettled() && visits.isSettled() && haveTheSameHead());

            Ledger fifth = cluster.node(VALIDATORS);
            long paid =
                    fifth.query(new TokenContract.BalanceOf(euro, payee)).join().units();
            long visited = LongStream.range(0, POOLS)
                    .map(pool -> fifth.query(new VisitsV2.VisitorsOf(pool)).join())
                    .sum();
            long miscounted = Math.abs(paid - transfers.succeeded()) + Math.abs(visited - visits.succeeded());
            List<String> failures = Stream.concat(transfers.failures().stream(), visits.failures().stream())
                    .toList();
            failures.stream().distinct().limit(5).forEach(this::say);
            long pause = Math.max(transfers.longestPauseMillis(), visits.longestPauseMillis());
            boolean good = miscounted == 0 && failures.isEmpty() && pause < MAX_PAUSE_MS;
            out.printf(
                    Locale.ROOT,
                    "%s: %d transfers, %d visits, %d lost or doubled, %d failed, longest pause %d ms%n",
                    good ? "OK" : "FAILED",
                    paid,
                    visited,
                    miscounted,
                    failures.size(),
                    pause);
            return good;
        }
    }

    private void changeTheContract() throws InterruptedException {
        for (int number = 0; number < LATE_NODE; number++) {
            startWithEverything(number, "Node " + number + " is back, and carries the new code.");
        }
        Ledger late = cluster.node(LATE_NODE);
        long height = late.head().height() + 300;
        cluster.decide(cluster.node(0)
                .governance()
                .upload(cluster.node(0).account(cluster.governorKey(0)), LedgerGovernance.codeOf(new VisitsV2()))
                .join()
                .from(height));
        await(
                "The governors have released version 2 of visits. Node 3 warns:",
                () -> !lacks(late).isEmpty());
        lacks(late).forEach(missing -> say(missing.suggestion()));
        await(
                "Node 3 has stopped before block " + height + ".",
                () -> late.health() instanceof Health.Failed failed
                        && failed.failure() instanceof Health.Failure.VersionMissing
                        && late.head().height() < height);
        say("It still answers: pool 0 has had "
                + late.query(new Visits.VisitorsOf(0)).join() + " visitors.");
        awaitVersion("visits", 2);
        call(new VisitsV2.GroupVisit(POOLS, Amount.of(30)));
        int steps = 1;
        while (call(new VisitsV2.Convert())) {
            steps++;
        }
        say("A group was counted, and the old records were converted in " + steps + " steps.");
        startWithEverything(LATE_NODE, "Node 3 was restarted with the version, and has caught up.");
    }

    private void addAContractAndRaiseTheProtocol() throws InterruptedException {
        cluster.release(new Guestbook());
        awaitVersion("guestbook", 1);
        call(new Guestbook.Write("Added while it ran"));
        cluster.decide(Release.protocol(2, 0));
        await(
                "Protocol 2 is in force.",
                () -> cluster.node(0).config().parameters().protocol() == 2);
    }

    private static List<Health.MissingVersion> lacks(Ledger node) {
        return node.health().warningsOf(Health.MissingVersion.class);
    }

    private void startWithEverything(int number, String then) throws InterruptedException {
        // Without snapshots, so that a new node executes every version.
        Ledger node = cluster.start(
                number,
                builder -> builder.contract(new VisitsV2())
                        .contract(new Guestbook())
                        .snapshotSyncAbove(Long.MAX_VALUE));
        long height = cluster.node((number + 1) % VALIDATORS).head().height() + 50;
        await(then, () -> node.health().isRunning() && node.head().height() > height);
    }

    private void awaitVersion(String name, int version) throws InterruptedException {
        await(
                "Version " + version + " of " + name + " is in force.",
                () -> cluster.node(0)
                                .query(new RegistryContract.AllVersions())
                                .join()
                                .versionOf(name)
                        == version);
    }

    private <R> R call(Call<R> call) {
        return cluster.node(0)
                .account(cluster.accountKey("operator"))
                .call(call)
                .join()
                .resultOrThrow();
    }

    private void await(String then, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (seconds() > 240) {
                throw new IllegalStateException("This did not happen: " + then + " The nodes: " + cluster);
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        say(then);
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun);
    }

    private void say(String text) {
        out.printf(Locale.ROOT, "%3d s  %s%n", seconds(), text.length() > 72 ? text.replace(". ", ".\n       ") : text);
    }
}
