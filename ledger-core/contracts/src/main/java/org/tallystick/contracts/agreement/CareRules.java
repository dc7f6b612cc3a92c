package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.require;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WrongItems;
import org.tallystick.model.Hash;

/** The rules of {@link Agreement} for cases of care. */
record CareRules() {
    /** A statement that is no credit is being prepared. */
    void claim(CallContext context, Hash work, WorkEntry entry, AgreementTerms terms) throws ContractRevert {
        require(entry.cases().isEmpty(), new WrongItems());
    }

    /** That statement is disputed, withdrawn, outdated or wholly credited. */
    void release(CallContext context, Hash work, WorkEntry entry) {}
}
