package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.address;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.member;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/** How a worker's time is divided, on a simulated clock and one processor. */
class WorkerContentionTest {
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final Duration LONG = Duration.ofMillis(100);
    private static final Duration MEASURED = Duration.ofSeconds(30);
    private static final GatewayPayer HEAVY = member("delft", 1);
    private static final GatewayPayer LIGHT = member("assen", 2);

    private final ManualRuntime runtime = new ManualRuntime();
    private LongSupplier height = () -> 0;
    private final WorkBudgets budgets =
            new WorkBudgets(100, runtime::nanoTime, CacheShares.ofDedicatedPort(), () -> height.getAsLong());
    private FairWorker worker = FairWorker.forReads("queries", runtime, budgets);
    private final Map<GatewayPayer, Long> workedNanos = new HashMap<>();

    private CompletableFuture<?> submit(GatewayPayer payer, Duration job) {
        return worker.submit(payer, () -> {
            runtime.advance(job);
            return workedNanos.merge(payer, job.toNanos(), Long::sum);
        });
    }

    /** Starts a client that sends its next job as soon as the previous one is done. */
    private void keepBusy(GatewayPayer payer, Duration job) {
        submit(payer, job).thenRun(() -> keepBusy(payer, job));
    }

    private void makeBlockEvery(Duration interval) {
        height = () -> runtime.nanoTime() / interval.toNanos();
    }

    private void run(Duration time) {
        workedNanos.clear();
        long end = runtime.nanoTime() + time.toNanos();
        while (runtime.nanoTime() < end) {
            if (!runtime.runNextTask()) {
                runtime.advance(SHORT);
            }
        }
    }

    private double shareOf(GatewayPayer payer) {
        return (double) workedNanos.getOrDefault(payer, 0L) / MEASURED.toNanos();
    }

    @Test
    void aMemberAloneGetsTheWholeWorkerAndKeepsItsBudget() {
        keepBusy(HEAVY, SHORT);
        run(MEASURED);

        assertThat(shareOf(HEAVY)).isEqualTo(1);
        assertThat(budgets.allows(HEAVY)).isTrue();
    }

    @Test
    void anAnonymousClientAloneIsStillLimited() {
        GatewayPayer anonymous = address("192.0.2.1");
        keepBusy(anonymous, SHORT);
        run(MEASURED);
        run(MEASURED);

        assertThat(shareOf(anonymous)).isLessThan(0.35);
    }

    @Test
    void longJobsGetNoMoreTimeThanShortOnesAndNoTimeIsLost() {
        keepBusy(HEAVY, LONG);
        keepBusy(LIGHT, SHORT);
        run(MEASURED);

        assertThat(shareOf(HEAVY)).isBetween(0.45, 0.55);
        assertThat(shareOf(LIGHT)).isBetween(0.45, 0.55);
    }

    @Test
    void theAccountsOfOneOrganisationShareInTheSameWay() {
        GatewayPayer colleague = member("delft", 3);
        keepBusy(HEAVY, LONG);
        keepBusy(colleague, SHORT);
        run(MEASURED);

        assertThat(shareOf(HEAVY)).isBetween(0.45, 0.55);
        assertThat(shareOf(colleague)).isBetween(0.45, 0.55);
    }

    @Test
    void moreAccountsGiveAnOrganisationNoMoreTime() {
        for (int account = 10; account < 60; account++) {
            keepBusy(member("delft", account), LONG);
        }
        keepBusy(LIGHT, SHORT);
        run(MEASURED);

        assertThat(shareOf(LIGHT)).isBetween(0.45, 0.55);
    }

    @Test
    void anOccasionalReaderAndAnOccasionalBlockDelayNobody() {
        makeBlockEvery(Duration.ofSeconds(1));
        keepBusy(HEAVY, SHORT);
        for (int tenth = 0; tenth < 100; tenth++) {
            submit(LIGHT, SHORT);
            run(LONG);

            assertThat(workedNanos)
                    .containsEntry(LIGHT, SHORT.toNanos())
                    .containsEntry(HEAVY, LONG.minus(SHORT).toNanos());
        }
    }

    @Test
    void idleCapacityThatAMemberUsedIsNotHeldAgainstIt() {
        keepBusy(HEAVY, SHORT);
        run(MEASURED);
        keepBusy(LIGHT, SHORT);
        run(LONG);

        assertThat(workedNanos.get(HEAVY)).isEqualTo(workedNanos.get(LIGHT));
    }

    @Test
    void readsYieldToConsensusOnlyWhileItIsBusy() {
        makeBlockEvery(Duration.ofMillis(10));
        keepBusy(HEAVY, SHORT);
        run(MEASURED);
        assertThat(shareOf(HEAVY)).isBetween(0.09, 0.11);

        height = () -> 0;
        run(Duration.ofSeconds(1));
        run(MEASURED);
        assertThat(shareOf(HEAVY)).isEqualTo(1);
    }

    @Test
    void aWorkerForSubmissionsDoesNotYieldToConsensus() {
        worker = new FairWorker("bodies", runtime, budgets);
        makeBlockEvery(Duration.ofMillis(10));
        keepBusy(HEAVY, SHORT);
        run(MEASURED);

        assertThat(shareOf(HEAVY)).isEqualTo(1);
    }

    @Test
    void aStopperDoesNotWaitWhileItsOrganisationIsPaused() {
        makeBlockEvery(Duration.ofMillis(10));
        keepBusy(HEAVY, LONG);
        run(Duration.ofSeconds(5));
        while (runtime.runNextTask()) {
            workedNanos.clear();
        }

        CompletableFuture<?> urgent = submit(GatewayPayer.of(Tier.RESERVED, "delft", Town.id(Town.key(7))), SHORT);
        runtime.runNextTask();

        assertThat(urgent).isDone();
    }

    @Test
    void jobsTooLongToMakeUpForByAPauseUseTheBudgetOnlyIfOthersWait() {
        Duration slowList = Duration.ofSeconds(5);
        keepBusy(HEAVY, slowList);
        run(MEASURED);
        assertThat(budgets.allows(HEAVY)).isTrue();

        keepBusy(LIGHT, SHORT);
        run(Duration.ofSeconds(10));
        assertThat(budgets.allows(HEAVY)).isFalse();
    }

    @Test
    void aJobEndsEvenIfTheNodeHasClosed() {
        height = () -> {
            throw new IllegalStateException("closed");
        };
        CompletableFuture<?> job = submit(HEAVY, SHORT);
        runtime.runTasks();

        assertThat(job).isCompleted();
    }
}
