package org.tallystick.contracts.agreement;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;

/** The rules of {@link Agreement} for the books of the parties. */
record BookRules() {
    /** An invoice or a credit note has been made. */
    void issued(CallContext context, InvoiceId id, InvoiceRow invoice) throws ContractRevert {}
}
