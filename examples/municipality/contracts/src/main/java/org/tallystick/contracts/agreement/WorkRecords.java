package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.TermsRecords.CENTS;

import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.Unit;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** The records of {@link Agreement} for work statements and credits. */
public final class WorkRecords {
    /** The maximum number of work statements per call and per invoice. */
    public static final int MAX_WORKS = 50;

    private WorkRecords() {}

    /** The list in the terms that an item refers to. */
    public enum ItemKind {
        RATE,
        MILESTONE
    }

    /**
     * A quantity at one rate, or a milestone.
     *
     * @param index the zero-based position in the terms
     * @param hundredths the quantity in hundredths of a unit, from 1 to 100 million. A milestone is 100 and may be credited in
     *     part
     */
    public record WorkItem(ItemKind kind, int index, long hundredths) {
        /** Creates an item for a quantity at the given rate. */
        public static WorkItem rate(int index, long hundredths) {
            return new WorkItem(ItemKind.RATE, index, hundredths);
        }

        /** A whole milestone. */
        public static WorkItem milestone(int index) {
            return new WorkItem(ItemKind.MILESTONE, index, 100);
        }

        /** The quantity times a price, rounded once, half away from zero. */
        public Amount at(Amount price) {
            return price.times(hundredths, 100, RoundingMode.HALF_UP);
        }
    }

    /**
     * A priced item: one invoice line.
     *
     * @param amount the item's value {@link WorkItem#at} the price. A subsequent credit on the same item may differ by a cent,
     *     so that its credits add up to exactly the billed amount
     */
    public record PricedItem(
            WorkItem item,
            @Unit(CENTS) Amount price,
            @Unit(CENTS) Amount amount) {}

    /**
     * The content of a work statement or a credit. Its hash is its id, so a signature over the id covers all of it.
     *
     * @param version of the terms: the active one; for a credit that of the statement
     * @param period its first month; for a credit that of the statement
     * @param subject a keyed hash of the worker, of whom a period has one statement. Ignored for a milestone and a credit
     * @param items rates in ascending order, or one milestone
     * @param lines a salted commitment to the lines about people
     * @param dossier where the client's node finds those lines
     * @param credits for a credit, the billed statement that it lowers
     * @param cases for care, the cases that it bills
     */
    public record WorkEntry(
            Hash agreement,
            int version,
            YearMonth period,
            Hash subject,
            @MaxItems(16) List<WorkItem> items,
            Hash lines,
            Hash dossier,
            Optional<Hash> credits,
            @MaxItems(50) List<Hash> cases) {
        /** Copies the lists. */
        public WorkEntry {
            items = List.copyOf(items);
            cases = List.copyOf(cases);
        }

        /** Returns the work statement's id, which is never reused. */
        public Hash id() {
            return AgreementHashes.of(this);
        }

        /** Whether this entry credits another work statement. */
        public boolean isCredit() {
            return credits.isPresent();
        }

        /** Prices the items of a work statement (not a credit) at the rates of its year; reverts if an item is not in the terms. */
        public List<PricedItem> priced(AgreementTerms terms) throws ContractRevert {
            return Pricing.ofWork(this, terms);
        }
    }

    /** The state of a work statement or a credit. */
    public enum WorkState {
        /** Awaiting approval by a second person at the supplier. */
        PREPARED,
        /** The supplier has signed, and the amount is reserved. */
        APPROVED,
        /** The client's node has checked and copied the lines. */
        ACKNOWLEDGED,
        /** The tacit acceptance period is running. */
        NOTICED,
        /** Awaiting invoicing. */
        ACCEPTED,
        /** It is on an invoice or a credit note. */
        BILLED,
        /** Disputed by the client. The supplier corrects or withdraws it. */
        DISPUTED,
        /** It was disputed or outdated, and another work statement has replaced it. */
        CORRECTED,
        /** The supplier has withdrawn it. */
        WITHDRAWN,
        /** The terms were amended before the client accepted it. */
        OUTDATED;

        /** Whether the supplier has signed, and the client has not responded. */
        public boolean awaitsClient() {
            return this == APPROVED || this == ACKNOWLEDGED || this == NOTICED;
        }

