package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.earlier;
import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.WorkRecords.AboveAgreed;
import org.tallystick.contracts.agreement.WorkRecords.AboveYearBudget;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.TermsAmended;
import org.tallystick.contracts.agreement.WorkRecords.TooManyOpen;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WrongWorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The only writer of work statements. Each row contributes to the totals of its agreement and year, and to several counters. An
 * update replaces the old contribution with the new one, so the aggregates always equal the sums over the rows.
 */
record WorkStatementStore(AgreementTables tables) {
    /**
     * The maximum number of open work statements and credits per supplier and agreement. An amendment must outdate them in one
     * call.
     */
    static final int MAX_OPEN = 200;

    /** The number of accepted but unbilled work statements at which an agreement rejects more. An accrual reads them in one call. */
    static final int MAX_UNBILLED = 500;

    static final YearBudget NO_BUDGET = new YearBudget(Amount.ZERO, Amount.ZERO, Amount.ZERO);

    /** Whether a work statement is accepted and not fully credited. */
    static boolean isOwed(WorkRow work) {
        boolean isAccepted = work.state() == WorkState.ACCEPTED || work.state() == WorkState.BILLED;
        return isAccepted && !work.entry().isCredit() && !work.uncredited().isZero();
    }

    /** Whether a work statement excludes others from its subject, milestone or cases. */
    static boolean occupiesSlot(WorkRow work) {
        return work.state().isOpen() || isOwed(work);
    }

    /** Checks that a work statement is in the required state. */
    void requireState(StateReader state, WorkRow work, boolean isRight) throws ContractRevert {
        if (!isRight && work.state() == WorkState.OUTDATED) {
            int version = tables.agreement(state, work.entry().agreement()).version();
            throw new ContractRevert(new TermsAmended(version));
        }
        require(isRight, new WrongWorkState(work.state()));
    }

    /** Requires enough of the agreement's maximum and the client's yearly budget for a work statement that has no reservation yet. */
    void requireBudget(StateReader state, WorkRow work) throws ContractRevert {
        Amount left = tables.agreement(state, work.entry().agreement()).left();
        require(isAtMost(work.amount(), left), new AboveAgreed(left));
        BudgetYear year = yearOf(work);
        Amount leftOfYear = tables.budgets().get(state, year).orElse(NO_BUDGET).left();
        require(isAtMost(work.amount(), leftOfYear), new AboveYearBudget(year.year(), leftOfYear));
    }

    /** Adds a prepared statement. */
    void add(CallContext context, Hash id, WorkRow work) throws ContractRevert {
        require(tables.add(context, AgreementHashes.openWorks(work), 1) <= MAX_OPEN, new TooManyOpen());
        require(tables.count(context, AgreementHashes.unbilledWorks(work.entry())) < MAX_UNBILLED, new TooManyOpen());
        tables.works().put(context, id, work);
    }

    /** Writes a change, and returns the new row. */
    WorkRow write(CallContext context, Hash id, WorkChange change) throws ContractRevert {
        WorkRow before = change.before();
        WorkRow after = change.after();
        tables.works().put(context, id, after);
        replaceContribution(context, after, contributionOf(before), contributionOf(after));
        if (before.state().isOpen() && !after.state().isOpen()) {
            tables.add(context, AgreementHashes.openWorks(after), -1);
        }
        if (before.state() == WorkState.ACCEPTED || after.state() == WorkState.ACCEPTED) {
            int waiting = after.state() == WorkState.ACCEPTED ? 1 : -1;
            tables.add(context, AgreementHashes.unbilledWorks(after.entry()), waiting);
        }
        if (silentCents(before) != silentCents(after)) {
            tables.add(context, AgreementHashes.silentCents(after.entry()), silentCents(after) - silentCents(before));
        }
        countSignatures(context, before, after);
        return after;
    }

    /** Updates the totals that mandates limit. A signature counts until its work is disputed, withdrawn, outdated or credited. */
    private void countSignatures(CallContext context, WorkRow before, WorkRow after) {
        long approved = approvedCents(after) - approvedCents(before);
        if (approved != 0 && !after.supplier().isOutside()) {
            Hash approver = after.trail().approver().orElseThrow().person();
            tables.add(context, AgreementHashes.signedCents(after.entry(), after.supplier(), approver), approved);
        }
        long accepted = acceptedCents(after) - acceptedCents(before);
        if (accepted != 0 && after.trail().decider().isPresent()) {
            Hash decider = after.trail().decider().orElseThrow().person();
            tables.add(context, AgreementHashes.signedCents(after.entry(), after.client(), decider), accepted);
        }
    }

