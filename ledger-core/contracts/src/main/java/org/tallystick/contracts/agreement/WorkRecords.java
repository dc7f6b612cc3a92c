package org.tallystick.contracts.agreement;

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
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** The records of {@link Agreement} for statements of work and for credits. */
public abstract class WorkRecords extends TermsRecords {
    /** The most statements in one call, and on one invoice. */
    public static final int MAX_WORKS = 50;

    WorkRecords(String id, int version) {
        super(id, version);
    }

    /** Which list of the terms has an item. */
    public enum ItemKind {
        RATE,
        MILESTONE
    }

    /**
     * A quantity of one rate, or a milestone.
     *
     * @param index the position in the terms, from 0
     * @param hundredths of a unit, from 1 to 100 million. A milestone is 100, and a credit can take a part of that
     */
    public record WorkItem(ItemKind kind, int index, long hundredths) {
        /** A quantity of a rate. */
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
     * An item with its price: one line of an invoice.
     *
     * @param amount {@link WorkItem#at} the price. A further credit on one item can differ from that by a cent, so that all
     *     its credits add up to exactly what was billed
     */
    public record PricedItem(
            WorkItem item,
            @Unit(CENTS) Amount price,
            @Unit(CENTS) Amount amount) {}

    /**
     * The content of a statement or a credit. Its hash is its id, so a signature over the id binds all of it.
     *
     * @param version of the terms: the one in force; for a credit that of the statement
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

        /** The id of the statement. None is used twice. */
        public Hash id() {
            return AgreementHashes.of(this);
        }

        /** Whether it lowers another statement. */
        public boolean isCredit() {
            return credits.isPresent();
        }

        /** The items of a statement that is no credit, at the prices of its year; reverts if the terms lack one. */
        public List<PricedItem> priced(AgreementTerms terms) throws ContractRevert {
            return Pricing.ofWork(this, terms);
        }
    }

    /** Where a statement or a credit is. */
    public enum WorkState {
        /** It waits for a second person of the supplier. */
        PREPARED,
        /** The supplier has signed, and the amount is reserved. */
        APPROVED,
        /** The client's node has checked and copied the lines. */
        ACKNOWLEDGED,
        /** The term of silence runs. */
        NOTICED,
        /** It waits for its invoice. */
        ACCEPTED,
        /** It stands on an invoice or a credit note. */
        BILLED,
        /** The client objects. The supplier corrects or withdraws it. */
        DISPUTED,
        /** It was disputed or outdated, and another statement has taken its place. */
        CORRECTED,
        /** The supplier has taken it back. */
        WITHDRAWN,
        /** The terms were amended before the client accepted it. */
        OUTDATED;

        /** Whether the supplier has signed, and the client has not answered. */
        public boolean awaitsClient() {
            return this == APPROVED || this == ACKNOWLEDGED || this == NOTICED;
        }

        /** Whether one of the sides must still sign. */
        public boolean isOpen() {
            return this == PREPARED || awaitsClient();
        }
    }

    /** Why a client disputes. Its node alone can give only the last two. */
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

    /** A dispute: its ground, and the id of a dossier with the client's words. */
    public record Objection(DisputeGround ground, Optional<Hash> note) {}

    /** Who signed: the key, and the person's pseudonym in the organisation. That of an outside supplier is its key's hash. */
    public record Signoff(AccountId key, Hash person, Instant at) {}

    /**
     * Who has done what with a statement.
     *
     * @param approver of the supplier; an outside supplier is its own
     * @param decider the client's person who accepted or disputed it; empty if silence or the client's node did
     * @param decided when it was accepted or disputed
     */
    public record WorkTrail(
            Signoff preparer,
            Optional<Signoff> approver,
            Optional<Instant> acknowledged,
            Optional<Instant> noticed,
            Optional<Signoff> decider,
            Optional<Instant> decided) {}

    /** The series of a supplier has one year, and numbers invoices and credit notes from 1 without gaps. */
    public record InvoiceId(Party supplier, int year, int number) {
        /** The number as it stands on the invoice, such as {@code 2027-00012}. */
        public String printed() {
            String digits = Integer.toString(number);
            return year + "-" + "00000".substring(Math.min(digits.length(), 5)) + digits;
        }
    }

    /**
     * A row of the table {@code works}: a statement or, with a positive amount too, a credit.
     *
     * @param host the member whose node acts for the supplier
     * @param corrects the statement of the same subject whose place it has taken
     * @param due when the next errand is. For {@code NOTICED} it is the end of silence less {@link TimeStopped}
     * @param credited what credit notes have taken of each item; empty until one has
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
        /** What can still be credited of a billed statement. */
        public Amount uncredited() {
            return amount.minus(Pricing.total(credited));
        }

        /** What a credit of some items of this statement is worth now; reverts if that is more than is left. */
        public List<PricedItem> credit(List<WorkItem> items) throws ContractRevert {
            return Pricing.ofCredit(items, this);
        }
    }

