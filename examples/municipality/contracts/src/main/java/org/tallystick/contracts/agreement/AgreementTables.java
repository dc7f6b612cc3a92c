package org.tallystick.contracts.agreement;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.Unit;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.NoAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ProfileId;
import org.tallystick.contracts.agreement.TermsRecords.ProfileRow;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.contracts.agreement.TermsRecords.UnknownParty;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.NoWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The state of {@link Agreement}, with the reads that several of its rules share.
 *
 * @param works every statement and credit, by the hash of its content
 * @param worksByAgreement by agreement, state, period and version
 * @param worksByDue those with a scheduled task, by host, state and its time
 * @param parties members with published details, and external suppliers
 * @param profiles every version of their particulars
 * @param holders who has an OIN, a KvK number or a key, under the keys of {@link AgreementHashes}
 * @param budgets of each client and year
 * @param agreements also those that were never signed
 * @param versions the terms of each agreement
 * @param places the newest statement of each subject and milestone
 * @param invoices with the credit notes
 * @param counters under the keys of {@link AgreementHashes}; an absent one is zero
 */
record AgreementTables(
        StateMap<Hash, WorkRow> works,
        StateMap.Index<Hash, WorkRow> worksByAgreement,
        StateMap.Index<Hash, WorkRow> worksByDue,
        StateMap<Party, PartyRow> parties,
        StateMap<ProfileId, ProfileRow> profiles,
        StateMap<Hash, Party> holders,
        StateMap<BudgetYear, YearBudget> budgets,
        StateMap<Hash, AgreementRow> agreements,
        StateMap<TermsId, TermsVersion> versions,
        StateMap<Hash, WorkPlace> places,
        StateMap<InvoiceId, InvoiceRow> invoices,
        StateMap<Hash, Long> counters) {

    /** The newest work statement in a slot, and the maximum approved there for its period, which caps a late correction. */
    record WorkPlace(Hash work, @Unit(TermsRecords.CENTS) Amount approved) {}

    PartyRow party(StateReader state, Party party) throws ContractRevert {
        return parties.get(state, party).orElseThrow(() -> new ContractRevert(new UnknownParty(party)));
    }

    ProfileRow profile(StateReader state, Party party) throws ContractRevert {
        return profiles.get(state, new ProfileId(party, party(state, party).version()))
                .orElseThrow();
    }

    boolean isSuspended(StateReader state, Party party) {
        return party.isOutside()
                && parties.get(state, party).orElseThrow().suspended().isPresent();
    }

    /** An agreement that all parties have signed. */
    AgreementRow agreement(StateReader state, Hash id) throws ContractRevert {
        return agreements
                .get(state, id)
                .filter(row -> row.state() == TermsState.SIGNED)
                .orElseThrow(() -> new ContractRevert(new NoAgreement()));
    }

    /** The terms of a version that is known to exist. */
    AgreementTerms terms(StateReader state, Hash agreement, int version) {
        return versions.get(state, new TermsId(agreement, version))
                .orElseThrow()
                .terms();
    }

    AgreementTerms termsOf(StateReader state, WorkRow work) {
        return terms(state, work.entry().agreement(), work.entry().version());
    }

    WorkRow work(StateReader state, Hash id) throws ContractRevert {
        return works.get(state, id).orElseThrow(() -> new ContractRevert(new NoWork()));
    }

    Optional<WorkPlace> slot(StateReader state, WorkEntry entry) {
        return places.get(state, AgreementHashes.slotOf(entry));
    }

    long count(StateReader state, Hash counter) {
        return counters.get(state, counter).orElse(0L);
    }

    /** Changes a counter, and returns its new value. */
    long add(CallContext context, Hash counter, long change) {
        long next = count(context, counter) + change;
        if (next == 0) {
            counters.remove(context, counter);
        } else {
            counters.put(context, counter, next);
        }
        return next;
    }
}
