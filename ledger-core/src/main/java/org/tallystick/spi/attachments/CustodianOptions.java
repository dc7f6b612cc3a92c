package org.tallystick.spi.attachments;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.support.Experimental;

/**
 * The host application's attachment options.
 *
 * @param holdsFor the other organisations that the node consents to store for
 * @param auditInterval the time between audit starts
 * @param declaredLosses the loss codes that the operator has declared
 * @param onErased the listeners that delete derived data
 */
@Experimental
public record CustodianOptions(
        Set<String> holdsFor,
        Duration auditInterval,
        Set<String> declaredLosses,
        List<Consumer<ErasureOrder>> onErased) {
    /** Copies the collections. */
    public CustodianOptions {
        holdsFor = Set.copyOf(holdsFor);
        onErased = List.copyOf(onErased);
        declaredLosses = Set.copyOf(declaredLosses);
    }
}
