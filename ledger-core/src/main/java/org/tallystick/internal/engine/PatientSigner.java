package org.tallystick.internal.engine;

import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Health.Failure;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/**
 * A voting key that may be out of reach for a time, as one in a device of the host. The engine waits for it during three
 * attempts. Then the node stops as in a crash: nothing of the unfinished step is journaled or sent, so the node that takes
 * its place cannot equivocate.
 */
public record PatientSigner(Signer key, NodeLifecycle lifecycle) implements Signer {
    private static final int MAX_ATTEMPTS = 3;
    private static final long PAUSE_MS = 500;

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
                    lifecycle.fail(new Failure.KeyFailed(publicKey(), Objects.toString(e.getMessage(), e.toString())));
                    throw e;
                }
                pause(e);
            }
        }
    }

    private void pause(RuntimeException reason) {
        try {
            new CountDownLatch(1).await(PAUSE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw reason;
        }
        if (!lifecycle.isAlive()) {
            throw reason;
        }
    }
}
