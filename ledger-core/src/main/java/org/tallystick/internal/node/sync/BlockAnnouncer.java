package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.Topic;

/**
 * Gossips final blocks to peers. Validators receive them through consensus, so only the latest is announced to them,
 * periodically, for fork detection. Thread-safe.
 */
public final class BlockAnnouncer {
    private static final Duration ANNOUNCE_INTERVAL = Duration.ofMillis(200);

    private final NodeRuntime runtime;
    private final PeerNetwork peers;
    private final Supplier<List<NodeId>> otherValidators;
    private final AtomicReference<Announcement> pending = new AtomicReference<>();

    private record Announcement(List<BlockState> blocks, Bytes certificate) {}

    /** Creates an announcer; {@code otherValidators} supplies the nodes of the active validators, excluding this node. */
    public BlockAnnouncer(NodeRuntime runtime, PeerNetwork peers, Supplier<List<NodeId>> otherValidators) {
        this.runtime = runtime;
        this.peers = peers;
        this.otherValidators = otherValidators;
    }

    /** Announces blocks, oldest first, with the last block's certificate. */
    public void announce(List<BlockState> blocks, Bytes certificate) {
        boolean first = pending.getAndSet(new Announcement(blocks, certificate)) == null;
        if (hasOtherPeers()) {
            announcePending();
        } else if (first) {
            runtime.schedule(ANNOUNCE_INTERVAL, () -> runtime.parallel().execute(this::announcePending));
        }
    }

    private boolean hasOtherPeers() {
        List<NodeId> validators = otherValidators.get();
        for (PeerInfo peer : peers.peers()) {
            if (!validators.contains(peer.id())) {
                return true;
            }
        }
        return false;
    }

    private void announcePending() {
        Announcement latest = pending.getAndSet(null);
        if (latest != null) {
            BlockState last = latest.blocks().get(latest.blocks().size() - 1);
            BlockServer.gossipOf(latest.blocks(), latest.certificate())
                    .ifPresent(blocks -> peers.publish(Topic.BLOCKS, last.hash(), blocks));
        }
    }
}
