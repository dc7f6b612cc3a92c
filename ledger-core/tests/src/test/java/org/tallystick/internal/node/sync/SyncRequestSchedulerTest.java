package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.internal.node.sync.SynchronizerTestBase.peer;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/** Uses a fake clock, which advances only during responses and pauses. */
class SyncRequestSchedulerTest {
    private static final Duration SLOW_RESPONSE = Duration.ofMillis(50);

    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final List<NodeId> served = new ArrayList<>();
    private long now;
    private long busy;
    private final SyncRequestScheduler scheduler = new SyncRequestScheduler(runtime(), thread::add);

    private NodeRuntime runtime() {
        Class<?>[] types = {NodeRuntime.class};
        return (NodeRuntime) Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, values) -> {
            if (method.getName().equals("nanoTime")) {
                return now;
            }
            long due = now + ((Duration) values[0]).toNanos();
            timers.add(() -> {
                now = due;
                ((Runnable) values[1]).run();
            });
            return null;
        });
    }

    private void ask(NodeId peer, Duration cost) {
        scheduler.add(peer, () -> {
            now += cost.toNanos();
            busy += cost.toNanos();
            served.add(peer);
        });
    }

    private void step() {
        (thread.isEmpty() ? timers : thread).remove().run();
    }

    private void flood(int peers, Duration time) {
        List<NodeId> flooders = new ArrayList<>();
        for (int number = 1; number <= peers; number++) {
            flooders.add(peer(number));
        }
        for (long end = now + time.toNanos(); now < end; step()) {
            flooders.forEach(flooder -> ask(flooder, SLOW_RESPONSE));
        }
    }

    private Duration waitOf(NodeId peer, Duration cost) {
        long asked = now;
        served.clear();
        ask(peer, cost);
        while (!served.contains(peer)) {
            step();
        }
        return Duration.ofNanos(now - asked).minus(cost);
    }

    @Test
    void aBurstIsServedWithoutARest() {
        flood(1, Duration.ofSeconds(5));
        assertThat(busy).isEqualTo(now);
    }

    @Test
    void manyPeersTogetherGetAQuarterOfTheTime() {
        flood(8, Duration.ofSeconds(10));
        busy = 0;
        flood(8, Duration.ofSeconds(40));
        assertThat(Duration.ofNanos(busy)).isBetween(Duration.ofMillis(9_800), Duration.ofMillis(10_200));
    }

    @Test
    void aModestPeerDoesNotWaitBehindTheFlooders() {
        flood(32, Duration.ofSeconds(30));
        for (int request = 0; request < 10; request++) {
            assertThat(waitOf(peer(99), Duration.ofMillis(1))).isLessThan(Duration.ofSeconds(1));
            flood(32, Duration.ofSeconds(1));
        }
    }

    @Test
    void peersThatHaveGoneHoldUpNoOther() {
        flood(1, Duration.ofSeconds(10));
        for (int number = 2; number < 99; number++) {
            ask(peer(number), SLOW_RESPONSE);
            ask(peer(number), SLOW_RESPONSE);
            scheduler.disconnected(peer(number));
        }
        assertThat(waitOf(peer(99), Duration.ofMillis(1))).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void aPeerThatLeavesDuringAResponseHasAllItsSlotsAfterIt() {
        scheduler.add(peer(1), () -> scheduler.disconnected(peer(1)));
        ask(peer(1), SLOW_RESPONSE);
        step();
        for (int request = 0; request < 4; request++) {
            ask(peer(1), Duration.ofMillis(1));
        }
        while (!thread.isEmpty()) {
            step();
        }
        assertThat(Duration.ofNanos(busy)).isEqualTo(Duration.ofMillis(3));
    }

    @Test
    void aStalledDiskCausesOnlyAShortRest() {
        waitOf(peer(1), Duration.ofSeconds(7));
        assertThat(waitOf(peer(1), SLOW_RESPONSE)).isLessThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void aFailedResponseFreesItsSlot() {
        for (int request = 0; request < 3; request++) {
            scheduler.add(peer(1), () -> {
                throw new IllegalStateException("made for the test");
            });
            assertThatThrownBy(this::step).hasMessage("made for the test");
        }
    }
}
