package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Metrics;
import org.tallystick.api.Metrics.ValidatorStatus;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.SimWorkload;

/** What a node says of its ledger while validators are frozen, have failed, never came, or compute something else. */
@Timeout(120)
class HealthTest {
    private static final long SECOND = 1_000_000_000L;

    private SimCluster cluster;
    private SimWorkload workload;

    private void make(SimNodes nodes, int observers) {
        SimCluster.Shape shape = new SimCluster.Shape(4, observers, 0, List.of(), Parameters.DEFAULT, "bft");
        cluster = new SimCluster(shape, SimCrypto.MOCK, nodes, 7);
        workload = new SimWorkload(cluster, 2, 2, SECOND / 20, 8);
    }

    private void open(int observers) {
        make(SimRuns.nodes(), observers);
        cluster.startAll();
        awaitHealth(running(), 10 * SECOND, everyone());
    }

    private int[] everyone() {
        return IntStream.range(0, cluster.machines().size()).toArray();
    }

    private static Predicate<Health> running(String... missing) {
        return health ->
                health.isRunning() && named(health, Cause.VALIDATORS_OFFLINE).equals(List.of(missing));
    }

    private static List<String> named(Health health, Cause cause) {
        return health.findings(cause).stream()
                .flatMap(
                        finding -> Stream.of(finding.details().get("validators").split(", ")))
                .toList();
    }

    private Health health(int machine) {
        return cluster.machine(machine).ledger().health();
    }

    private void awaitHealth(Predicate<Health> expected, long nanos, int... machines) {
        boolean held = cluster.runUntil(
                () -> IntStream.of(machines).allMatch(machine -> expected.test(health(machine))), nanos);
        assertThat(held)
                .as("%s", IntStream.of(machines).mapToObj(this::health).toList())
                .isTrue();
    }

    private static Predicate<Health> without(int present, String... missing) {
        Map<String, String> details =
                Map.of("present", "" + present, "needed", "3", "validators", String.join(", ", missing));
        return health -> health.isBlockedBy(Cause.NO_QUORUM)
                && health.findings().get(0).details().equals(details);
    }

    private List<ValidatorStatus> validators(int machine) {
        return cluster.machine(machine).ledger().operations().metrics().validators();
    }

    private void awaitCauses(String validator, List<Cause> causes, int... machines) {
        awaitHealth(
                health -> health.findings().stream()
                        .filter(finding -> finding.peer().equals(Optional.of(validator)))
                        .map(Health.Finding::cause)
                        .toList()
                        .equals(causes),
                8 * SECOND,
                machines);
    }

    @Test
    void aHealthyNetworkHasALeaderAllLinksAndNoFindings() {
        open(1);
        cluster.run(SECOND);

        for (int machine : everyone()) {
            assertThat(health(machine).findings()).isEmpty();
            assertThat(validators(machine)).filteredOn(ValidatorStatus::leads).hasSize(1);
            assertThat(validators(machine)).hasSize(4).allSatisfy(validator -> {
                assertThat(validator.online()).isTrue();
                assertThat(validator.lag()).contains(0L);
                assertThat(validator.connectedTo().orElseThrow()).hasSize(3).doesNotContain(validator.name());
            });
        }
    }

    @Test
    void aWrongClockIsNamedOnAllNodesWithoutABlock() {
        open(1);

        cluster.machine(3).clock().setOffset(600_000);
        awaitCauses("v3", List.of(Cause.CLOCK_SKEW), 0, 1, 2, 4);
        awaitHealth(health -> health.has(Cause.CLOCK_SKEW), 8 * SECOND, 3);
        assertThat(health(3).findings()).map(Health.Finding::details).containsExactly(Map.of("secondsAhead", "600"));

        cluster.machine(3).clock().setOffset(0);
        awaitHealth(health -> health.findings().isEmpty(), 8 * SECOND, everyone());
        assertThat(cluster.machine(0).ledger().head().height()).isZero();
    }

    @Test
    void aLinkThatLosesOneDirectionIsNamed() {
        open(0);

        cluster.network().link(0, 3).setBlocked(true);

        awaitCauses("v3", List.of(Cause.ONE_WAY), 0);
        assertThat(validators(1).get(3).connectedTo()).contains(List.of("v1", "v2"));
    }