        /** Whether either party has yet to sign. */
        public boolean isOpen() {
            return this == PREPARED || awaitsClient();
        }
    }

    /** The client's reason for a dispute. Its node can raise only the last two automatically. */
    public enum DisputeGround {
        QUANTITY,
        RATE,
        NOT_DELIVERED,
        PERIOD,
        BOOKING,
        DUPLICATE,
        OTHER,
        LINES_MISSING,
        LINES_DIFFER
    }

    /** A dispute: its ground, and the id of a dossier with the client's explanation. */
    public record Objection(DisputeGround ground, Optional<Hash> note) {}

    /** The signer's key and pseudonym within the organisation. An outside supplier's pseudonym is its key hash. */
    public record Signoff(AccountId key, Hash person, Instant at) {}

    /**
     * The audit trail of a work statement.
     *
     * @param approver of the supplier; an outside supplier is its own
     * @param decider the client's person who accepted or disputed it; empty if decided tacitly or by the client's node
     * @param decided when it was accepted or disputed
     */
    public record WorkTrail(
            Signoff preparer,
            Optional<Signoff> approver,
            Optional<Instant> acknowledged,
            Optional<Instant> noticed,
            Optional<Signoff> decider,
            Optional<Instant> decided) {}

    /** Identifies an invoice or credit note. Each supplier has one series per year, numbered consecutively from 1. */
    public record InvoiceId(Party supplier, int year, int number) {
        /** Returns the number as printed on the invoice, such as {@code 2027-00012}. */
        public String printed() {
            String digits = Integer.toString(number);
            return year + "-" + "00000".substring(Math.min(digits.length(), 5)) + digits;
        }
    }

    /**
     * A row of the table {@code works}: a work statement or a credit. Both have positive amounts.
     *
     * @param host the member whose node acts for the supplier
     * @param corrects the work statement of the same subject that it replaced
     * @param due when the next scheduled call is due. For {@code NOTICED}, the tacit acceptance deadline minus
     *     {@link TimeStopped}
     * @param credited the credited part of each item; empty before the first credit note
     */
    public record WorkRow(
            WorkEntry entry,
            Party client,
            Party supplier,
            @MaxBytes(64) String host,
            List<PricedItem> priced,
            @Unit(CENTS) Amount amount,
            Optional<Hash> corrects,
            WorkState state,
            WorkTrail trail,
            Optional<Objection> objection,
            Optional<Instant> due,
            Optional<InvoiceId> invoice,
            List<PricedItem> credited) {
        /** Returns the amount of a billed work statement that can still be credited. */
        public Amount uncredited() {
            return amount.minus(Pricing.total(credited));
        }

        /** Prices a credit for items of this work statement. Reverts if it exceeds the remaining amount. */
        public List<PricedItem> credit(List<WorkItem> items) throws ContractRevert {
            return Pricing.ofCredit(items, this);
        }
    }

