package org.tallystick.contracts.agreement;

import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** The {@link Agreement} records for parties, budgets and terms. All amounts are in cents, excluding VAT. */
public final class TermsRecords {
    static final String CENTS = "EUR/100";

    private TermsRecords() {}

    /** Identifies a member by name (also the scope of its roles), or a member's outside supplier, such as {@code delft/17}. */
    public record Party(@MaxBytes(84) String name) {
        /** Requires a name of 1 to 64 bytes, optionally followed by '/' and 1 to 19 digits. */
        public Party {
            ParticularsValidator.requireParty(name);
        }

        /** Returns the outside supplier with the given non-negative, client-assigned number. */
        public static Party outside(String client, long number) {
            return new Party(client + "/" + number);
        }

        /** Whether this is an outside supplier, which does not run a node. */
        public boolean isOutside() {
            return name.indexOf('/') >= 0;
        }

        /** Returns the member whose node acts for this party. */
        public String host() {
            return isOutside() ? name.substring(0, name.indexOf('/')) : name;
        }
    }

    /** The type of Dutch registration number: an OIN (20 digits) or a Chamber of Commerce number (8 digits). */
    public enum NumberKind {
        OIN,
        KVK
    }

    /**
     * The company details of a Dutch party, as shown on an invoice. The VAT number may be empty; numbers have no spaces or
     * lower-case letters.
     */
    public record Particulars(
            @Published @MaxBytes(100) String name,
            @Published @MaxBytes(100) String street,
            @Published @MaxBytes(16) String postcode,
            @Published @MaxBytes(60) String city,
            NumberKind kind,
            @MaxBytes(32) String number,
            @MaxBytes(32) String vatNumber,
            @MaxBytes(40) String iban) {
        /**
         * Returns why the contract would reject these details. A host also checks this before committing to an external
         * supplier's details.
         */
        public Optional<Reason> fault() {
            return ParticularsValidator.validate(this);
        }

        /** Returns the hash of these particulars with a random salt. */
        public Hash commitment(Hash salt) {
            return AgreementHashes.of(this, salt);
        }
    }

    /** The key of the {@code profiles} table. Versions start at 1. */
    public record ProfileId(Party party, int version) {}

    /** One version of a party's particulars. Only the commitment is stored for an outside supplier. Members use a zero salt. */
    public record ProfileRow(Optional<Particulars> particulars, Hash commitment, boolean hasVatNumber, Instant at) {}

    /** A row of {@code parties}: the latest profile version and, for an outside supplier, its key and last suspension, if any. */
    public record PartyRow(int version, Optional<AccountId> key, Optional<Instant> suspended) {}

    /** The key of the {@code budgets} table. */
    public record BudgetYear(Party party, int year) {}

    /** A client's budget for a year: the maximum, the amount reserved by approved work statements, and accepted minus credited. */
    public record YearBudget(
            @Unit(CENTS) Amount maximum,
            @Unit(CENTS) Amount reserved,
            @Unit(CENTS) Amount spent) {
        /** Returns the amount available for further work statements. */
        public Amount left() {
            return maximum.minus(reserved).minus(spent);
        }
    }

    /** The length of a billing period. A period is identified by its first month. */
    public enum Cycle {
        MONTH,
        QUARTER;

        /** Returns the period that contains a day. */
        public YearMonth periodOf(LocalDate day) {
            int month = day.getMonthValue();
            return YearMonth.of(day.getYear(), this == MONTH ? month : month - (month - 1) % 3);
        }

        /** Returns the last day of the period that contains a month. */
        public LocalDate endOf(YearMonth month) {
            return periodOf(month.atDay(1)).plusMonths(this == MONTH ? 0 : 2).atEndOfMonth();
        }
    }

    /** The EN 16931 VAT category codes for domestic work. All except {@code O} require the supplier's VAT number. */
    public enum VatCategory {
        /** The standard or reduced rate. */
        S,
        /** Zero rated. */
        Z,
        /** Exempt. The agreement's wording states the reason. */
        E,
        /** Reverse charge. The client needs a VAT number too. */
        AE,
        /** Outside the scope of VAT. The invoice shows no percentage and no VAT numbers. */
        O
    }

    /** A VAT category and percentage (at most two decimal places): 1 to 100 for {@code S}, and 0 otherwise. */
    public record Vat(VatCategory category, Decimal percent) {
        /** The VAT on the total of an invoice, rounded half away from zero. */
        public Amount on(Amount net) {
            return net.times(percent.times(100).toLong(RoundingMode.HALF_UP), 10_000, RoundingMode.HALF_UP);
        }
    }

