package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.later;
import static org.tallystick.contracts.agreement.AgreementChecks.require;
import static org.tallystick.contracts.agreement.AgreementChecks.running;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.AgreementTables.WorkPlace;
import org.tallystick.contracts.agreement.TermsRecords.AfterEnd;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BothSides;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.WorkRecords.AfterCutOff;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.NoSuchPeriod;
import org.tallystick.contracts.agreement.WorkRecords.NotBilled;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.PreparerApproves;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.StatedTwice;
import org.tallystick.contracts.agreement.WorkRecords.TermsAmended;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkTrail;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.contracts.agreement.WorkRecords.WrongItems;
import org.tallystick.contracts.agreement.WorkRecords.WrongVerdict;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The calls of {@link Agreement} in which people sign work statements and credits. */
record WorkRules(
        AgreementTables tables,
        Signatories signatories,
        WorkStatementStore works,
        InvoiceRules invoices,
        CareRules care) {

    void prepare(PrepareWork call, CallContext context) throws ContractRevert {
        List<WorkEntry> entries = context.accept(call.signed()).entries();
        require(!entries.isEmpty(), new WrongItems());
        for (WorkEntry entry : entries) {
            prepare(context, entry, call.signed().signer());
        }
    }

    private void prepare(CallContext context, WorkEntry entry, AccountId key) throws ContractRevert {
        AgreementRow row = tables.agreement(context, entry.agreement());
        Optional<WorkRow> credited = creditedBy(context, entry);
        require(entry.isCredit() || entry.version() == row.version(), new TermsAmended(row.version()));
        AgreementTerms terms = tables.terms(context, entry.agreement(), entry.version());
        Party supplier = terms.supplier();
        Signatories.requireClerk(context, supplier);
        Signoff preparer = supplier.isOutside()
                ? signatories.outsideSupplier(context, supplier, key)
                : Signatories.confirmedPerson(context, supplier, key, Signatories.PREPARERS);
        if (!entry.isCredit()) {
            requirePeriod(context, entry.period(), row, terms);
        }
        List<PricedItem> priced = credited.isPresent() ? credited.get().credit(entry.items()) : entry.priced(terms);
        Hash id = entry.id();
        require(tables.works().get(context, id).isEmpty(), new StatedTwice());
        WorkRow work = prepared(entry, terms, priced, occupySlot(context, id, entry), preparer);
        if (!entry.isCredit()) {
            requireDeadlineAndBudget(context, work);
            care.claim(context, id, entry, terms);
        }
        works.add(context, id, work);
        if (supplier.isOutside()) {
            reserve(context, id, work, preparer);
        }
    }

    private static WorkRow prepared(
            WorkEntry entry, AgreementTerms terms, List<PricedItem> priced, Optional<Hash> corrects, Signoff preparer) {
        WorkTrail trail = new WorkTrail(
                preparer, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        return new WorkRow(
                entry,
                terms.client(),
                terms.supplier(),
                terms.supplier().host(),
                priced,
                Pricing.total(priced),
                corrects,
                WorkState.PREPARED,
                trail,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    /** Returns the credited work statement, or empty if the entry is not a credit. */
    private Optional<WorkRow> creditedBy(StateReader state, WorkEntry entry) throws ContractRevert {
        if (!entry.isCredit()) {
            return Optional.empty();
        }
        WorkRow billed = tables.work(state, entry.credits().orElseThrow());
        WorkEntry original = billed.entry();
        boolean isSame = original.agreement().equals(entry.agreement())
                && original.version() == entry.version()
                && original.period().equals(entry.period());
        require(billed.state() == WorkState.BILLED && !original.isCredit() && isSame, new NotBilled());
        require(entry.cases().isEmpty(), new WrongItems());
        CareRules.requireFullCredit(entry, original);
        return Optional.of(billed);
    }

    private static void requirePeriod(CallContext context, YearMonth period, AgreementRow row, AgreementTerms terms)
            throws ContractRevert {
        LocalDate start = period.atDay(1);
        require(terms.cycle().periodOf(start).equals(period), new NoSuchPeriod());
        require(!terms.cycle().endOf(period).isBefore(row.firstDay()), new NoSuchPeriod());
        LocalDate firstDay = later(start, row.firstDay());
        require(!firstDay.isAfter(row.lastDay()), new AfterEnd(row.lastDay()));
        require(!firstDay.isAfter(context.today()), new NoSuchPeriod());
    }

    /** Makes a work statement the newest in its slot, and returns the one that it corrects. */
    private Optional<Hash> occupySlot(CallContext context, Hash id, WorkEntry entry) throws ContractRevert {
        Optional<WorkPlace> place = tables.slot(context, entry);
        Amount approved = Amount.ZERO;
        Optional<Hash> corrects = Optional.empty();
        if (place.isPresent()) {
            Hash earlierId = place.get().work();
            WorkRow earlier = tables.work(context, earlierId);
            require(!WorkStatementStore.occupiesSlot(earlier), new StatedTwice());
            if (isCorrectable(earlier)) {
                works.write(context, earlierId, new WorkChange(earlier, WorkState.CORRECTED));
            }
            if (earlier.entry().period().equals(entry.period())) {
                approved = place.get().approved();
            }
            boolean isFurtherCredit = entry.isCredit() && earlier.state() == WorkState.BILLED;
            corrects = isFurtherCredit ? Optional.empty() : Optional.of(earlierId);
        }
        tables.places().put(context, AgreementHashes.slotOf(entry), new WorkPlace(id, approved));
        return corrects;
    }

    private static boolean isCorrectable(WorkRow work) {
        return work.state() == WorkState.DISPUTED || work.state() == WorkState.OUTDATED;
    }

    /**
     * For a year after the cut-off, a slot accepts up to the amount approved in time, so a late dispute does not extinguish a
     * claim.
     */
    private void requireDeadlineAndBudget(CallContext context, WorkRow work) throws ContractRevert {
        WorkEntry entry = work.entry();
        Duration stopped = tables.agreement(context, entry.agreement()).stopped();
        LocalDate today = context.dateOf(running(context, context.timestamp()).plus(stopped));
        LocalDate cutOff = tables.termsOf(context, work).cutOff(entry.period().getYear());
        Amount approved = tables.slot(context, entry).orElseThrow().approved();
        LocalDate lastDay = isAtMost(work.amount(), approved) ? cutOff.plusYears(1) : cutOff;
        require(!today.isAfter(lastDay), new AfterCutOff(lastDay));
        works.requireBudget(context, work);
    }

    private void reserve(CallContext context, Hash id, WorkRow work, Signoff approver) throws ContractRevert {
        works.write(context, id, new WorkChange(work, WorkState.APPROVED).approvedBy(approver));
        if (!isAtMost(
                work.amount(), tables.slot(context, work.entry()).orElseThrow().approved())) {
            tables.places().put(context, AgreementHashes.slotOf(work.entry()), new WorkPlace(id, work.amount()));
        }
    }

    void decide(DecideWork call, CallContext context) throws ContractRevert {
        WorkVerdict verdict = context.accept(call.signed());
        AccountId key = call.signed().signer();
        WorkDecision decision = verdict.decision();
        require(verdict.objection().isPresent() == (decision == WorkDecision.DISPUTE), new WrongVerdict());
        Amount total = Amount.ZERO;
        for (Hash id : verdict.works()) {
            WorkRow work = tables.work(context, id);
            total = total.plus(work.amount());
            if (decision == WorkDecision.APPROVE) {
                approve(context, id, work, key);
            } else if (decision == WorkDecision.WITHDRAW) {
                withdraw(context, id, work, key);
            } else if (decision == WorkDecision.ACCEPT) {
                accept(context, id, work, key);
            } else {
                dispute(context, id, work, key, verdict.objection().orElseThrow());
            }
        }
        require(!total.isZero() && total.equals(verdict.total()), new WrongVerdict());
    }

    private void approve(CallContext context, Hash id, WorkRow work, AccountId key) throws ContractRevert {
        Signatories.requireClerk(context, work.supplier());
        works.requireState(context, work, work.state() == WorkState.PREPARED);
        Signoff person = Signatories.person(context, work.supplier(), key, Signatories.PREPARERS);
        require(!isSame(person, work.trail().preparer()), new PreparerApproves());
        if (!work.entry().isCredit()) {
            AgreementRow row = tables.agreement(context, work.entry().agreement());
            requirePeriod(context, work.entry().period(), row, tables.termsOf(context, work));
            requireDeadlineAndBudget(context, work);
        }
        // After the budget, which no colleague's mandate would remedy.
        SigningLimits mandates = mandatesFor(context, work).supplierMandates();
        Signoff approver = signatories.mandated(context, work.supplier(), key, mandates, work);
        reserve(context, id, work, approver);
    }

    private void withdraw(CallContext context, Hash id, WorkRow work, AccountId key) throws ContractRevert {
        if (work.supplier().isOutside()) {
            signatories.outsideSupplier(context, work.supplier(), key);
        } else {
            Signatories.person(context, work.supplier(), key, Signatories.PREPARERS);
        }
        works.requireState(context, work, work.state().isOpen() || isCorrectable(work));
        works.write(context, id, new WorkChange(work, WorkState.WITHDRAWN));
    }

    private void accept(CallContext context, Hash id, WorkRow work, AccountId key) throws ContractRevert {
        Signatories.requireClerk(context, work.client());
        works.requireState(context, work, work.state().awaitsClient());
        SigningLimits mandates = mandatesFor(context, work).clientMandates();
        Signoff person = signatories.mandated(context, work.client(), key, mandates, work);
        WorkTrail trail = work.trail();
        require(
                !isSame(person, trail.preparer())
                        && !isSame(person, trail.approver().orElseThrow()),
                new BothSides());
        if (work.entry().isCredit()) {
            invoices.credit(context, id, work, person);
        } else {
            works.accept(context, id, work, Optional.of(person));
        }
    }

    /** Needs no mandate, confirmed device or clerk, so nobody else can prevent a client from disputing. */
    private void dispute(CallContext context, Hash id, WorkRow work, AccountId key, Objection objection)
            throws ContractRevert {
        Signoff person = Signatories.person(context, work.client(), key, Signatories.DECIDERS);
        works.requireState(context, work, work.state().awaitsClient());
        WorkChange disputed = new WorkChange(work, WorkState.DISPUTED)
                .decided(Optional.of(person), context.timestamp())
                .objecting(objection);
        works.write(context, id, disputed);
    }

    /** The active terms; for a credit between parties of which one has left, the terms of the work statement. */
    private AgreementTerms mandatesFor(StateReader state, WorkRow work) throws ContractRevert {
        AgreementRow row = tables.agreement(state, work.entry().agreement());
        boolean hasSameParties =
                row.client().equals(work.client()) && row.supplier().equals(work.supplier());
        int version = hasSameParties ? row.version() : work.entry().version();
        return tables.terms(state, work.entry().agreement(), version);
    }

    private static boolean isSame(Signoff first, Signoff second) {
        return first.key().equals(second.key()) || first.person().equals(second.person());
    }
}
