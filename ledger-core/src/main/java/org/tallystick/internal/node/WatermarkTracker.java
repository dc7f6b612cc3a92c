package org.tallystick.internal.node;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.chain.RecoveryBlock;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.support.ThrottledLogger;

/** The signing watermark of a running node. Thread-safe. */
final class WatermarkTracker {
    private static final ThrottledLogger LOG = ThrottledLogger.of(WatermarkTracker.class);
    private static final int CODE_LENGTH = 12;

    private final WatermarkStore store;
    private final Hash chainId;
    private final NodeId self;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile SigningWatermark watermark;

    /** Reads the watermark, and applies a declared loss. Creates a missing one, so that an unwritable location fails early. */
    WatermarkTracker(WatermarkConfig config, Hash chainId, NodeId self) {
        this.store = config.store();
        this.chainId = chainId;
        this.self = self;
        Optional<SigningWatermark> stored = store.read(chainId);
        watermark = stored.orElse(SigningWatermark.NONE);
        if (stored.isEmpty()) {
            write(watermark);
        } else if (config.declaredLosses().contains(lossCode())) {
            LOG.warn("the history up to {} is declared lost; this validator may sign there again", watermark.signed());
            write(watermark.afterDeclaredLoss());
        }
    }

    SigningWatermark watermark() {
        return watermark;
    }

    /** A recovery ends an epoch without a vote, and is acknowledged before the engine enters the next one. */
    void onFinalized(BlockState block) {
        if (RecoveryBlock.isRecovery(block.header())) {
            raise(new SigningPosition(block.epochInfo().config().epoch(), 0, 0));
        }
    }

    synchronized void raise(SigningPosition position) {
        if (position.isAfter(watermark.signed())) {
            write(watermark.raisedTo(position));
        }
    }

    /** Returns the code that declares the history up to exactly this watermark lost, once and on this node only. */
    String lossCode() {
        SigningWatermark current = watermark;
        CanonicalWriter content = new CanonicalWriter(128)
                .hash(chainId)
                .raw(self.key().encoded())
                .u64(current.signed().epoch())
                .u64(current.signed().view())
                .u64(current.signed().step())
                .u64(current.declarations());
        return Sha256.hash(content.toArray()).toHex().substring(0, CODE_LENGTH);
    }

    /** Logs why this validator does not vote, once per start. */
    void warnOnce(String suspension) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn("{}", suspension);
        }
    }

    private void write(SigningWatermark next) {
        store.write(chainId, next);
        watermark = next;
    }
}
