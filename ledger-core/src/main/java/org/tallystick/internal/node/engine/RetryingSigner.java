package org.tallystick.internal.node.engine;

import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/**
 * Retries signing with a voting key that may be temporarily unavailable, such as a key in an HSM. The engine blocks for up to
 * three attempts. The node then stops as in a crash: nothing from the incomplete step is journaled or sent, so its replacement
 * cannot equivocate.
 */
public record RetryingSigner(Signer key, NodeLifecycle lifecycle) implements Signer {
    private static final int MAX_ATTEMPTS = 3;
    private static final long BACKOFF_MS = 500;

    @Override
    public PublicKey publicKey() {
        return key.publicKey();
    }

    @Override
    public Bytes sign(byte[] message) {
        for (int attempt = 1; ; attempt++) {
            try {
                return key.sign(message);
            } catch (RuntimeException e) {
                if (attempt == MAX_ATTEMPTS) {
                    lifecycle.fail(
                            Findings.keyUnavailable(publicKey(), Objects.toString(e.getMessage(), e.toString())));
                    throw e;
                }
                backOff(e);
            }
        }
    }

    private void backOff(RuntimeException reason) {
        try {
            new CountDownLatch(1).await(BACKOFF_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw reason;
        }
        if (!lifecycle.isAlive()) {
            throw reason;
        }
    }
}
