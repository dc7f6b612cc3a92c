package org.tallystick.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;

class SimCostsTest {
    private static final long MILLI = 1_000_000;
    private static final SimCosts COSTS = new SimCosts(2, 30, 100, 40, 2_048, 7, 5);

    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 7, new SimTrace(), (node, failure) -> {
                throw new AssertionError(failure);
            });
    private final List<Long> times = new ArrayList<>();

    private void task(Runnable work) {
        runtime.enter(SimTrace.Kind.TASK, 0, () -> {
            work.run();
            times.add(runtime.now());
        });
    }

    @Test
    void tasksQueueWhenAllCoresAreBusy() {
        runtime.setCosts(COSTS);
        for (int i = 0; i < 5; i++) {
            task(() -> runtime.occupyCore(100));
        }
        assertThat(times).containsExactly(100L, 100L, 200L, 200L, 300L);
    }

    @Test
    void aTaskThatWaitsForTheDiskLeavesItsCoreToOthers() {
        runtime.setCosts(new SimCosts(1, 1, 0, 0, 0, 0, 0));
        task(() -> {
            runtime.spend(MILLI);
            runtime.occupyCore(100);
        });
        task(() -> runtime.occupyCore(100));
        assertThat(times).containsExactly(MILLI + 100, 200L);
    }

    @Test
    void aResultReachesABusyExecutorOnlyAfterTheWork() {
        runtime.setCosts(COSTS);
        Executor executor = runtime.serial("consumer");
        executor.execute(() -> {});
        task(() -> {
            runtime.occupyCore(MILLI);
            executor.execute(() -> times.add(runtime.now()));
        });
        scheduler.run(2 * MILLI);
        assertThat(times).hasSize(2).isSorted();
    }

    @Test
    void signaturesAreChargedAndABatchIsCheaper() {
        runtime.setCosts(COSTS);
        Signer signer = new CostDecorators(runtime).signer(MockSigner.numbered(1));
        SignatureVerifier verifier = new CostDecorators(runtime).verifier(new MockVerifier());
        task(() -> {
            SignatureCheck check = new SignatureCheck(signer.publicKey(), Bytes.EMPTY, signer.sign(new byte[0]));
            assertThat(verifier.allValid(List.of(check, check, check))).isTrue();
        });
        assertThat(times).containsExactly(30L + 100 + 2 * 40);
        assertThat(COSTS.ofReceiving(512)).isEqualTo(5 + 1_024);
    }

    @Test
    void byDefaultWorkTakesNoTime() {
        task(() -> runtime.occupyCore(MILLI));
        assertThat(times).containsExactly(0L);
    }

    @Test
    void theTextIsParsedAgain() {
        assertThat(SimCosts.parse(COSTS.text())).isEqualTo(COSTS);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SimCosts.parse("2,1"))
                .withMessageContaining("CORES,SIGN");
        assertThatIllegalArgumentException().isThrownBy(() -> SimCosts.parse("0,1,1,1,1,1,1"));
    }
}