    /** Rates rise by 0 to 25 percent on each 1 January after the base year. Milestones do not. */
    public record Indexing(Decimal percent, int baseYear) {
        /** No indexation. */
        public static final Indexing NONE = new Indexing(Decimal.ZERO, 2000);
    }

    /** The maximum total per period that one person in each role of a party may sign; zero for no mandate. */
    public record SigningLimits(
            @Unit(CENTS) Amount budgetHolder, @Unit(CENTS) Amount manager) {}

    /** Tacit acceptance terms: the days from notice to acceptance (0 for never), and the maximum so accepted per period. */
    public record Silence(int days, @Unit(CENTS) Amount maximum) {
        /** Disables tacit acceptance. */
        public static final Silence NEVER = new Silence(0, Amount.ZERO);
    }

    /**
     * The terms that all parties sign. Every number of days is from 0 to 366.
     *
     * @param lastDay less than 20 years after the first; both in the years 2000 to 2199
     * @param rates euros for one unit in the base year: whole cents, above 0, at most ten million
     * @param milestones their amounts, together at most the maximum
     * @param maximum of all work under all versions; at most ten thousand million euros
     * @param supplierMandates ignored for an outside supplier
     * @param cutOffDays how long after 31 December the supplier can still approve work of that year
     * @param billAtOnce false to bill after the period
     * @param minCases 0, or for care the minimum number of new cases per work statement: 3 to 50
     * @param wording a salted commitment to the full text, which the parties store off-chain
     */
    public record AgreementTerms(
            Party client,
            Party supplier,
            LocalDate firstDay,
            LocalDate lastDay,
            Cycle cycle,
            @MaxItems(16) List<Decimal> rates,
            @Unit(CENTS) @MaxItems(24) List<Amount> milestones,
            @Unit(CENTS) Amount maximum,
            Vat vat,
            Indexing indexing,
            SigningLimits clientMandates,
            SigningLimits supplierMandates,
            Silence silence,
            int noticeDays,
            int paymentDays,
            int cutOffDays,
            boolean billAtOnce,
            int minCases,
            Hash wording) {
        /** Copies the lists. */
        public AgreementTerms {
            rates = List.copyOf(rates);
            milestones = List.copyOf(milestones);
        }

        /** Returns the hash that a party signs. The first version's hash is the agreement's id. */
        public Hash hash() {
            return AgreementHashes.of(this);
        }

        /** Returns why the contract would reject these terms in any state. The methods below require valid terms. */
        public Optional<Reason> fault() {
            return AgreementTermsValidator.validate(this);
        }

        /**
         * Returns the price of the rate at a zero-based index for work in the given year. Each annual increase is rounded to
         * whole cents.
         */
        public Amount price(int rate, int year) {
            return Pricing.indexed(rates.get(rate), indexing, year);
        }

        /** Returns the last day on which the supplier can approve a year's work, if the contract has never been paused. */
        public LocalDate cutOff(int year) {
            return LocalDate.of(year, 12, 31).plusDays(cutOffDays);
        }
    }

    /** The state of a version. A superseded version stays {@code SIGNED}. */
    public enum TermsState {
        PROPOSED,
        SIGNED,
        DECLINED
    }

    /**
     * A party's signature: an order of {@code approvals} or, for an external supplier, the transaction that relayed its signed
     * statement.
     */
    public record TermsConsent(Party party, Hash order, Instant at) {}

    /** The key of an agreement version. Versions start at 1; the next proposal reuses a declined version's number. */
    public record TermsId(Hash agreement, int version) {}

    /**
     * One version of an agreement.
     *
     * @param leaving for a transfer, the party that is replaced
     * @param consents the consents given, starting with the proposer's
     */
    public record TermsVersion(
            AgreementTerms terms, Hash hash, TermsState state, Optional<Party> leaving, List<TermsConsent> consents) {
        /** The two or three parties that must sign. */
        public List<Party> signers() {
            return leaving.map(party -> List.of(terms.client(), terms.supplier(), party))
                    .orElse(List.of(terms.client(), terms.supplier()));
        }

        /** Whether this version is proposed and awaits the party's signature. */
        public boolean awaits(Party party) {
            return state == TermsState.PROPOSED
                    && signers().contains(party)
                    && consents.stream().noneMatch(consent -> consent.party().equals(party));
        }
    }