    @Test
    void aStoppedValidatorIsToBeStartedAlsoWhileTheOthersStillReportItsVotes() {
        open(0);
        cluster.crash(3);
        for (int peer = 1; peer < 3; peer++) {
            cluster.network().link(peer, 0).addDelay(60 * SECOND, 1);
        }

        cluster.runUntil(() -> validators(0).get(3).connection() == Metrics.Connection.NONE, 30 * SECOND);

        assertThat(validators(0).get(3).online())
                .as("by the others' last reports")
                .isTrue();
        assertThat(health(0).findings())
                .singleElement()
                .extracting(Health.Finding::remedy)
                .asString()
                .startsWith("The operator of v3 starts the node");
    }

    @Test
    void frozenValidatorsAreNamedWithinThreeSecondsThoughTheirLinksAreOpen() {
        open(1);
        cluster.machine(2).pause(20 * SECOND);
        awaitHealth(running("v2"), 3 * SECOND, 0, 1, 3, 4);
        cluster.machine(3).pause(30 * SECOND);
        awaitHealth(without(2, "v2", "v3"), 3 * SECOND, 0, 1, 4);
        awaitCauses("v2", List.of(Cause.UNRESPONSIVE), 0, 1, 4);
        cluster.run(10 * SECOND);
        assertThat(cluster.machine(0).ledger().operations().peers())
                .as("the links")
                .hasSize(4);
        awaitHealth(Health::isRunning, 10 * SECOND, 0, 1, 4);
        awaitHealth(running(), 20 * SECOND, everyone());
    }