    /** The signed statement with which a person at the supplier prepares work statements or credits. */
    public record WorkList(
            @MaxItems(MAX_WORKS) List<WorkEntry> entries,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /** A decision on a work statement. The supplier makes the first two, and the client the others. */
    public enum WorkDecision {
        APPROVE,
        WITHDRAW,
        ACCEPT,
        DISPUTE
    }

    /**
     * A person's signed decision on work statements or credits.
     *
     * @param total the sum of their amounts
     * @param objection for a dispute, and for nothing else
     */
    public record WorkVerdict(
            WorkDecision decision,
            @MaxItems(MAX_WORKS) List<Hash> works,
            @Unit(CENTS) Amount total,
            Optional<Objection> objection,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /**
     * The clerk of the supplier's host relays new work statements, atomically. Those of an external supplier are approved
     * immediately. A work statement corrects the previous one for its subject, if that is disputed, withdrawn, outdated or
     * fully credited.
     */
    public record PrepareWork(Signed<WorkList> signed) implements Call<Void> {}

    /**
     * Relays a verdict, which is applied atomically. An approval or acceptance must be sent by a clerk of the signer's party;
     * any account may relay a dispute or withdrawal. Accepting a credit issues its credit note.
     */
    public record DecideWork(Signed<WorkVerdict> signed) implements Call<Void> {}

    /** Confirms that the client's clerk has read, checked and copied the lines of approved work statements. */
    public record AcknowledgeWork(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void> {}

    /** Disputes approved work statements whose lines are missing or differ from the signed ones. Sent by the client's clerk. */
    public record RejectLines(@MaxItems(MAX_WORKS) List<Hash> works, boolean missing) implements Call<Void> {}

    /** A scheduled call that a service submits automatically when it is due. */
    public sealed interface ScheduledWorkCall extends Call<Void>
            permits AnnounceSilence, AcceptBySilence, PostponeSilence, InvoiceRecords.IssueInvoice {}

    /** The clerk of either party gives notice that acknowledged work statements will be accepted tacitly. */
    public record AnnounceSilence(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void>, ScheduledWorkCall {}

    /** Accepts work statements whose tacit acceptance period has expired. Any account may call it. */
    public record AcceptBySilence(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void>, ScheduledWorkCall {}

    /**
     * The supplier's clerk defers by a day the due work statements that cannot currently be accepted tacitly, so that they do
     * not block others in {@link ErrandsOf}. Other work statements are unchanged.
     */
    public record PostponeSilence(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void>, ScheduledWorkCall {}

    /** Queries a work statement or credit. */
    public record WorkOf(Hash work) implements Query<Optional<WorkRow>> {}

    /**
     * Finds the latest work statement with an entry's subject or milestone or, for a credit, the latest credit on the same
     * statement.
     */
    public record WorkInPlaceOf(WorkEntry entry) implements Query<Optional<Hash>> {}

    /**
     * Returns, for a keeper, the calls that are due for the work of a member and its external suppliers. A notice is due a day
     * after the acknowledgement. Query again after submitting the calls.
     */
    public record ErrandsOf(Party host, Instant now) implements Query<List<ScheduledWorkCall>> {}

    /** Returns the total time for which the contract has been paused. */
    public record TimeStopped(Instant now) implements Query<Duration> {}

    /** There is no such work statement. */
    public record NoWork() implements Reason {}

    /** The work statement is not in the required state. */
    public record WrongWorkState(WorkState state) implements Reason {}

    /** The subject or milestone already has a work statement, or the statement already has an open credit. */
    public record StatedTwice() implements Reason {}

    /** The work statement does not refer to the active version. */
    public record TermsAmended(int version) implements Reason {}

    /** No period of the agreement starts in this month, or the period has not started yet. */
    public record NoSuchPeriod() implements Reason {}

    /** The year of the work is closed. */
    public record AfterCutOff(LocalDate lastDay) implements Reason {}

    /** The items are empty, out of order, out of range, of zero value, or not defined in the terms. */
    public record WrongItems() implements Reason {}

    /** The amount exceeds what remains of the agreement's maximum. */
    public record AboveAgreed(@Unit(CENTS) Amount left) implements Reason {}

    /** The amount exceeds the client's remaining budget for the year; an unset budget is zero. */
    public record AboveYearBudget(int year, @Unit(CENTS) Amount left) implements Reason {}

    /** The supplier has 200 open work statements under this agreement, or 500 accepted but uninvoiced ones. */
    public record TooManyOpen() implements Reason {}

    /** The signer does not currently have a suitable role at the party. */
    public record NotInFunction(Party party) implements Reason {}

    /** The signer has no confirmed device. */
    public record UnconfirmedDevice() implements Reason {}

    /** With what the signer has signed for the same agreement and period, the amount exceeds the mandates of the signer's roles. */
    public record BeyondMandate(@Unit(CENTS) Amount maximum) implements Reason {}

    /** A work statement cannot be approved by the person who prepared it. */
    public record PreparerApproves() implements Reason {}

    /** The list is empty, its total does not match, or the objection is inconsistent with the decision. */
    public record WrongVerdict() implements Reason {}

    /** Tacit acceptance does not apply to credits, or beyond the per-period limit in the terms. */
    public record BeyondSilence() implements Reason {}

    /** The tacit acceptance period, or the billing period, has not ended. */
    public record NotYetDue(Instant due) implements Reason {}

    /** A credit must reference a billed work statement with the same agreement, version and period. */
    public record NotBilled() implements Reason {}

    /** A credit exceeds the billed, not yet credited quantity of an item. */
    public record AboveBilled() implements Reason {}
}
