package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.node.sync.SynchronizerTestBase.peer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

class BlockFetcherTest {
    private static final NodeId SLOW = peer(1);
    private static final List<NodeId> FAST = List.of(peer(2), peer(3));

    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final BlockFetcher fetcher = new BlockFetcher(runtime, runtime.serial("repair"), new Peers());
    private final List<NodeId> asked = new ArrayList<>();

    /** All peers respond before the timeout. */
    private final class Peers implements ChainSynchronizer.Sender {
        @Override
        public void request(NodeId to, byte[] payload) {
            asked.add(to);
            try {
                long id = ((SyncCodec.RequestMessage) SyncCodec.readRequest(payload)).id();
                runtime.schedule(
                        Duration.ofMillis(to.equals(SLOW) ? 7_000 : 50),
                        () -> fetcher.response(to, SyncCodec.blocksResponse(id, List.of()), () -> {}));
            } catch (MalformedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void penalize(NodeId peer, String reason) {
            throw new AssertionError(reason);
        }
    }

    @BeforeEach
    void connect() {
        fetcher.connected(SLOW);
        FAST.forEach(fetcher::connected);
    }

    private void fetch(Set<NodeId> except) {
        runtime.schedule(Duration.ofSeconds(1), () -> fetcher.fetch(1, 32, except, blocks -> {}));
        scheduler.run(Duration.ofSeconds(10).toNanos());
    }

    @Test
    void aSlowPeerIsAskedOnceEvenIfItReconnectsAndTheOthersShareTheRest() {
        for (int i = 0; i < 9; i++) {
            fetch(Set.of());
            fetcher.disconnected(SLOW);
            fetcher.connected(SLOW);
        }

        assertThat(asked).containsOnlyOnce(SLOW);
        FAST.forEach(peer -> assertThat(asked).filteredOn(peer::equals).hasSize(4));
    }

    @Test
    void aSlowPeerIsAskedForWhatTheOthersLack() {
        fetch(Set.copyOf(FAST));
        fetch(Set.copyOf(FAST));

        assertThat(asked).containsExactly(SLOW, SLOW);
    }
}
