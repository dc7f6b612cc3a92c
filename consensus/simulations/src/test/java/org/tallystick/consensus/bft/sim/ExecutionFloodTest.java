package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RawContract;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimGovernors;

/** A client that waits for each receipt calls the same method as a flood of the organisation v0. All times are simulated. */
@Tag("slow")
@LongRun
class ExecutionFloodTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long LATENCY = Long.getLong("flood.latency", SECOND / 200); // one way, in nanoseconds
    private static final long NANOS_PER_UNIT = 50;
    private static final int CLIENT = 100;
    private static final int BYSTANDER = 101;
    private static final int FIRST_FLOODER = 2_000;
    private static final int FLOOD_LANES = 400;
    private static final int ADMISSIONS_PER_PROPOSAL = 16;
    private static final Bytes CHEAP = Bytes.utf8("Work\0");
    private static final Bytes EXHAUSTING = Bytes.utf8("Work\0exhaust");
    private static final Bytes LOOPING = Bytes.utf8("Work\0loop");
    private static final Bytes ENDLESS = Bytes.utf8("Work\0endless");

    private SimCluster cluster;
    private SimCaller caller;
    private String clientOrganisation = "v1";
    private Optional<String> bystanderOrganisation = Optional.empty();
    private long pauseMillis;
    private long floodCallNanos;
    private long units;
    private long clientSequence;
    private long longestWait;
    private int floodFinals;

    private static Signer account(int number) {
        return SimCrypto.MOCK.account(number);
    }

    private static AccountId id(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private void open(int flooders) {
        LedgerNodes nodes = new LedgerNodes(
                new BftSimEngine(),
                machine -> new RawContract(TokenContract.ID, (call, context) -> work(machine, call, context)));
        cluster = new SimCluster(
                new SimCluster.Shape(4, 0, 0, List.of(), Parameters.DEFAULT, "bft"), SimCrypto.MOCK, nodes, 5, 1);
        cluster.setFaultyContract(TokenContract.ID);
        caller = new SimCaller(cluster);
        for (int from = 0; from < 4; from++) {
            for (int to = 0; to < 4; to++) {
                cluster.network().link(from, to).setLatency(LATENCY, LATENCY / 10);
            }
        }
        cluster.network().linksChanged(false);
        cluster.startAll();
        cluster.run(SECOND);
        admit(clientOrganisation, CLIENT, CLIENT + 1);
        bystanderOrganisation.ifPresent(organisation -> admit(organisation, BYSTANDER, BYSTANDER + 1));
        for (int first = 0; first < flooders; first += ADMISSIONS_PER_PROPOSAL) {
            admit("v0", FIRST_FLOODER + first, FIRST_FLOODER + Math.min(flooders, first + ADMISSIONS_PER_PROPOSAL));
        }
    }

    private Bytes work(int machine, Bytes call, CallContext context) {
        if (call.equals(ENDLESS)) {
            cluster.machine(machine).runtime().compute(100 * SECOND);
        } else if (call.equals(LOOPING)) {
            cluster.machine(machine).runtime().compute(floodCallNanos);
            ExecutionLimiter.current().step(Integer.MAX_VALUE);
        } else if (call.equals(EXHAUSTING)) {
            cluster.machine(machine).runtime().compute(floodCallNanos);
            Bytes value = Bytes.wrap(new byte[10_000]);
            IntStream.range(0, 1_000_000).forEach(write -> context.put(Bytes.utf8("key"), value));
        }
        return Bytes.EMPTY;
    }

    private void admit(String organisation, int from, int to) {
        Proposal proposal = Proposal.of(
                0,
                caller.now().plusSeconds(3_600),
                IntStream.range(from, to)
                        .mapToObj(number -> new MembersContract.AdmitAccount(organisation, id(account(number))))
                        .map(SimContracts::encode)
                        .toList());
        Signer proposer = SimGovernors.signer(SimCrypto.MOCK, 0);
        Hash id = caller.callForOutcomes(proposer, new GovernanceContract.Propose(proposal))
                .get(0)
                .transactionId();
        for (int governor = 1; governor <= 2; governor++) {
            caller.callForOutcomes(
                    SimGovernors.signer(SimCrypto.MOCK, governor), new GovernanceContract.Approve(id(proposer), id));
        }
    }

    private void submit(int machine, int account, int lane, long sequence, Bytes call, Consumer<SubmitResult> then) {
        Transaction body = Transaction.builder(cluster.machine(machine).ledger().chainId(), id(account(account)))
                .laneAndSequence(lane, sequence)
                .validUntil(Instant.ofEpochMilli(SimClock.EPOCH_MS + 1_800_000))
                .call(TokenContract.ID, call)
                .resourceLimit(units)
                .build();
        cluster.machine(machine).asApplication(ledger -> {
            var unused = ledger.submitForOutcome(TransactionCodec.sign(body, List.of(account(account))))
                    .thenAccept(then);
        });
    }

    /** Keeps one call pending in a lane. */
    private void flood(int account, int lane, long sequence, Bytes call) {
        submit(0, account, lane, sequence, call, result -> {
            boolean isFinal = result instanceof SubmitResult.Final;
            floodFinals += isFinal ? 1 : 0;
            long next = isFinal ? sequence + 1 : sequence;
            int nextLane = result instanceof SubmitResult.Indeterminate
                            && result.refusal().isEmpty()
                    ? lane + FLOOD_LANES
                    : lane;
            cluster.scheduler().after(isFinal ? 1 : SECOND / 10, () -> flood(account, nextLane, next, call));
        });
    }

    /** Keeps a third account active. */
    private void trickle(int lane) {
        submit(2, BYSTANDER, lane, 0, Bytes.utf8("Other\0"), result -> {});
        cluster.scheduler().after(SECOND * 3 / 10, () -> trickle(lane + 1));
    }

    private void startFlood(int flooders, Bytes call) {
        IntStream.range(0, FLOOD_LANES).forEach(lane -> flood(FIRST_FLOODER + lane % flooders, lane, 0, call));
    }

    /** Returns the client's calls per second. Each must become final. */
    private double clientRate(int seconds) {
        long start = cluster.scheduler().now();
        long first = clientSequence;
        while (cluster.scheduler().now() < start + seconds * SECOND) {
            long submittedAt = cluster.scheduler().now();
            List<SubmitResult> results = new ArrayList<>();
            submit(1, CLIENT, 0, clientSequence++, CHEAP, results::add);
            assertThat(cluster.scheduler().runUntil(() -> !results.isEmpty(), 90 * SECOND))
                    .isTrue();
            assertThat(results.get(0).receiptOrThrow().succeeded()).isTrue();
            longestWait = Math.max(longestWait, cluster.scheduler().now() - submittedAt);
            if (pauseMillis > 0) {
                cluster.run(pauseMillis * 1_000_000);
            }
        }
        assertThat(cluster.checks().violations()).isEmpty();
        return (double) (clientSequence - first) * SECOND / (cluster.scheduler().now() - start);
    }

    /** Returns the fraction of its rate that the client keeps. */
    private double shareBeside(int flooders, long floodUnits, Bytes call, int seconds) {
        units = floodUnits;
        open(flooders);
        bystanderOrganisation.ifPresent(organisation -> trickle(0));
        double alone = clientRate(1);
        startFlood(flooders, call);
        double flooded = clientRate(seconds);
        System.out.printf(
                "%d accounts, %s, %d s: %.0f of %.0f calls/s, longest wait %d ms; the flood made %d calls%n",
                flooders,
                call.equals(ENDLESS) ? "timeouts" : floodCallNanos / 1_000 + " µs a call",
                seconds,
                flooded,
                alone,
                longestWait / 1_000_000,
                floodFinals);
        return flooded / alone;
    }

    @ParameterizedTest
    @CsvSource({"1,1000", "400,1000", "1,49999", "400,49999", "1,1000000", "400,1000000"})
    void theClientKeepsAFifthOfItsRate(int flooders, long floodUnits) {
        int seconds = RunLength.of(3, 60);
        floodCallNanos = floodUnits * NANOS_PER_UNIT;

        assertThat(shareBeside(flooders, floodUnits, EXHAUSTING, seconds)).isGreaterThan(0.2);
        assertThat(floodFinals * floodCallNanos)
                .as("the flood's execution time")
                .isGreaterThan(seconds * SECOND / 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 400})
    void besideCallsThatTimeOutAllOfTheClientsCallsBecomeFinal(int flooders) {
        assertThat(shareBeside(flooders, 1_000_000, ENDLESS, RunLength.of(20, 60)))
                .isGreaterThan(0.2);
    }

    /** The bystander keeps the client's own organisation to its share, unless it belongs to it. */
    @ParameterizedTest
    @CsvSource({"v0,400", "v1,50", "v1,150", "v1,400"})
    void theClientKeepsATenthBesideAColleague(String bystander, long millis) {
        clientOrganisation = "v0";
        bystanderOrganisation = Optional.of(bystander);
        floodCallNanos = millis * 1_000_000;

        assertThat(shareBeside(1, 1_000_000, EXHAUSTING, RunLength.of(10, 60))).isGreaterThan(0.1);
    }

    /** Steps can be quick, since a method is charged for all of its instructions on entry. Then they cause little debt. */
    @Test
    void aBurstPassesAColleagueWhoseCallsExhaustTheirSteps() {
        clientOrganisation = "v0";
        floodCallNanos = 1_000_000;
        units = 1_000_000;
        open(1);
        startFlood(1, LOOPING);
        cluster.run(SECOND / 10);

        List<SubmitResult> results = new ArrayList<>();
        IntStream.range(0, 100).forEach(sequence -> submit(1, CLIENT, 0, sequence, CHEAP, results::add));
        cluster.run(SECOND / 10);

        assertThat(results)
                .hasSize(100)
                .allMatch(result -> result.receiptOrThrow().succeeded());
    }

    @ParameterizedTest
    @CsvSource({"v0,1,1000", "v0,400,1000", "v1,1,0"})
    void theClientKeepsATenthBesideColleaguesWhoseCallsTimeOut(String bystander, int flooders, long pause) {
        clientOrganisation = "v0";
        bystanderOrganisation = Optional.of(bystander);
        pauseMillis = pause;

        assertThat(shareBeside(flooders, 1_000_000, ENDLESS, RunLength.of(40, 60)))
                .isGreaterThan(0.1);
    }
}