    /** What a person of the supplier signs to prepare statements or credits. */
    public record WorkList(
            @MaxItems(MAX_WORKS) List<WorkEntry> entries,
            long number,
            Instant validUntil,
            Optional<AccountId> submitter)
            implements Statement {}

    /** The first two are the supplier's, the others the client's. */
    public enum WorkDecision {
        APPROVE,
        WITHDRAW,
        ACCEPT,
        DISPUTE
    }

    /**
     * What a person signs about statements or credits.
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
     * The clerk of the supplier's host relays new statements, all or none. Those of an outside supplier are approved at once.
     * A statement corrects the earlier one of its subject, if that is disputed, withdrawn, outdated or wholly credited.
     */
    public record PrepareWork(Signed<WorkList> signed) implements Call<Void> {}

    /**
     * Relays a verdict, all or none. To approve and to accept, the sender is the clerk of the signer's side; any account relays
     * a dispute or a withdrawal. A credit gets its credit note when it is accepted.
     */
    public record DecideWork(Signed<WorkVerdict> signed) implements Call<Void> {}

    /** The client's clerk has read, checked and copied the lines of approved statements. */
    public record AcknowledgeWork(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void> {}

    /** The client's clerk disputes approved statements whose lines are missing, or else differ from what was signed. */
    public record RejectLines(@MaxItems(MAX_WORKS) List<Hash> works, boolean missing) implements Call<Void> {}

    /** A call that a service makes by itself once it is due. */
    public sealed interface Errand extends Call<Void>
            permits AnnounceSilence, AcceptBySilence, PostponeSilence, InvoiceRecords.IssueInvoice {}

    /** The clerk of either side gives notice that silence will accept acknowledged statements. */
    public record AnnounceSilence(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void>, Errand {}

    /** Any account accepts statements whose term of silence is over. */
    public record AcceptBySilence(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void>, Errand {}

    /**
     * The supplier's clerk moves on by a day the errands of statements that are due, but that silence cannot take now. So they hide
     * no others from {@link ErrandsOf}. Other statements stay as they are.
     */
    public record PostponeSilence(@MaxItems(MAX_WORKS) List<Hash> works) implements Call<Void>, Errand {}

    /** A statement or a credit. */
    public record WorkOf(Hash work) implements Query<Optional<WorkRow>> {}

    /** The newest statement with the subject or milestone of an entry; for a credit, the newest on the same statement. */
    public record WorkInPlaceOf(WorkEntry entry) implements Query<Optional<Hash>> {}

    /**
     * For a keeper: what is due for the work that a member and its outside suppliers have done. It has a notice from a day
     * after the acknowledgement. Ask again after making these calls.
     */
    public record ErrandsOf(Party host, Instant now) implements Query<List<Errand>> {}

    /** For how long in all the contract has been stopped. */
    public record TimeStopped(Instant now) implements Query<Duration> {}

    /** There is no such statement. */
    public record NoWork() implements Reason {}

    /** The statement has gone another way. */
    public record WrongWorkState(WorkState state) implements Reason {}

    /** This subject or milestone has a statement already, or this statement an open credit. */
    public record StatedTwice() implements Reason {}

    /** The statement is not made under the version in force. */
    public record TermsAmended(int version) implements Reason {}

    /** The month begins no period of the agreement, or that period has not begun. */
    public record NoSuchPeriod() implements Reason {}

    /** The year of the work is closed. */
    public record AfterCutOff(LocalDate lastDay) implements Reason {}

    /** The items are empty, out of order, out of bounds, worth nothing, or not in the terms. */
    public record WrongItems() implements Reason {}

    /** The agreement has less room left. */
    public record AboveAgreed(@Unit(CENTS) Amount left) implements Reason {}

    /** The client's budget for the year has less room left; one that is not set has none. */
    public record AboveYearBudget(int year, @Unit(CENTS) Amount left) implements Reason {}

    /** The supplier has 200 open statements under this agreement, or 500 accepted ones wait for an invoice. */
    public record TooManyOpen() implements Reason {}

    /** The signer has no fitting function at the party now: has left, or never had one. */
    public record NotInFunction(Party party) implements Reason {}

    /** No confirmed device stands behind the signer. */
    public record UnconfirmedDevice() implements Reason {}

    /** The amount is above what the signer's functions may sign. */
    public record BeyondMandate(@Unit(CENTS) Amount maximum) implements Reason {}

    /** The person who has prepared a statement cannot approve it. */
    public record PreparerApproves() implements Reason {}

    /** The list is empty, its total is another, or the objection does not fit the decision. */
    public record WrongVerdict() implements Reason {}

    /** Silence accepts no credit, and no more of a period than the terms say. */
    public record BeyondSilence() implements Reason {}

    /** The term of silence, or the period, is not over. */
    public record NotYetDue(Instant due) implements Reason {}

    /** A credit must name a billed statement, with its agreement, version and period. */
    public record NotBilled() implements Reason {}

    /** A credit takes more of an item than was billed and not yet credited. */
    public record AboveBilled() implements Reason {}
}