    /**
     * An agreement's totals: reserved pending the client's response; cumulative accepted and credited; invoices minus credit
     * notes.
     */
    public record WorkTotals(
            @Unit(CENTS) Amount reserved,
            @Unit(CENTS) Amount accepted,
            @Unit(CENTS) Amount credited,
            @Unit(CENTS) Amount billed) {
        /** Before any statement. */
        public static final WorkTotals NONE = new WorkTotals(Amount.ZERO, Amount.ZERO, Amount.ZERO, Amount.ZERO);

        /** Accepted less credited. */
        public Amount spent() {
            return accepted.minus(credited);
        }

        /** Returns the amount accepted but not yet invoiced. */
        public Amount unbilled() {
            return spent().minus(billed);
        }
    }

    /** A party's notice of termination. Amendments cannot revoke it. */
    public record Termination(Party by, LocalDate lastDay, Instant at) {}

    /** The phase of an agreement on a given day. A credit or a higher maximum ends {@code EXHAUSTED}. */
    public enum AgreementPhase {
        PROPOSED,
        DECLINED,
        SIGNED,
        RUNNING,
        EXHAUSTED,
        ENDED
    }

    /**
     * A row of the table {@code agreements}, with the parties and limits of the active version, or else of the first.
     *
     * @param state the state of the first version
     * @param version the active version; 0 until the first is signed
     * @param lastDay by the terms or by notice, whichever is earlier
     * @param stopped the contract's total paused time when the first version was proposed
     */
    public record AgreementRow(
            Party client,
            Party supplier,
            TermsState state,
            int version,
            LocalDate firstDay,
            LocalDate lastDay,
            Optional<Termination> notice,
            @Unit(CENTS) Amount maximum,
            WorkTotals totals,
            Duration stopped) {
        /** Returns the amount available for further work statements. */
        public Amount left() {
            return maximum.minus(totals.spent()).minus(totals.reserved());
        }

        /** Returns the phase on a given day. */
        public AgreementPhase phase(LocalDate today) {
            if (state != TermsState.SIGNED) {
                return state == TermsState.PROPOSED ? AgreementPhase.PROPOSED : AgreementPhase.DECLINED;
            } else if (today.isAfter(lastDay)) {
                return AgreementPhase.ENDED;
            } else if (totals.spent().equals(maximum)) {
                return AgreementPhase.EXHAUSTED;
            }
            return today.isBefore(firstDay) ? AgreementPhase.SIGNED : AgreementPhase.RUNNING;
        }

        AgreementRow with(WorkTotals next) {
            return new AgreementRow(
                    client, supplier, state, version, firstDay, lastDay, notice, maximum, next, stopped);
        }
    }

    /**
     * Publishes the next version of a member's particulars through its order. The governors may also call this to remove a
     * false claim to a number.
     */
    public record PublishParticulars(Party party, int version, Particulars particulars) implements Call<Void> {}

    /** Sets a client's annual budget through its order. The budget cannot be less than the amount reserved and spent. */
    public record SetYearBudget(
            Party party, int year, @Unit(CENTS) Amount maximum) implements Call<Void> {}

    /** Admits an outside supplier (version 1) through the host's order. Later versions change its particulars or key. */
    public record AdmitSupplier(Party party, int version, AccountId key, Hash commitment, boolean hasVatNumber)
            implements Call<Void> {}

    /** The host's clerk or order suspends an external supplier: its key cannot sign, and its work is not accepted tacitly. */
    @AllowedWhilePaused
    public record SuspendSupplier(Party party) implements Call<Void> {}

    /** Lifts a suspension through the host's order, unless it was renewed after the given time. */
    public record ReinstateSupplier(Party party, Instant suspended) implements Call<Void> {}

    /** Proposes and signs the next version through a member's order. Replacing one party makes it a transfer. */
    public record ProposeTerms(Party by, Hash agreement, int version, AgreementTerms terms) implements Call<Void> {
        /** Creates the proposal for a new agreement, whose id is the hash of these terms. */
        public static ProposeTerms first(Party by, AgreementTerms terms) {
            return new ProposeTerms(by, terms.hash(), 1, terms);
        }
    }

    /** An action that a member takes by an order, and an external supplier by a {@link SupplierWord}. */
    public sealed interface PartyAct permits SignTerms, DeclineTerms, EndAgreement {
        /** The acting party. */
        Party by();
    }

    /**
     * Signs the proposal with exactly this hash. With the last signature it takes effect, and all open work statements become
     * outdated.
     */
    public record SignTerms(Party by, Hash agreement, int version, Hash hash) implements Call<Void>, PartyAct {}

