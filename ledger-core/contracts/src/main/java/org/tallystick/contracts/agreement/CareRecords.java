package org.tallystick.contracts.agreement;

/** The records of {@link Agreement} for cases of care. */
public abstract class CareRecords extends InvoiceRecords {
    CareRecords(String id, int version) {
        super(id, version);
    }
}
