package org.tallystick.internal.engine;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/**
 * A voting key that may be out of reach for a time, as one in a device of the host. The engine waits for it as for a disk
 * that hangs, so the node does not vote meanwhile, and says so.
 */
public record PatientSigner(Signer key, NodeLifecycle lifecycle) implements Signer {
    private static final Logger LOG = LoggerFactory.getLogger(PatientSigner.class);
    private static final long PAUSE_MS = 500;

    @Override
    public PublicKey publicKey() {
        return key.publicKey();
    }

    @Override
    public Bytes sign(byte[] message) {
        for (boolean told = false; ; told = true) {
            try {
                return key.sign(message);
            } catch (RuntimeException e) {
                if (!told) {
                    LOG.warn("the voting key {} cannot sign, and is tried again until it can", publicKey(), e);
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
