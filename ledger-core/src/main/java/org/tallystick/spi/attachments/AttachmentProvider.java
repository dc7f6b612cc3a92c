package org.tallystick.spi.attachments;

import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.Experimental;

/**
 * Opens the attachment service of a custodian. A node that has an attachment store finds the provider with
 * {@link java.util.ServiceLoader}, in the core's class loader, and does not start without one.
 */
@Experimental
public interface AttachmentProvider {
    /**
     * Opens the store and the vault. Called once for each node, on the thread that opens it, after its other services have
     * started. Blocks on disk I/O. No background task may run until the service is started.
     *
     * @param link the node, which remains usable across its automatic restarts
     * @param runtime the source of time and threads; stays open until the service is closed
     * @param verifier verifies the signatures of peers and readers
     * @throws StorageException if the store cannot be opened; of kind {@code LOST} if part of it is missing or stale and the
     *     loss has not been declared. The node then closes, and does not retry
     */
    CustodianService open(CustodianSetup setup, AttachmentLink link, NodeRuntime runtime, SignatureVerifier verifier);
}
