package org.tallystick.attachments.internal;

import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.attachments.AttachmentProvider;
import org.tallystick.spi.attachments.CustodianService;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.runtime.NodeRuntime;

/** The service provider through which the core opens an {@link AttachmentService}. */
public final class AttachmentServiceProvider implements AttachmentProvider {
    @Override
    public CustodianService open(
            CustodianSetup setup, AttachmentLink link, NodeRuntime runtime, SignatureVerifier verifier) {
        return AttachmentService.open(setup, link, runtime, verifier);
    }
}