    private static long approvedCents(WorkRow work) {
        return work.state().awaitsClient() ? work.amount().units() : acceptedCents(work);
    }

    private static long acceptedCents(WorkRow work) {
        boolean isAccepted = work.state() == WorkState.ACCEPTED || work.state() == WorkState.BILLED;
        return isAccepted ? work.uncredited().units() : 0;
    }

    /** Accepts a work statement (not a credit), explicitly or tacitly, and schedules its invoice. */
    void accept(CallContext context, Hash id, WorkRow work, Optional<Signoff> person) throws ContractRevert {
        AgreementTerms terms = tables.termsOf(context, work);
        LocalDate agreedEnd =
                tables.agreement(context, work.entry().agreement()).lastDay();
        LocalDate end = earlier(terms.cycle().endOf(work.entry().period()), agreedEnd);
        Instant now = context.timestamp();
        Instant due = terms.billAtOnce() ? now : context.startOf(end.plusDays(1));
        write(
                context,
                id,
                new WorkChange(work, WorkState.ACCEPTED).decided(person, now).dueAt(due));
    }

    /** Marks all open work statements and credits as outdated before the terms change. */
    void outdate(CallContext context, Hash agreement) throws ContractRevert {
        for (WorkState state : WorkState.values()) {
            if (state.isOpen()) {
                outdate(context, agreement, state);
            }
        }
    }

    private void outdate(CallContext context, Hash agreement, WorkState state) throws ContractRevert {
        List<StateMap.Entry<Hash, WorkRow>> page;
        do {
            page = tables.worksByAgreement()
                    .entries(context)
                    .under(agreement, state)
                    .first(MAX_OPEN);
            for (StateMap.Entry<Hash, WorkRow> open : page) {
                write(context, open.key(), new WorkChange(open.value(), WorkState.OUTDATED));
            }
        } while (page.size() == MAX_OPEN);
    }

    /** A credit contributes nothing: it is reflected in the work statement that it reduces. */
    private static WorkTotals contributionOf(WorkRow work) {
        Amount none = Amount.ZERO;
        if (work.entry().isCredit()) {
            return WorkTotals.NONE;
        } else if (work.state().awaitsClient()) {
            return new WorkTotals(work.amount(), none, none, none);
        } else if (work.state() == WorkState.ACCEPTED) {
            return new WorkTotals(none, work.amount(), none, none);
        } else if (work.state() == WorkState.BILLED) {
            return new WorkTotals(none, work.amount(), Pricing.total(work.credited()), work.uncredited());
        }
        return WorkTotals.NONE;
    }

    private static long silentCents(WorkRow work) {
        boolean isAccepted = work.state() == WorkState.ACCEPTED || work.state() == WorkState.BILLED;
        boolean isSilent = work.state() == WorkState.NOTICED
                || (isAccepted && work.trail().decider().isEmpty());
        return isSilent ? work.uncredited().units() : 0;
    }

    private void replaceContribution(CallContext context, WorkRow work, WorkTotals old, WorkTotals next)
            throws ContractRevert {
        if (old.equals(next)) {
            return;
        }
        AgreementRow row = tables.agreement(context, work.entry().agreement());
        WorkTotals totals = row.totals();
        WorkTotals changed = new WorkTotals(
                totals.reserved().minus(old.reserved()).plus(next.reserved()),
                totals.accepted().minus(old.accepted()).plus(next.accepted()),
                totals.credited().minus(old.credited()).plus(next.credited()),
                totals.billed().minus(old.billed()).plus(next.billed()));
        tables.agreements().put(context, work.entry().agreement(), row.with(changed));
        tables.budgets()
                .update(
                        context,
                        yearOf(work),
                        NO_BUDGET,
                        budget -> new YearBudget(
                                budget.maximum(),
                                budget.reserved().minus(old.reserved()).plus(next.reserved()),
                                budget.spent().minus(old.spent()).plus(next.spent())));
    }

    private static BudgetYear yearOf(WorkRow work) {
        return new BudgetYear(work.client(), work.entry().period().getYear());
    }
}
