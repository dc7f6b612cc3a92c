package org.tallystick.internal.node.block;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * A request to validate a block, as it passes through the steps of the {@link BlockProcessor}.
 *
 * @param executor runs the next step on the {@code ledger} thread
 * @param callback receives the result once, on that thread
 */
record BlockCheck(ProposedBlock block, Attestation attestation, Executor executor, Consumer<CheckResult> callback) {
    /** What a quorum has attested about a block's execution. */
    enum Attestation {
        NONE,
        /** A quorum has reproduced the block, but it may never become final. */
        CERTIFIED,
        FINAL
    }

    boolean isCertified() {
        return attestation != Attestation.NONE;
    }

    boolean isFinal() {
        return attestation == Attestation.FINAL;
    }

    long height() {
        return block.header().height();
    }

    void complete(CheckResult result) {
        callback.accept(result);
    }
}
