package org.tallystick.internal.node.staking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.support.TaskWarnings;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

/** The pace of a node's calls, whatever becomes of them. {@link StakingCallPlannerTest} has their choice. */
class StakingMaintenanceTaskTest {
    private static final long TEN_SECONDS = Duration.ofSeconds(10).toNanos();

    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private Supplier<CompletableFuture<Bytes>> outcome = () -> CompletableFuture.completedFuture(Bytes.EMPTY);
    private final TaskWarnings warnings = new TaskWarnings();
    private boolean isAlive = true;
    private int looks;

    @BeforeEach
    void start() {
        StakingMaintenanceTask.start(runtime, () -> isAlive, warnings, () -> {
            looks++;
            return outcome.get();
        });
    }

    private int looksInTenSeconds() {
        looks = 0;
        scheduler.run(TEN_SECONDS);
        return looks;
    }

    @Test
    void oneCallIsInFlightAtATime() {
        CompletableFuture<Bytes> pending = new CompletableFuture<>();
        outcome = () -> pending;
        assertThat(looksInTenSeconds()).isOne();
        pending.complete(Bytes.EMPTY);
        assertThat(looksInTenSeconds()).isBetween(35, 40);
    }

    @Test
    void aKeyThatThrowsSlowsTheLooksAndEndsNone() {
        outcome = () -> {
            throw new IllegalStateException("the device is away");
        };
        assertThat(looksInTenSeconds()).isBetween(9, 12);
        outcome = () -> CompletableFuture.completedFuture(Bytes.EMPTY);
        assertThat(looksInTenSeconds()).isBetween(35, 40);
    }

    @Test
    void aRivalThatIsAlwaysFirstWithOneCallDelaysNoOther() {
        outcome = () -> looks % 2 == 0
                ? CompletableFuture.failedFuture(new IllegalStateException("not due"))
                : CompletableFuture.completedFuture(Bytes.EMPTY);
        assertThat(looksInTenSeconds()).isBetween(35, 40);
    }

    @Test
    void onlyLastingFailuresAreAWarning() {
        outcome = () -> CompletableFuture.failedFuture(new IllegalStateException("not due"));
        looksInTenSeconds();
        assertThat(warnings.list()).isEmpty();

        looksInTenSeconds();
        assertThat(warnings.list()).singleElement().asString().contains("staking calls");
    }

    @Test
    void itEndsWithTheNode() {
        isAlive = false;
        assertThat(looksInTenSeconds()).isOne();
        assertThat(looksInTenSeconds()).isZero();
    }
}
