package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;

/**
 * What the host has set for its node's attachments.
 *
 * @param holdsFor the organisations for which it consents to hold, beside its own
 * @param auditInterval between the beginnings of two audits
 * @param declaredLosses the codes of the losses that its operator has declared
 * @param onErased the listeners that delete what the host has derived
 */
public record HolderOptions(
        Set<String> holdsFor,
        Duration auditInterval,
        Set<String> declaredLosses,
        List<Consumer<ErasureOrder>> onErased) {
    /** Copies the collections. */
    public HolderOptions {
        holdsFor = Set.copyOf(holdsFor);
        onErased = List.copyOf(onErased);
        declaredLosses = Set.copyOf(declaredLosses);
    }
}