    /** Declines a proposal, or withdraws the party's own. A member's clerk may do this alone. */
    public record DeclineTerms(Party by, Hash agreement, int version, Hash hash) implements Call<Void>, PartyAct {}

    /** Gives notice. The agreement ends on the given day or at the end of its notice period, whichever is later. */
    public record EndAgreement(Party by, Hash agreement, LocalDate lastDay) implements Call<Void>, PartyAct {}

    /** An external supplier's signed statement. */
    public record SupplierWord(PartyAct act, long number, Instant validUntil, Optional<AccountId> submitter)
            implements Statement {}

    /** Relays an external supplier's signed statement. Any account may call it. */
    public record RelaySupplier(Signed<SupplierWord> signed) implements Call<Void> {}

    /** A party. */
    public record PartyOf(Party party) implements Query<Optional<PartyRow>> {}

    /** Queries one version of a party's particulars. */
    public record ProfileOf(Party party, int version) implements Query<Optional<ProfileRow>> {}

    /** Looks up a member's outside supplier by its current key, including suspended suppliers. */
    public record SupplierWithKey(Party host, AccountId key) implements Query<Optional<Party>> {}

    /** A client's budget. */
    public record YearBudgetOf(Party party, int year) implements Query<Optional<YearBudget>> {}

    /** Returns an agreement. A pending amendment is the version after the active one. */
    public record AgreementOf(Hash agreement) implements Query<Optional<AgreementRow>> {}

    /** Queries one version of an agreement. */
    public record TermsOf(Hash agreement, int version) implements Query<Optional<TermsVersion>> {}

    /** A version has taken effect. */
    public record TermsSigned(Hash agreement, int version) implements Event {}

    /** A name or a part of an address is blank, or has a control character. */
    public record WrongAddress() implements Reason {}

    /** The OIN does not have exactly 20 digits. */
    public record WrongOin() implements Reason {}

    /** The chamber of commerce number does not have exactly 8 digits. */
    public record WrongKvk() implements Reason {}

    /** The VAT number does not match the format {@code NL123456789B01}. */
    public record WrongVatNumber() implements Reason {}

    /** The IBAN is mistyped, or outside SEPA. */
    public record WrongIban() implements Reason {}

    /** Another member has published this OIN or KvK number. */
    public record NumberTaken(Party party) implements Reason {}

    /** The key belongs or belonged to another outside supplier of this host. */
    public record KeyTaken() implements Reason {}

    /** The VAT category requires this party's VAT number. Once provided, the number cannot be removed. */
    public record VatNumberNeeded(Party party) implements Reason {}

    /** The party has no particulars. */
    public record UnknownParty(Party party) implements Reason {}

    /** The outside supplier is suspended. */
    public record SupplierSuspended() implements Reason {}

    /** The version or suspension in the call is not the one that the ledger expects. */
    public record OutOfDate() implements Reason {}

    /** The client must be a member, and the supplier another member or the client's own outside supplier. */
    public record WrongParties() implements Reason {}

    /** A date or a number of days is out of bounds. */
    public record WrongDates() implements Reason {}

    /** A rate, milestone, maximum or the indexing is out of bounds. */
    public record WrongPrices() implements Reason {}

    /** A rate is not a whole number of cents. */
    public record FractionOfCent() implements Reason {}

    /** The percentage is invalid for the VAT category. */
    public record WrongVat() implements Reason {}

    /** A party has no role with a mandate. */
    public record NoMandates() implements Reason {}

    /** The signer is not one of the parties. */
    public record NotAParty() implements Reason {}

    /** No such agreement is in effect. */
    public record NoAgreement() implements Reason {}

    /** No proposal with this version and hash is pending for this party. */
    public record NoSuchProposal() implements Reason {}

    /** The agreement already has an open proposal, or the proposer has 64 open proposals with one party. */
    public record ProposalsOpen() implements Reason {}

    /** An amendment changes the cycle, the kind of work or both parties, or leaves out accepted work. */
    public record WrongAmendment() implements Reason {}

    /** A maximum or budget would fall below the amount already committed. */
    public record BelowAccepted(@Unit(CENTS) Amount amount) implements Reason {}

    /** The period or notice falls after the end of the agreement. */
    public record AfterEnd(LocalDate lastDay) implements Reason {}

    /** The same key or person acts for both sides. */
    public record BothSides() implements Reason {}
}
