package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

class ConsensusDriverTest {
    private final List<String> log = new ArrayList<>();
    private Runnable atOther = () -> {};
    private final List<Throwable> failures = new ArrayList<>();
    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, failure) -> failures.add(failure));
    private final ConsensusDriver driver = new ConsensusDriver(new Insatiable(), runtime, new NodeLifecycle("test"));

    /** Has another signature checked whatever becomes of the one before. */
    private final class Insatiable implements ConsensusProtocol {
        private boolean handling;

        @Override
        public void handle(EngineEvent event, Consumer<Effect> effects) {
            assertThat(handling).as("one event at a time").isFalse();
            handling = true;
            if (event instanceof EngineEvent.Verified verified) {
                log.add("v");
                effects.accept(new Effect.Verify(verified.request() + 1, List.of()));
            } else {
                log.add("other");
                atOther.run();
            }
            handling = false;
        }

        @Override
        public EngineStatus status() {
            return new EngineStatus(0, 0, EngineStatus.Role.OBSERVER, false, List.of(), "");
        }
    }

    @Test
    void aStuckEngineThreadIsVisibleToCallers() {
        AtomicLong busy = new AtomicLong();
        atOther = () -> {
            runtime.spend(30_000_000_000L); // as with a disk that hangs
            busy.set(driver.busyFor());
        };
        assertThat(driver.busyFor()).isZero();
        driver.post(new EngineEvent.PendingTransactions(1));
        scheduler.run(60_000_000_000L);
        assertThat(failures).isEmpty();
        assertThat(busy.get()).isGreaterThanOrEqualTo(30_000_000_000L);
        assertThat(driver.busyFor()).isZero();
    }

    @Test
    void responsesAreHandledImmediatelyWithoutStarvingOtherWork() {
        driver.connect(
                new DurableEffectQueue(
                        null, position -> {}, Runnable::run, effect -> {}, new NodeLifecycle("test"), () -> 0),
                effect -> driver.postResult(new EngineEvent.Verified(((Effect.Verify) effect).request(), true)));
        driver.post(new EngineEvent.Verified(0, true));
        driver.post(new EngineEvent.PendingTransactions(1));
        for (int i = 0; i < 10; i++) {
            scheduler.step(1_000_000_000L);
        }
        assertThat(failures).isEmpty();
        assertThat(log.subList(0, 4)).containsOnly("v");
        assertThat(log).contains("other");
        assertThat(log.indexOf("other")).isLessThan(20);
    }
}
