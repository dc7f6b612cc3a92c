package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.tallystick.acceptance.RandomPlay.id;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.acceptance.RandomPlay.Move;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.RulesOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.examples.claims.SchoolCosts;
import org.tallystick.examples.municipality.Offers;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.examples.voucher.Voucher;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Genesis;
import org.tallystick.model.Outcome;
import org.tallystick.model.PublicKey;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.ContractTestHarness;

/**
 * Trap 13: two validators on Java 17, in this JVM, and two on Java 25 run all example contracts under random play. No block is
 * final without a vote from each version of Java, and at the end all four have the same roots, which cover the
 * resource units of every receipt.
 */
@Timeout(300)
class MixedJavaIT {
    private static final String TOWN = "municipality";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int MIN_ROUNDS = 12;
    private static final int MAX_ROUNDS = 200;

    @TempDir
    Path directory;

    @Test
    void twoNodesOnJava17AndTwoOn25HaveEqualRoots() throws IOException {
        String java25 = java25Home();
        try (LocalCluster cluster = createCluster()) {
            List<ChildJvm> others = List.of(spawn(cluster, 2, java25), spawn(cluster, 3, java25));
            cluster.start(0, node -> node.holdFor(TOWN));
            cluster.start(1, node -> node.holdFor(TOWN));
            cluster.awaitRunning(0, 1);
            long seed = Long.getLong("seed", System.nanoTime());
            System.out.println("MixedJavaIT plays with -Dseed=" + seed);
            RandomPlay play = new RandomPlay(seed, cluster);
            admit(cluster, play);

            play(cluster, play);

            long height = cluster.node(0).head().height();
            String roots = rootsAt(cluster.node(0), height);
            assertThat(rootsAt(cluster.node(1), height)).isEqualTo(roots);
            for (ChildJvm other : others) {
                assertThat(other.ask(Long.toString(height))).isEqualTo("Java 25: " + roots);
            }
        }
    }

    /** Without consensus, a difference shows as two receipts instead of a stalled ledger. */
    @Test
    void eachReceiptOfTheIdiomsIsEqualOnJava17And25() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("MixedJavaIT computes with -Dseed=" + seed);
        SplittableRandom random = new SplittableRandom(seed);
        try (ChildJvm other = ChildJvm.command(Harness.class)
                .javaHome(Path.of(java25Home()))
                .jvmOptions("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                .exitsOnEndOfInput()
                .start()) {
            Harness own = new Harness();
            for (int i = 1; i <= MAX_ROUNDS; i++) {
                String call = random.nextInt() + " " + (i == MAX_ROUNDS ? 2_000 : random.nextInt(1, 30));
                String expected = own.receiptOf(call);
                assertThat(expected.contains("OUT_OF_RESOURCES")).as(expected).isEqualTo(i == MAX_ROUNDS);
                assertThat(other.ask(call)).as(call).isEqualTo(expected);
            }
        }
    }

    private static String java25Home() {
        String home = System.getenv("JAVA_25_HOME");
        assumeTrue(home != null, "JAVA_25_HOME names no JDK 25; .ci/acceptance finds or installs one");
        assumeTrue(Runtime.version().feature() == 17, "the tests themselves must run on Java 17");
        return home;
    }

    private LocalCluster createCluster() {
        return LocalCluster.in(directory)
                .names(TOWN, "neighbour", "province", "state")
                .governors("council")
                .genesis(Genesis.Builder::closedNetwork)
                .contract(new Guestbook())
                .contract(new Voucher())
                .contract(new SchoolCosts())
                .contract(new Entitlement())
                .contract(new Offers())
                .contract(new Auction())
                .contract(new Idioms())
                .setting(Setting.KEEPER, "false") // the test sends the due calls
                .create();
    }

