package org.tallystick.internal.node;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.health.HealthMonitor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.support.ThrottledLogger;

/** The signing watermark of a running node. Thread-safe. */
final class WatermarkTracker implements HealthMonitor.Watermark {
    private static final ThrottledLogger LOG = ThrottledLogger.of(WatermarkTracker.class);
    private static final int CODE_LENGTH = 12;

    /** The rounds for which a suspension must be unchanged before it is logged, since it changes while peers connect. */
    private static final int STABLE_ROUNDS = 4;

    private final WatermarkStore store;
    private final Hash chainId;
    private final NodeId self;

    private volatile SigningWatermark watermark;
    private final Object writeLock = new Object(); // separate, so that a hung disk does not block the health check
    private Optional<String> suspension = Optional.empty(); // guarded by this, like the next two
    private int suspensionRounds;
    private String loggedSuspension = "";

    /** Reads the watermark, and applies a declared loss. Creates a missing one, so that an unwritable location fails early. */
    WatermarkTracker(WatermarkConfig config, Hash chainId, NodeId self, RandomGenerator random) {
        this.store = config.store();
        this.chainId = chainId;
        this.self = self;
        Optional<SigningWatermark> stored = store.read(chainId);
        // A code that remains in the settings must not apply to the watermark of a later machine.
        watermark = stored.orElseGet(() -> empty(random.nextLong() >>> 2, false));
        if (stored.isEmpty()) {
            write(watermark); // first, so that a failure does not use up the keys' first use
        }
        boolean isFirstUse =
                config.keyUsageLog().map(log -> log.recordUse(chainId)).orElse(false);
        if (stored.isEmpty() && isFirstUse) {
            write(empty(watermark.declarations(), true));
        } else if (config.declaredLosses().contains(lossCode())) {
            LOG.about(watermark.signed())
                    .warn(
                            "the history up to {} is declared lost; this validator may sign there again",
                            watermark.signed());
            write(watermark.afterDeclaredLoss());
        }
    }

    private static SigningWatermark empty(long declarations, boolean isUnused) {
        return new SigningWatermark(SigningPosition.NONE, SigningPosition.NONE, declarations, isUnused);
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

    void raise(SigningPosition position) {
        synchronized (writeLock) {
            if (position.isAfter(watermark.signed())) {
                write(watermark.raisedTo(position));
            }
        }
    }

    /** Returns the code that declares the history up to exactly this watermark lost, once and on this node only. */
    @Override
    public String lossCode() {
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

    /**
     * Logs why this validator does not vote, once for each cause and remedy. Called in every round.
     *
     * @param isSettled whether no peer can change the remedy, so that it is logged at once
     */
    @Override
    public synchronized void logSuspension(Optional<String> current, boolean isSettled) {
        suspensionRounds = current.equals(suspension) ? Math.min(STABLE_ROUNDS, suspensionRounds + 1) : 0;
        suspension = current;
        if (current.isPresent()
                && (isSettled || suspensionRounds == STABLE_ROUNDS)
                && !current.get().equals(loggedSuspension)) {
            loggedSuspension = current.get();
            LOG.about(lossCode()).warn("{}", loggedSuspension);
        }
    }

    private void write(SigningWatermark next) {
        store.write(chainId, next);
        watermark = next;
    }
}
