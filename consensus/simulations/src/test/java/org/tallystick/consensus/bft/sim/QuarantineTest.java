package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.testkit.RawContract;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimGovernors;
import org.tallystick.testkit.sim.SimProbe;

/** Four validators and an observer keep finalizing calls, whatever a contract without a checker does. */
@Tag("slow")
class QuarantineTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long TEN_TIMEOUTS = 10 * SECOND;
    private static final int OBSERVER = 4;

    private SimCluster cluster;
    private int validators = 4;
    private int accounts = 10_000;

    private record Submission(Hash id, CompletableFuture<SubmitResult> result) {}

    private void open(String engine) {
        open(engine.equals("poa") ? new PoaSimEngine() : new BftSimEngine());
    }

    private void open(SimEngine engine) {
        open(engine, 1, List.of());
    }

    private void open(SimEngine engine, int observers, List<String> byzantine) {
        open(engine, observers, byzantine, new LedgerNodes(engine));
    }

    private void open(SimEngine engine, int observers, List<String> byzantine, LedgerNodes nodes) {
        Parameters parameters = Parameters.DEFAULT.toBuilder()
                .engineSettings(engine.settingsUnderFaults())
                .build();
        SimCluster.Shape shape = new SimCluster.Shape(validators, observers, 0, byzantine, parameters, engine.name());
        cluster = SimCluster.withUncheckedContract(shape, SimCrypto.MOCK, nodes, 5, 0);
        cluster.startAll();
        cluster.run(3 * SECOND);
        assertFinal(List.of(submit("a")), 3 * TEN_TIMEOUTS);
    }

    private Signer newAccount() {
        return cluster.crypto().account(accounts++);
    }

    private Submission submit(String call) {
        return submit(OBSERVER, newAccount(), 0, unchecked(call));
    }

    private static EncodedCall unchecked(String call) {
        return new EncodedCall(UncheckedContract.ID.name(), Bytes.utf8(call));
    }

    private Instant later() {
        return Instant.ofEpochMilli(SimClock.EPOCH_MS + 1_800_000);
    }

    private Submission submit(int machine, Signer sender, long sequence, EncodedCall call) {
        Transaction body = Transaction.builder(ledger(machine).chainId(), AccountCodec.idOf(sender.publicKey()))
                .laneAndSequence(0, sequence)
                .validUntil(later())
                .call(new ContractId(call.contract()), call.call())
                .build();
        List<CompletableFuture<SubmitResult>> result = new ArrayList<>();
        cluster.machine(machine)
                .asApplication(
                        ledger -> result.add(ledger.submitForOutcome(TransactionCodec.sign(body, List.of(sender)))));
        return new Submission(TransactionCodec.id(body), result.get(0));
    }

    private Ledger ledger(int machine) {
        return cluster.machine(machine).ledger();
    }

    private void await(BooleanSupplier condition, long nanos) {
        assertThat(cluster.scheduler().runUntil(condition, nanos))
                .as(() -> cluster.running().stream()
                        .map(machine -> machine.ledger().health().describe())
                        .toList()
                        .toString())
                .isTrue();
        assertThat(cluster.checks().violations()).isEmpty();
    }

    private void assertFinal(List<Submission> calls, long nanos) {
        await(
                CompletableFuture.allOf(calls.stream().map(Submission::result).toArray(CompletableFuture<?>[]::new))
                        ::isDone,
                nanos);
        calls.forEach(call ->
                assertThat(call.result().join().receiptOrThrow().succeeded()).isTrue());
    }

    private void assertQuarantined(Submission call) {
        await(
                () -> call.result().isDone()
                        && cluster.running().stream().allMatch(machine -> hasQuarantined(machine.number(), call)),
                TEN_TIMEOUTS);
        assertThat(call.result().join())
                .isInstanceOfSatisfying(
                        SubmitResult.Indeterminate.class,
                        result -> assertThat(result.reason()).contains("contract unchecked", "quarantined"));
    }

    /** Health already names a call while it is only disputed. */
    private boolean hasQuarantined(int machine, Submission call) {
        return names(machine, call)
                && !ledger(machine).health().describe().contains("disputes transaction " + call.id());
    }

    private boolean names(int machine, Submission call) {
        String health = ledger(machine).health().describe();
        return health.contains(call.id().toString()) && health.contains("contract unchecked");
    }

    private double quarantined(int machine) {
        return ledger(machine).operations().metrics().series().stream()
                .filter(series -> series.family().equals("tallystick_quarantined_transactions_total"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"abcd", "aabb", "abab", "1234", "aaEE", "EEaa", "aEEE", "S", "aaSS", "SSaa", "DDDaa"})
    void otherCallsBecomeFinalAndEveryNodeNamesTheOffender(String call) {
        open(new BftSimEngine());
        Submission offender = submit(call);
        assertFinal(List.of(submit("a"), submit("1")), TEN_TIMEOUTS);
        assertQuarantined(offender);
        IntStream.rangeClosed(0, OBSERVER)
                .forEach(machine -> assertThat(quarantined(machine)).isEqualTo(1));
        assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
    }

    @ParameterizedTest
    @CsvSource({
        "poa,abcd",
        "poa,aabb",
        "poa,abba",
        "poa,abab",
        "poa,EaaE",
        "poa,aEEa",
        "poa,S",
        "pow,abcd",
        "pow,aabb",
        "pow,S"
    })
    void theOtherEnginesContinueToo(String engine, String call) {
        open(engine.equals("poa") ? new PoaSimEngine() : new PowSimEngine());
        for (int round = 0; round < 2; round++) {
            Submission offender = submit(call);
            assertFinal(List.of(submit("a")), engine.equals("poa") ? TEN_TIMEOUTS : 3 * TEN_TIMEOUTS);
            assertQuarantined(offender);
            IntStream.rangeClosed(0, OBSERVER).forEach(cluster::crash); // journals may still hold the abandoned blocks
            cluster.startAll();
            cluster.run(3 * SECOND);
        }
    }

    @Test
    void aCallThatStallsInDecodingIsRejected() {
        open(new BftSimEngine());
        Submission call = submit("D");
        await(call.result()::isDone, TEN_TIMEOUTS);
        assertThat(call.result().join().refusal().orElseThrow().message()).contains("took too long");
    }

    @Test
    void aFloodOfCallsThatStallInDecodingDoesNotBlockAdmission() {
        open(new BftSimEngine());
        IntStream.range(0, 100).forEach(i -> submit("D"));
        cluster.run(SECOND);
        Bytes issue = TokenCalls.issue("COIN", new AccountId(Hash.ZERO), 1);
        EncodedCall honest = new EncodedCall(TokenContract.ID.name(), issue);
        assertFinal(List.of(submit(OBSERVER, newAccount(), 0, honest)), TEN_TIMEOUTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bft", "poa"})
    void anOutvotedValidatorNamesTheCallAndRejoinsAHaltedLedgerFromACheckpoint(String engine) {
        open(engine);
        List<Submission> calls =
                Stream.of("a", "a", "a", "aaab", "a").map(this::submit).toList();
        assertFinal(calls, TEN_TIMEOUTS);
        await(() -> ledger(3).health().state() == Health.State.FAILED, TEN_TIMEOUTS);
        assertThat(calls).filteredOn(call -> names(3, call)).containsExactly(calls.get(3));
        assertThat(ledger(3).health().describe()).contains("same store and a new checkpoint");
        cluster.crash(3);

        submit("aabb"); // cannot become final, so it fails no second validator
        assertStaysLive();

        cluster.crash(2);
        cluster.checks().joinsFromSnapshot(3);
        cluster.machine(3).setCheckpoint(Optional.of(ledger(0).governance().checkpoint()));
        cluster.start(3);
        assertFinal(List.of(submit("a")), 3 * TEN_TIMEOUTS);
    }

    /** Submits calls after idle periods of many lengths, in which timeouts could grow. */
    private void assertStaysLive() {
        for (int pause : new int[] {0, 1, 3, 7, 20, 33, 41}) {
            cluster.run(pause * SECOND);
            assertFinal(List.of(submit("a"), submit("1")), TEN_TIMEOUTS);
        }
    }

    @ParameterizedTest
    @CsvSource({"bft,aabb", "bft,2112", "bft,aEaE", "bft,aaSS", "poa,aabb", "poa,2112", "poa,aEaE"})
    void aSplitWithOneValidatorDownIsNamedAndDelaysNoCallForLong(String engine, String call) {
        open(engine);
        cluster.crash(3);
        Submission offender = submit(call);
        await(() -> IntStream.range(0, 3).allMatch(machine -> names(machine, offender)), TEN_TIMEOUTS);
        assertStaysLive();
        cluster.start(3);
        cluster.run(TEN_TIMEOUTS);
        assertQuarantined(offender);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bft", "poa"})
    void aStreamOfSplitsWithOneValidatorDownDelaysNoCallForLong(String engine) {
        open(engine);
        cluster.crash(3);
        for (int i = 0; i < 240; i++) {
            cluster.scheduler().after(i * SECOND / 2, () -> submit("aab"));
        }
        assertStaysLive();
    }

    /** Validator 0 never votes. It reports nothing, or accuses the first call of each block. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSplitWithOneByzantineValidatorDelaysNoCallForLong(boolean accuses) {
        open(new BftSimEngine(), 1, List.of("silent"));
        cluster.setProbe(new SimProbe() {
            @Override
            public void event(int machine, long now, EngineEvent event) {
                if (accuses && event instanceof EngineEvent.Built built) {
                    built.block()
                            .ifPresent(block -> lie(new CanonicalWriter(64)
                                    .u8(24)
                                    .hash(block.hash())
                                    .u8(1)
                                    .u32(1)
                                    .i64(0)));
                }
            }
        });
        IntStream.range(1, 4).forEach(cluster::crash);
        cluster.startAll(); // with the probe
        cluster.run(3 * SECOND);
        cluster.machine(0).pause(100 * TEN_TIMEOUTS);
        Submission first = submit("a");
        Submission offender = submit("aaab");
        assertFinal(List.of(first), TEN_TIMEOUTS);
        assertStaysLive();
        assertThat(IntStream.range(1, 4)).allMatch(machine -> names(machine, offender));
    }

    /** Validator 0 completes a certificate with a vote that it never sends, so there are two faults. */
    @Test
    void aValidatorThatAByzantineVoteOutvotesRejoinsFromACheckpoint() {
        open(new BftSimEngine(), 1, List.of("silent"));
        Submission offender = submit("aaab");
        await(() -> ledger(3).health().state() == Health.State.FAILED && names(3, offender), TEN_TIMEOUTS);
        cluster.crash(3);
        assertFinal(List.of(offender), TEN_TIMEOUTS);
        cluster.checks().joinsFromSnapshot(3);
        cluster.machine(3)
                .setCheckpoint(Optional.of(ledger(OBSERVER).governance().checkpoint()));
        cluster.start(3);
        assertFinal(List.of(submit("a")), 3 * TEN_TIMEOUTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15, 30, 1_020, 5_000})
    void anAuthorityThatIsRolledBackAroundARejectedBlockSealsNoHeightTwice(int millis) {
        open("poa");
        cluster.crash(3); // only one authority may seal each height
        assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
        for (int machine = 0; machine < 3; machine++) {
            cluster.run(3 * SECOND);
            SimCluster.StoreCopy copy = cluster.copyStore(machine);
            submit("abc");
            cluster.run(millis * 1_000_000L);
            cluster.replaceStore(copy);
            cluster.start(machine);
            assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
        }
        assertThat(cluster.checks().evidenceCount()).isZero();
    }

    @Test
    void anObserverBehindAnObserverWithOneValidatorGetsAResult() {
        open(new BftSimEngine(), 2, List.of());
        for (int validator = 0; validator < 4; validator++) {
            for (int observer : validator == 0 ? List.of(OBSERVER) : List.of(OBSERVER, OBSERVER + 1)) {
                cluster.network().link(validator, observer).setBlocked(true);
                cluster.network().link(observer, validator).setBlocked(true);
            }
        }
        cluster.network().linksChanged(true);
        cluster.run(3 * SECOND);
        Submission offender = submit("aabb");
        await(offender.result()::isDone, TEN_TIMEOUTS);
        assertThat(offender.result().join())
                .isInstanceOf(SubmitResult.Indeterminate.class)
                .asString()
                .contains("contract unchecked", "quarantined");
    }

    /** Opens a ledger whose token contract only computes, for as many nanoseconds as given by machine and block time. */
    private void openWithCost(ToLongBiFunction<Integer, Instant> cost) {
        SimEngine engine = new BftSimEngine();
        open(
                engine,
                1,
                List.of(),
                new LedgerNodes(
                        engine,
                        machine -> new RawContract(TokenContract.ID, (call, context) -> {
                            cluster.machine(machine).runtime().compute(cost.applyAsLong(machine, context.timestamp()));
                            return Bytes.EMPTY;
                        })));
    }

    private Submission submitCostly() {
        return submit(OBSERVER, newAccount(), 0, new EncodedCall(TokenContract.ID.name(), Bytes.EMPTY));
    }

    @ParameterizedTest
    @CsvSource({"300,1", "300,20", "600,1", "600,20", "950,1", "950,20", "1500,1", "1500,20", "2800,1", "2800,20"})
    void slowCallsDelayNeitherGovernanceNorOtherContractsForLong(long millis, int count) {
        openWithCost((machine, time) -> millis * 1_000_000);
        if (millis > 1_000) {
            cluster.setFaultyContract(TokenContract.ID);
        }
        List<Submission> slow = Stream.generate(this::submitCostly).limit(count).toList();
        for (int governor = 0; governor < 3; governor++) {
            cluster.run(SECOND / 2);
            Proposal proposal = Proposal.of(0, later(), List.of(unchecked("a")));
            assertFinal(
                    List.of(submit("a"), asGovernor(governor, new GovernanceContract.Propose(proposal))), TEN_TIMEOUTS);
        }
        if (millis < 1_000) {
            assertFinal(slow, count * TEN_TIMEOUTS);
        } else {
            await(() -> slow.stream().allMatch(call -> call.result().isDone()), count * TEN_TIMEOUTS);
            assertThat(ledger(OBSERVER).health().describe()).contains("contract token");
        }
    }

    /** Slow calls arrive directly and in batches, from new accounts; optionally, a second contract is flooded too. */
    @ParameterizedTest
    @CsvSource({"100,false", "5000,false", "600,true", "5000,true"})
    void aFloodOfSlowCallsDoesNotStarveOtherMethodsOfTheContract(long millis, boolean floodsTwo) {
        SimEngine engine = new BftSimEngine();
        EncodedCall slow = new EncodedCall(TokenContract.ID.name(), Bytes.utf8("Slow\0"));
        open(
                engine,
                1,
                List.of(),
                new LedgerNodes(
                        engine,
                        machine -> new RawContract(TokenContract.ID, (call, context) -> {
                            cluster.machine(machine)
                                    .runtime()
                                    .compute(call.equals(slow.call()) ? millis * 1_000_000 : 0);
                            return Bytes.EMPTY;
                        })));
        cluster.setFaultyContract(TokenContract.ID, UncheckedContract.ID);
        BatchContract.Part part = new BatchContract.Part(slow.contract(), slow.call());
        for (int i = 0; i < 100; i++) {
            submit(OBSERVER, newAccount(), 0, slow);
            if (floodsTwo) {
                submit("S");
            }
            submit(OBSERVER, newAccount(), 0, SimContracts.encode(new BatchContract.Batch(List.of(part))));
        }
        cluster.run(TEN_TIMEOUTS);
        for (int i = 0; i < 4; i++) {
            EncodedCall quick = new EncodedCall(slow.contract(), Bytes.utf8("Quick\0"));
            // The observer has accepted the flood, so it may shed load.
            assertFinal(List.of(submit(0, newAccount(), 0, quick)), (floodsTwo ? 2 : 1) * TEN_TIMEOUTS);
        }
    }

    private static void exhaustResources(CallContext context) {
        Bytes value = Bytes.wrap(new byte[10_000]);
        IntStream.range(0, 1_000_000).forEach(write -> context.put(Bytes.utf8("key"), value));
    }

    /** Counts the calls that a client completes in five seconds, if it waits for each receipt. */
    private int sequentialCalls(EncodedCall call) {
        Signer client = newAccount();
        long end = cluster.scheduler().now() + 5 * SECOND;
        int calls = 0;
        while (cluster.scheduler().now() < end) {
            assertFinal(List.of(submit(0, client, calls++, call)), TEN_TIMEOUTS);
        }
        return calls;
    }

    @ParameterizedTest
    @CsvSource({"bft,1", "bft,4", "poa,1"})
    void aFloodOfExpensiveCallsLeavesASequentialClientItsShare(String name, int flooders) {
        SimEngine engine = name.equals("poa") ? new PoaSimEngine() : new BftSimEngine();
        EncodedCall cheap = new EncodedCall(TokenContract.ID.name(), Bytes.utf8("cheap"));
        EncodedCall expensive = new EncodedCall(cheap.contract(), Bytes.utf8("expensive"));
        open(
                engine,
                1,
                List.of(),
                new LedgerNodes(
                        engine,
                        machine -> new RawContract(TokenContract.ID, (call, context) -> {
                            if (call.equals(expensive.call())) {
                                cluster.machine(machine).runtime().compute(SECOND / 20);
                                exhaustResources(context);
                            }
                            return Bytes.EMPTY;
                        })));
        cluster.setFaultyContract(TokenContract.ID);
        int alone = sequentialCalls(cheap);
        List<Submission> flood = new ArrayList<>();
        for (int account = 0; account < flooders; account++) {
            Signer flooder = newAccount();
            IntStream.range(0, 200 / flooders).forEach(sequence -> flood.add(submit(1, flooder, sequence, expensive)));
        }

        int flooded = sequentialCalls(cheap);

        assertThat(flooded).isGreaterThan(alone / 4);
        assertThat(flood).filteredOn(call -> call.result().isDone()).hasSizeBetween(15, 199);
        await(() -> flood.stream().allMatch(call -> call.result().isDone()), 3 * TEN_TIMEOUTS);
    }

    @Test
    void aTimeoutQuarantinesNoOtherSlowCallOfTheContract() {
        long[] cost = {100 * SECOND};
        openWithCost((machine, time) -> cost[0]);
        cluster.setFaultyContract(TokenContract.ID);
        await(submitCostly().result()::isDone, TEN_TIMEOUTS);
        cost[0] = 3 * SECOND / 10;
        for (int i = 0; i < 8; i++) {
            assertFinal(List.of(submitCostly()), TEN_TIMEOUTS);
        }
        assertThat(IntStream.rangeClosed(0, OBSERVER)).allMatch(machine -> quarantined(machine) == 1);
    }

    @Test
    void callsThatAreOnlyTooSlowTogetherBecomeFinalByBisection() {
        Map<Instant, Integer> leaders = new HashMap<>();
        openWithCost(
                (machine, time) -> machine.equals(leaders.computeIfAbsent(time, first -> machine)) ? 0 : SECOND / 2);
        assertFinal(Stream.generate(this::submitCostly).limit(60).toList(), 30 * TEN_TIMEOUTS);
        assertThat(quarantined(0)).isZero();
    }

    /** Opens a ledger whose token contract writes another value on the machines that the predicate selects. */
    private void openWithDisagreement(BiPredicate<Integer, CallContext> differs) {
        SimEngine engine = new BftSimEngine();
        IntFunction<Contract<?>> tokens = machine -> new RawContract(TokenContract.ID, (call, context) -> {
            context.put(context.transactionId().toBytes(), Bytes.utf8(differs.test(machine, context) ? "b" : "a"));
            return Bytes.EMPTY;
        });
        open(engine, 1, List.of(), new LedgerNodes(engine, tokens));
        cluster.setFaultyContract(TokenContract.ID);
    }

    /** Only a proposer sees a suspect, and among so many validators it has forgotten its block by its next turn. */
    @Test
    void governanceWorksWhileBlocksFailWithoutASuspect() {
        validators = 16;
        Map<Instant, Integer> leaders = new HashMap<>();
        openWithDisagreement(
                (machine, context) -> machine.equals(leaders.computeIfAbsent(context.timestamp(), first -> machine)));
        for (int from = 0; from < validators; from++) {
            for (int to = 0; to < validators; to++) {
                cluster.network().link(from, to).setLatency(SECOND / 10, SECOND / 100);
            }
        }
        for (int i = 0; i < 400; i++) {
            cluster.scheduler().after(i * SECOND / 20, this::submitCostly);
        }
        cluster.run(SECOND);
        Proposal proposal = Proposal.of(0, later(), List.of(unchecked("a")));
        assertFinal(List.of(asGovernor(0, new GovernanceContract.Propose(proposal))), TEN_TIMEOUTS);
    }

    /** A call differs in one of twenty executions, so calls that agreed in one block disagree in the next. */
    @Test
    void callsThatRarelyDisagreeDoNotDelayOtherContractsForLong() {
        openWithDisagreement((machine, context) -> {
            long seed = context.transactionId().hashCode() + context.timestamp().toEpochMilli();
            return machine == 0 && new SplittableRandom(seed).nextInt(20) == 0;
        });
        cluster.crash(3); // each disagreement now costs a view timeout
        IntStream.range(0, 200).forEach(i -> submitCostly());
        cluster.run(SECOND);
        assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
    }

    @Test
    void aFirstCallThatIsSlowOnEveryColdNodeIsNotQuarantined() {
        Set<Integer> warm = new HashSet<>();
        openWithCost((machine, time) -> warm.add(machine) ? 5 * SECOND / 2 : SECOND / 10);
        assertFinal(List.of(submitCostly()), 2 * TEN_TIMEOUTS);
        assertThat(quarantined(0)).isZero();
    }

    @Test
    void oneOffenderAmongThousandsThatReadItsWritesIsTheOnlyLoss() {
        open(new BftSimEngine());
        List<Submission> honest = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            honest.add(submit(i % 4, newAccount(), 0, unchecked("1")));
            if (i == 700) {
                submit(0, newAccount(), 0, unchecked("1122"));
            }
        }
        assertFinal(honest, TEN_TIMEOUTS);
        assertThat(quarantined(0)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"aabb,20", "1234,20", "aEaE,20", "S,2"})
    void aStreamOfOffendersFromNewAccountsDelaysNoCallForLong(String call, int perSecond) {
        open(new BftSimEngine());
        for (int i = 0; i < 60 * perSecond; i++) {
            cluster.scheduler().after(i * SECOND / perSecond, () -> submit(0, newAccount(), 0, unchecked(call)));
        }
        cluster.run(5 * SECOND);
        for (int i = 0; i < 4; i++) {
            assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"aabb", "aaSS", "S"})
    void governanceWorksBehindManyOffenders(String call) {
        open(new BftSimEngine());
        IntStream.range(0, 200).forEach(i -> submit(call));
        cluster.run(SECOND);
        Proposal proposal = Proposal.of(0, later(), List.of(unchecked("a")));
        assertFinal(List.of(asGovernor(0, new GovernanceContract.Propose(proposal))), TEN_TIMEOUTS);
    }

    private Submission asGovernor(int governor, Call<?> call) {
        return submit(OBSERVER, SimGovernors.signer(cluster.crypto(), governor), 0, SimContracts.encode(call));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aabb", "S"})
    void theContractIsNamedInsideABatchOrAProposal(String call) {
        open(new BftSimEngine());
        BatchContract.Part part = new BatchContract.Part(UncheckedContract.ID.name(), Bytes.utf8(call));
        assertQuarantined(
                submit(OBSERVER, newAccount(), 0, SimContracts.encode(new BatchContract.Batch(List.of(part, part)))));

        Submission proposed =
                asGovernor(0, new GovernanceContract.Propose(Proposal.of(0, later(), List.of(unchecked(call)))));
        assertFinal(List.of(proposed), TEN_TIMEOUTS);
        GovernanceContract.Approve approval = new GovernanceContract.Approve(
                AccountCodec.idOf(SimGovernors.signer(cluster.crypto(), 0).publicKey()),
                Hash.of(proposed.result().join().resultOrThrow().toArray()));
        assertFinal(List.of(asGovernor(1, approval)), TEN_TIMEOUTS);
        Submission deciding = asGovernor(2, approval);
        assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
        assertQuarantined(deciding);
    }

    @Test
    void theLaneContinuesWhenTheSequenceNumberIsUsedAgain() {
        open(new BftSimEngine());
        Signer sender = newAccount();
        Submission offender = submit(0, sender, 0, unchecked("abcd"));
        Submission next = submit(0, sender, 1, unchecked("a"));
        assertQuarantined(offender);
        assertFinal(List.of(submit(0, sender, 0, unchecked("a")), next), TEN_TIMEOUTS);
    }

    @Test
    void aCertifiedBlockHasNoDeadline() {
        open(new BftSimEngine());
        assertFinal(List.of(submit("aaaS")), TEN_TIMEOUTS);
        cluster.run(TEN_TIMEOUTS);
        assertThat(ledger(3).health().isLive()).isTrue();
        assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
    }

    @Test
    void restartedNodesQuarantineTheCallAgain() {
        open(new BftSimEngine());
        Signer sender = newAccount();
        Submission offender = submit(0, sender, 0, unchecked("aabb"));
        assertQuarantined(offender);
        cluster.crash(0);
        cluster.start(0);
        await(() -> names(0, offender), TEN_TIMEOUTS);

        IntStream.rangeClosed(0, OBSERVER).forEach(cluster::crash);
        cluster.startAll();
        cluster.run(3 * SECOND);
        assertQuarantined(submit(0, sender, 0, unchecked("aabb")));
        assertFinal(List.of(submit("a")), TEN_TIMEOUTS);
    }

    @Test
    void aLyingValidatorQuarantinesNothingEvenOnAFailingNetwork() {
        open(new BftSimEngine());
        cluster.setProbe(new SimProbe() {
            @Override
            public void event(int machine, long now, EngineEvent event) {
                if (event instanceof EngineEvent.Checked checked) {
                    lie(new CanonicalWriter(64)
                            .u8(24)
                            .hash(checked.block())
                            .u8(1)
                            .u32(1)
                            .i64(0));
                }
            }
        });
        cluster.crash(0);
        cluster.start(0); // with the probe
        cluster.run(3 * SECOND);
        for (int round = 0; round < 8; round++) {
            boolean isPartitioned = round < 4;
            if (isPartitioned) {
                cluster.partition(false, new int[] {0, 1, OBSERVER}, new int[] {2, 3});
            }
            Submission honest = submit("a");
            if (isPartitioned) {
                cluster.run(2 * SECOND);
                lie(notice(honest, 0));
                cluster.run(SECOND);
                cluster.healNetwork();
            }
            assertFinal(List.of(honest), isPartitioned ? TEN_TIMEOUTS : 2 * SECOND);
        }
        assertThat(ledger(1).health().describe()).contains("Validator v0 disputes");
        assertThat(cluster.network().penalties()).isEmpty();
        IntStream.rangeClosed(0, OBSERVER)
                .forEach(machine -> assertThat(quarantined(machine)).isZero());
    }

    /** A notice in a validator's name, signed by validator 0. */
    private CanonicalWriter notice(Submission call, int validator) {
        CanonicalWriter content = new CanonicalWriter(64)
                .u8(25)
                .hash(call.id())
                .hash(Hash.ZERO)
                .text("TIMEOUT")
                .u32(1)
                .text("token");
        Bytes signature = SimCrypto.nodeKey(0)
                .sign(SigningDomain.QUARANTINE.message(ledger(0).chainId(), content.toArray()));
        return content.publicKey(cluster.nodeOf(validator).key()).bytes16(signature);
    }

    @Test
    void aForgedNoticeIsPenalized() {
        open("bft");
        Submission honest = submit("a");
        lie(notice(honest, 0));
        lie(notice(honest, 1));
        assertFinal(List.of(honest), TEN_TIMEOUTS);
        assertThat(quarantined(OBSERVER)).isZero();
        assertThat(cluster.network().penalties()).anyMatch(penalty -> penalty.contains("bad signature"));
    }

    private void lie(CanonicalWriter message) {
        for (int copy = 0; copy < 2 * OBSERVER; copy++) {
            cluster.network().sendConsensus(0, cluster.nodeOf(1 + copy % OBSERVER), message.toArray());
        }
    }
}