    private static ChildJvm spawn(LocalCluster cluster, int index, String javaHome) throws IOException {
        Path temporary = Files.createDirectories(cluster.directory(index).resolve("tmp")); // for native libraries
        return cluster.spawn(
                index,
                ChildJvm.command(Validator.class)
                        .javaHome(Path.of(javaHome))
                        .jvmOptions("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
                        .jvmOptions("--enable-native-access=ALL-UNNAMED", "-Djava.io.tmpdir=" + temporary)
                        .jvmOptions(
                                "-XX:AutoBoxCacheMax=9999", "-Duser.language=tr", "-Duser.timezone=Pacific/Kiritimati")
                        .exitsOnEndOfInput());
    }

    /** Admits the players, gives the officer the roles, and lets the two nodes in this JVM hold attachments. */
    private static void admit(LocalCluster cluster, RandomPlay play) {
        List<Call<?>> decision = new ArrayList<>();
        Stream.concat(Stream.of(play.officer, play.shop), play.people.stream())
                .forEach(player -> decision.add(new MembersContract.AdmitAccount(TOWN, id(player))));
        for (String role : List.of(Entitlement.ISSUER, "controller")) {
            decision.add(new AccessContract.Grant(
                    new AccessContract.Holder(role, id(play.officer), TOWN), AccessContract.Terms.UNLIMITED));
        }
        cluster.decide(decision.toArray(Call<?>[]::new));
        cluster.decide(play.entitlementSetUp().toArray(Call<?>[]::new));
        DataClass benefits = new DataClass(TOWN, "benefits");
        List<PublicKey> custodians = Stream.of(0, 1)
                .map(node -> cluster.identity(node).nodeKey().publicKey())
                .toList();
        Ledger town = cluster.node(0);
        town.account(play.officer)
                .callForOutcome(new SetClass(benefits, 365, 0, custodians))
                .join()
                .resultOrThrow();
        cluster.awaitHeight(town.head().height(), 1);
        await().atMost(TIMEOUT)
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> node.query(new RulesOf(benefits))
                                .join()
                                .invited()
                                .isEmpty()));
    }

    /** Plays until every kind of call has succeeded, and some have reverted. */
    private static void play(LocalCluster cluster, RandomPlay play) {
        Set<String> tried = new TreeSet<>();
        Set<String> succeeded = new TreeSet<>();
        Set<String> reasons = new TreeSet<>();
        for (int round = 0; round < MIN_ROUNDS || (round < MAX_ROUNDS && !succeeded.equals(tried)); round++) {
            List<CompletableFuture<? extends CallOutcome<?>>> results = new ArrayList<>();
            for (Move move : play.nextRound()) {
                results.add(cluster.node(0).account(move.sender()).callForOutcome(move.call()));
            }
            for (var future : results) {
                CallOutcome<?> result = future.join();
                String kind = result.call().getClass().getName();
                if (!(result.call() instanceof Offers.Describe)) { // it succeeds in the set-up, and for no single key
                    tried.add(kind);
                }
                Outcome outcome = result.receiptOrThrow().outcome();
                if (outcome instanceof Outcome.Succeeded) {
                    succeeded.add(kind);
                } else if (outcome instanceof Outcome.Reverted reverted) {
                    reasons.add(reverted.code());
                } else if (outcome instanceof Outcome.Failed failed) {
                    reasons.add(failed.cause().name());
                }
            }
        }
        assertThat(succeeded)
                .as("calls that succeeded; others reverted with " + reasons)
                .isEqualTo(tried);
        assertThat(reasons).contains("AlreadyWritten"); // there are more rounds than people
        assertThat(reasons).contains("NeedsApproval", "OUT_OF_RESOURCES");
    }

    /** Blocks until a node has executed a block; it would fail if its own results differed from the header. */
    private static String rootsAt(Ledger node, long height) {
        await().atMost(TIMEOUT).until(() -> node.head().height() >= height);
        BlockHeader header =
                node.chain().block(height).join().orElseThrow().block().header();
        return "state " + header.stateRoot() + ", receipts " + header.receiptRoot() + ", history "
                + header.historyRoot();
    }

    /** A node that loads its contracts only from the genesis. Prints its roots for each height read from its input. */
    static final class Validator {
        private Validator() {}

        public static void main(String[] arguments) throws IOException {
            LocalCluster cluster = LocalCluster.attach(Path.of(arguments[0]));
            BufferedReader heights = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            try (Ledger node = cluster.builder(Integer.parseInt(arguments[1])).open()) {
                heights.lines()
                        .map(height -> rootsAt(node, Long.parseLong(height)))
                        .forEach(roots ->
                                System.out.println("Java " + Runtime.version().feature() + ": " + roots));
            }
        }
    }

    /** Prints the receipt of {@link Idioms.Compute} for each seed and size read from its input. */
    static final class Harness {
        private final ContractTestHarness harness = new ContractTestHarness(new Idioms());

        String receiptOf(String seedAndSize) {
            String[] words = seedAndSize.split(" ", -1);
            Call<?> call = new Idioms.Compute(Integer.parseInt(words[0]), Integer.parseInt(words[1]));
            try {
                harness.call(harness.account("player"), call);
            } catch (ContractRevert | IllegalStateException e) {
                if (harness.receipt().outcome().equals(new Outcome.Failed(Outcome.Cause.EXCEPTION))) {
                    throw new AssertionError("the idioms end early", e);
                }
            }
            return harness.receipt().toString();
        }

        public static void main(String[] arguments) {
            BufferedReader calls = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            calls.lines().map(new Harness()::receiptOf).forEach(System.out::println);
        }
    }
}
