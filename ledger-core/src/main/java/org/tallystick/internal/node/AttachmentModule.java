package org.tallystick.internal.node;

import java.util.ServiceLoader;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.attachments.AttachmentProvider;

/** Finds the optional module that stores attachments. */
final class AttachmentModule {
    private AttachmentModule() {}

    /**
     * Returns the module's provider. Uses the core's class loader, so the result does not depend on the calling thread.
     *
     * @throws LedgerException if the module is absent
     */
    static AttachmentProvider provider() {
        return ServiceLoader.load(AttachmentProvider.class, AttachmentProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(
                        () -> new LedgerException("this node has an attachment store, but the attachments module is"
                                + " missing; add the dependency org.tallystick:tallystick-attachments"));
    }
}
