package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.ContractId;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.UncheckedContract;

/** The watchdog on real threads, with a clock that runs a hundred times too fast. */
@Timeout(60)
class CallWatchdogTest {
    private static final ContractSet CONTRACTS =
            ContractSet.of(List.of(new UncheckedContract(0, () -> {})), new MockVerifier());
    private static final Parameters ONE_SECOND_VIEWS = Parameters.DEFAULT.toBuilder()
            .viewTimeout(Duration.ofSeconds(1), Duration.ofSeconds(1))
            .build();
    private static final ContractId SLOW = new ContractId("slow");
    private static final ContractId FAST = new ContractId("fast");

    private final SystemRuntime runtime = new SystemRuntime("watchdog", (thread, thrown) -> {});
    private final CallWatchdog watchdog = new CallWatchdog(
            (task, shouldAbandon) -> runtime.supervise(task, nanos -> shouldAbandon.test(100 * nanos)), () -> 0);

    @AfterEach
    void close() {
        runtime.close();
    }

    private Optional<String> run(Supplier<String> code) {
        return watchdog.run(
                CONTRACTS,
                watchdog.leaderTimer(CONTRACTS, Parameters.DEFAULT),
                () -> CallTimer.time(UncheckedContract.ID, code::get));
    }

    @Test
    void instrumentedCodeStopsAfterItsDeadline() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        assertThat(run(() -> {
                    ExecutionLimiter limiter = ExecutionLimiter.forQuery();
                    try {
                        while (true) {
                            limiter.step(0);
                        }
                    } finally {
                        ended.complete(null);
                    }
                }))
                .isEmpty();
        assertThat(ended).succeedsWithin(Duration.ofSeconds(30));
        assertThat(watchdog.isOnProbation(UncheckedContract.ID)).isTrue();
    }

    @Test
    void aContractIsSuspendedWhileTooManyOfItsCallsHaveNotReturned() {
        CompletableFuture<String> release = new CompletableFuture<>();
        try {
            for (int i = 0; i < CallWatchdog.MAX_ABANDONED; i++) {
                assertThat(run(release::join)).isEmpty();
            }
            assertThatThrownBy(() -> run(release::join)).hasMessageContaining("have not returned");
            assertThat(watchdog.suspended()).containsExactly(UncheckedContract.ID);
        } finally {
            release.complete("late");
        }
        await().until(() -> watchdog.suspended().isEmpty());
    }

    /** Runs one call under a leader's timer, for code that reports its own time. */
    private static CallTimer runScripted(CallWatchdog scripted, Consumer<CallTimer> code) {
        CallTimer timer = scripted.leaderTimer(CONTRACTS, ONE_SECOND_VIEWS);
        var unused = scripted.run(CONTRACTS, timer, () -> {
            timer.startCall(contract -> true);
            code.accept(timer);
            return "done";
        });
        return timer;
    }

    private static CallWatchdog scripted() {
        return new CallWatchdog(
                (task, shouldAbandon) -> new FutureTask<>(task, null).run(), // swallows the Error of a stopped call
                () -> 0);
    }

    private static boolean spend(CallTimer timer, ContractId contract, long millis) {
        return CallTimer.time(contract, () -> timer.elapse(millis * 1_000_000));
    }

    @Test
    void aTimeoutIsAttributedToTheContractThatUsedMostOfTheTime() {
        CallWatchdog scripted = scripted();
        CallTimer timer = runScripted(scripted, call -> {
            spend(call, SLOW, 2_990);
            CallTimer.time(SLOW, () -> spend(call, FAST, 20));
        });

        assertThat(timer.isStoppedBy(CallTimer.Stop.CALL_TIMEOUT)).isTrue();
        assertThat(timer.contracts()).containsExactly(SLOW);
        assertThat(List.of(SLOW, FAST)).filteredOn(scripted::isOnProbation).containsExactly(SLOW);
        assertThat(runScripted(scripted, call -> spend(call, FAST, 2_000)).isExpired())
                .as("the callee still has its warm-up time")
                .isFalse();
    }

    @Test
    void aCallHasTheWarmUpTimeOfItsSlowestContract() {
        CallWatchdog scripted = scripted();
        runScripted(scripted, call -> spend(call, FAST, 1_500)); // ends its warm-up
        Consumer<CallTimer> slowThenFast = call -> {
            spend(call, SLOW, 2_000);
            spend(call, FAST, 1);
        };

        assertThat(runScripted(scripted, slowThenFast).isExpired()).isFalse();
        CallTimer warm = runScripted(scripted, call -> {
            spend(call, SLOW, 990);
            spend(call, new ContractId("cold"), 20);
        });
        assertThat(warm.isExpired()).isTrue();
        assertThat(warm.contracts()).containsExactly(SLOW);
    }

    @Test
    void aThreadThatDoesNotReturnCountsAgainstTheContractThatHoldsIt() {
        CallWatchdog neverEnding = new CallWatchdog((task, shouldAbandon) -> {}, () -> 0);
        for (int i = 0; i < CallWatchdog.MAX_ABANDONED; i++) {
            CallTimer timer = new CallTimer(contract -> 1_000_000_000, 9_000_000_000L);
            assertThatThrownBy(() -> timer.run(() -> {
                        spend(timer, SLOW, 990);
                        spend(timer, FAST, 20);
                    }))
                    .hasMessage("a timeout");
            assertThat(neverEnding.run(CONTRACTS, timer, () -> "done")).isEmpty();
        }

        assertThat(neverEnding.suspended()).containsExactly(FAST);
    }

    @Test
    void waitingForALockWhoseOwnerGetsNoCpuIsNotCharged() throws Exception {
        Object lock = new Object();
        Pipe pipe = Pipe.open();
        CompletableFuture<Void> locked = new CompletableFuture<>();
        FutureTask<Integer> owner = new FutureTask<>(() -> {
            synchronized (lock) {
                locked.complete(null);
                return pipe.source().read(ByteBuffer.allocate(1)); // runnable, without using a CPU
            }
        });
        new Thread(owner).start();
        locked.get();
        List<Long> charges = new ArrayList<>();
        runtime.supervise(
                () -> {
                    synchronized (lock) {
                        lock.notifyAll();
                    }
                },
                nanos -> charges.add(nanos) && (Collections.frequency(charges, 0L) == 5 || charges.size() == 500));
        pipe.sink().close();
        assertThat(owner.get()).isEqualTo(-1);
        pipe.source().close();
        assertThat(Collections.frequency(charges, 0L)).isEqualTo(5);
    }
}
