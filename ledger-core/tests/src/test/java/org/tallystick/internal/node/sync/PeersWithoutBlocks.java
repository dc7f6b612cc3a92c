package org.tallystick.internal.node.sync;

import java.util.List;
import java.util.concurrent.Executor;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/** A fetcher's peers: one responds that it lacks the blocks, and one never responds. Neither is connected at first. */
public final class PeersWithoutBlocks implements ChainSynchronizer.Sender {
    public static final NodeId PRUNED = SynchronizerTestBase.peer(1);
    public static final NodeId SILENT = SynchronizerTestBase.peer(2);

    private final BlockFetcher fetcher;

    public PeersWithoutBlocks(NodeRuntime runtime, Executor thread) {
        fetcher = new BlockFetcher(runtime, thread, this);
    }

    public BlockFetcher fetcher() {
        return fetcher;
    }

    @Override
    public void request(NodeId to, byte[] payload) {
        try {
            long id = ((SyncCodec.RequestMessage) SyncCodec.readRequest(payload)).id();
            if (to.equals(PRUNED)) {
                fetcher.response(to, SyncCodec.blocksResponse(id, List.of()), () -> {});
            }
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void penalize(NodeId peer, String reason) {
        throw new AssertionError(reason);
    }
}
