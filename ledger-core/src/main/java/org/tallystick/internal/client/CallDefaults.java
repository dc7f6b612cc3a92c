package org.tallystick.internal.client;

import java.util.Map;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.ContractId;
import org.tallystick.schema.RecordType;

/** The values that clients supply for omitted fields of built-in calls. A stored schema has no defaults, and never changes. */
public final class CallDefaults {
    private CallDefaults() {}

    /** Returns the defaults of a call as text, by field name. */
    public static Map<String, String> of(ContractId contract, RecordType call) {
        boolean isSetClass = contract.equals(AttachmentsContract.ID)
                && call.name().equals(AttachmentRecords.SetClass.class.getSimpleName());
        return isSetClass
                ? Map.of("cancellationHours", Integer.toString(AttachmentRecords.DEFAULT_CANCELLATION_HOURS))
                : Map.of();
    }
}
