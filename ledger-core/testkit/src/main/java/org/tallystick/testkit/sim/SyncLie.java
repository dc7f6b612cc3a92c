package org.tallystick.testkit.sim;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Optional;
import org.tallystick.internal.node.sync.wire.Status;
import org.tallystick.internal.node.sync.wire.SyncResponse;
import org.tallystick.spi.transport.MessageKind;

/** How a peer misleads syncing nodes with well-formed messages. It overstates its height, but its snapshot offers are true. */
public enum SyncLie {
    /** Serves whatever it has. */
    FALSE_HEIGHT(5_000),
    /** Responds to every request for blocks as if it had pruned them. */
    FALSE_PRUNING(100),
    /** Sends neither blocks nor state. */
    WITHHELD_SNAPSHOT(5_000),
    /** Sends blocks and state slowly, but without a pause. The simulated network applies the delay. */
    DRIPPED_SNAPSHOT(5_000);

    private final long extraHeight;

    SyncLie(long extraHeight) {
        this.extraHeight = extraHeight;
    }

    /** Returns what the peer sends instead of an honest node's message; empty if it sends nothing. */
    public Optional<byte[]> apply(MessageKind kind, byte[] payload) {
        try {
            if (kind == MessageKind.STATUS) {
                Status status = Status.parseFrom(payload);
                return Optional.of(status.toBuilder()
                        .setHeight(status.getHeight() + extraHeight)
                        .build()
                        .toByteArray());
            }
            if (this == FALSE_PRUNING && kind == MessageKind.SYNC_RESPONSE) {
                SyncResponse.Builder response = SyncResponse.parseFrom(payload).toBuilder();
                if (response.hasBlocks()) {
                    response.getBlocksBuilder().clearBlocks();
                }
                return Optional.of(response.build().toByteArray());
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not an honest node's message", e);
        }
        return this == WITHHELD_SNAPSHOT && isBlocksOrState(kind, payload) ? Optional.empty() : Optional.of(payload);
    }

    boolean drips(MessageKind kind, byte[] payload) {
        return this == DRIPPED_SNAPSHOT && isBlocksOrState(kind, payload);
    }

    private static boolean isBlocksOrState(MessageKind kind, byte[] payload) {
        try {
            return kind == MessageKind.SYNC_RESPONSE
                    && !SyncResponse.parseFrom(payload).hasSnapshot();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not an honest node's message", e);
        }
    }
}