    @Test
    void failedValidatorsAreNamedWhileTheirProcessesLive() {
        open(1);
        workload.start();
        cluster.machine(1).disk().setFailing(true);
        cluster.machine(2).disk().setFailing(true);
        awaitHealth(health -> !health.isLive() && health.isBlockedBy(Cause.DISK_FULL), 5 * SECOND, 1, 2);
        awaitHealth(without(2, "v1", "v2"), 3 * SECOND, 0, 3, 4);
        awaitCauses("v1", List.of(Cause.DISK_FULL), 0, 3, 4);
        assertThat(health(0).describe()).contains("The operator of v1 frees disk space");
        assertThat(cluster.machine(0).ledger().operations().peers())
                .as("the links")
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Tag("slow")
    void noNodeIsStalledOnceItHasTheFirstBlock(long seed) {
        SimCluster.Shape shape = new SimCluster.Shape(4, 1, 0, List.of(), Parameters.DEFAULT, "bft");
        cluster = new SimCluster(shape, SimCrypto.MOCK, SimRuns.nodes(), seed);
        cluster.startAll();
        new SimWorkload(cluster, 1, 1, SECOND / 10, 8).start();
        IntPredicate hasBlock =
                machine -> cluster.machine(machine).ledger().head().height() > 0;
        Supplier<List<Health>> stalled = () -> IntStream.of(everyone())
                .filter(hasBlock)
                .mapToObj(this::health)
                .filter(health -> health.state() == Health.State.STALLED)
                .toList();

        cluster.runUntil(() -> !stalled.get().isEmpty(), 3 * SECOND / 2);

        assertThat(stalled.get()).isEmpty();
        assertThat(IntStream.of(everyone()).allMatch(hasBlock)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void noFounderIsToldToRestartItself(long seed) {
        SimCluster.Shape shape = new SimCluster.Shape(4, 0, 0, List.of(), Parameters.DEFAULT, "bft");
        cluster = new SimCluster(shape, SimCrypto.MOCK, SimRuns.nodes(), seed);
        cluster.startAll();
        IntPredicate namesItself =
                machine -> named(health(machine), Cause.NO_QUORUM).contains("v" + machine);

        cluster.runUntil(() -> IntStream.of(everyone()).anyMatch(namesItself), 3 * SECOND / 2);

        assertThat(IntStream.of(everyone()).filter(namesItself).mapToObj(this::health))
                .isEmpty();
        awaitHealth(running(), 3 * SECOND, everyone());
    }

    @Test
    void foundersThatCannotReachEachOtherAreNamedAfterAWhile() {
        startWithLinksToTheFirstOnly(0);
        awaitHealth(without(1, "v1", "v2", "v3"), 8 * SECOND, 0);
    }

    @Test
    void anObserverThatKeepsRestartingHidesNoMissingQuorumOfFounders() {
        startWithLinksToTheFirstOnly(1);
        for (int restart = 0; restart < 4; restart++) {
            cluster.crash(4);
            cluster.start(4);
            cluster.run(2 * SECOND);
        }
        assertThat(health(0)).matches(without(1, "v1", "v2", "v3"));
    }

    /** The first validator relays nothing; otherwise the others would start through it. */
    private void startWithLinksToTheFirstOnly(int observers) {
        make(SimRuns.nodes(), observers);
        cluster.network().disableRelay(0);
        for (int a = 1; a < 4 + observers; a++) {
            for (int b = 1; b < 4 + observers; b++) {
                cluster.network().link(a, b).setBlocked(true);
            }
        }
        cluster.startAll();
    }

    @Test
    @Tag("slow")
    void aQuorumThatLeavesRightAfterABlockIsMissedImmediately() {
        open(0);
        workload.start();
        cluster.run(SECOND);
        cluster.crash(2);
        cluster.crash(3);
        cluster.runUntil(() -> cluster.machine(0).ledger().operations().peers().size() == 1, 30 * SECOND);
        awaitHealth(without(2, "v2", "v3"), SECOND / 10, 0);
    }

    @Test
    void aValidatorThatNeverCameIsNamedAtNetworkCreation() {
        make(SimRuns.nodes(), 0);
        cluster.start(0);
        cluster.start(1);
        awaitHealth(without(0, "v2", "v3"), 3 * SECOND, 0, 1);
    }

    @Test
    void anObserverWithoutPeersSaysSoAlsoWhenThereIsOneValidator() {
        SimCluster.Shape shape = new SimCluster.Shape(1, 1, 0, List.of(), Parameters.DEFAULT, "bft");
        cluster = new SimCluster(shape, SimCrypto.MOCK, SimRuns.nodes(), 7);
        cluster.start(1);
        awaitHealth(health -> health.isBlockedBy(Health.Cause.NO_PEERS), 3 * SECOND, 1);
    }

    @Test
    void anObserverThatReachesOnlyAnotherObserverIsInStep() {
        make(SimRuns.nodes(), 2);
        for (int validator = 0; validator < 4; validator++) {
            cluster.network().link(validator, 5).setBlocked(true);
        }
        cluster.startAll();
        awaitHealth(running(), 10 * SECOND, everyone());
        cluster.machine(2).pause(20 * SECOND);
        awaitHealth(running("v2"), 4 * SECOND, 4, 5);
    }

    @Test
    void aStallByDifferentResultsIsCalledDiverged() {
        make(new LedgerNodes(new BftSimEngine(), machine -> machine < 2 ? new TokenContract() : new OtherToken()), 0);
        cluster.startAll();
        awaitHealth(running(), 10 * SECOND, everyone());
        cluster.crash(3); // the word of validator 2 alone quarantines nothing
        new SimWorkload(cluster, 1, 1, SECOND / 10, 8).start();
        awaitHealth(health -> health.describe().contains("Validator v2 disputes"), 10 * SECOND, 0, 1);
        cluster.network().link(0, 1).addDelay(2 * SECOND, 1); // or an empty block would become final
        cluster.network().link(1, 0).addDelay(2 * SECOND, 1);
        cluster.network().link(2, 0).addDelay(2 * SECOND, 1);
        cluster.network().link(2, 1).addDelay(2 * SECOND, 1);
        awaitHealth(
                health -> health.isBlockedBy(Cause.CONSENSUS_DELAYED)
                        && health.findings().stream()
                                .anyMatch(finding -> finding.cause() == Cause.DIVERGED
                                        && finding.text().contains("diverged: for block 1")
                                        && finding.text().contains("contract token")),
                20 * SECOND,
                0,
                1);
    }

    @Test
    void callsThatWaitWithoutANewBlockShow() {
        open(0);
        for (int a = 0; a < 4; a++) {
            for (int b = 0; b < 4; b++) {
                cluster.network().link(a, b).addDelay(SECOND, 1);
            }
        }
        workload.start();
        awaitHealth(health -> health.isBlockedBy(Health.Cause.CONSENSUS_DELAYED), 10 * SECOND, 0);
    }

    /** Computes something else for the same version. */
    private static final class OtherToken implements Contract<Call<?>> {
        private final TokenContract usual = new TokenContract();

        @Override
        public Optional<RecordContract> asRecords() {
            return usual.asRecords();
        }

        @Override
        public ContractId id() {
            return usual.id();
        }

        @Override
        public int version() {
            return usual.version();
        }

        @Override
        public Call<?> decode(Bytes call) throws ContractRevert {
            return usual.decode(call);
        }

        @Override
        public Bytes execute(Call<?> call, CallContext context) throws ContractRevert {
            context.put(Bytes.utf8("other"), Bytes.utf8("value"));
            return usual.execute(call, context);
        }
    }
}
