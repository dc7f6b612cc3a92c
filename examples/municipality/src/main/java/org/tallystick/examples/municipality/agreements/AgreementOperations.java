package org.tallystick.examples.municipality.agreements;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWord;
import org.tallystick.contracts.agreement.TermsRecords.TermsConsent;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Operations on agreements. Staff and outside suppliers can read; committing a member needs four-eyes approval by budget holders. */
public final class AgreementOperations {
    private AgreementOperations() {}

    /**
     * The next version of an agreement, with its wording.
     *
     * @param agreement for version 1, the hash of the terms
     */
    public record OfferedTerms(Hash agreement, int version, AgreementTerms terms, Wording wording) {}

    /** An agreement's status for one party. All but the first and last values are the contract's phases. */
    public enum AgreementStanding {
        /** Exists only in a pending order. */
        DRAFT,
        /** The first version is not fully signed. */
        PROPOSED,
        /** Declined or withdrawn by a party. */
        DECLINED,
        /** Signed, but not yet started. */
        SIGNED,
        /** Work statements can be submitted. */
        RUNNING,
        /** The maximum amount has been spent. */
        EXHAUSTED,
        /** The end date has passed. */
        ENDED,
        /** Another organisation has replaced this party. */
        TRANSFERRED
    }

    /** Who must act next. */
    public enum SigningTurn {
        /** No action is pending. */
        NONE,
        /** The caller's party must sign or decline. */
        OWN_PARTY,
        /** A second budget holder must approve an order. */
        COLLEAGUE,
        /** Another party must sign. */
        OTHER_PARTY
    }

    /** Lists the agreements of the caller's party, pending ones first. */
    public record ListAgreements() implements Operation.Read<List<ListedAgreement>> {}

    /**
     * An item in the list of agreements.
     *
     * @param title absent if the wording is missing or invalid
     * @param other the counterparty's name
     */
    public record ListedAgreement(
            Hash id,
            Optional<String> title,
            boolean isClient,
            String other,
            LocalDate firstDay,
            LocalDate lastDay,
            Amount maximum,
            AgreementStanding standing,
            SigningTurn turn) {}

    /** Counts the proposals that the caller's party has yet to sign. */
    public record CountProposals() implements Operation.Read<Integer> {}

    /** Returns one version of an agreement. Defaults to the version awaiting signature, or else the latest signed version. */
    public record ShowAgreement(Hash id, Optional<Integer> version) implements Operation.Read<AgreementView> {}

    /**
     * One party's view of an agreement.
     *
     * @param row absent for a draft, or if the party has left the agreement
     * @param versions the versions this party has signed or been asked to sign, oldest first
     * @param order this organisation's pending order
     * @param maySign whether the caller is a budget holder or an external supplier
     * @param yearWithoutBudget the year in which the next work falls, if the client has not set a budget for it
     */
    public record AgreementView(
            Hash id,
            Party me,
            AgreementStanding standing,
            SigningTurn turn,
            Optional<AgreementRow> row,
            List<Integer> versions,
            TermsChange shown,
            Optional<Summary> order,
            boolean maySign,
            Optional<Integer> yearWithoutBudget,
            LocalDate today) {}

    /** A version, plus the previous version if the caller's party signed it. */
    public record TermsChange(Optional<TermsView> before, TermsView after) {}

    /**
     * The data needed to render the text of a version.
     *
     * @param state absent while it is not on the ledger
     * @param fault the reason why there is no wording
     * @param parties the client, the supplier, and in a transfer the party that leaves
     */
    public record TermsView(
            int version,
            AgreementTerms terms,
            Hash hash,
            Optional<TermsState> state,
            Optional<Wording> wording,
            Optional<String> fault,
            List<SigningParty> parties) {}

    /**
     * A party to a version.
     *
     * @param particulars the party's details at proposal time; absent for another organisation's external supplier
     * @param persons the two signers of the party's order. A node knows only the names of its own staff
     */
    public record SigningParty(
            Party party, Optional<Particulars> particulars, Optional<TermsConsent> consent, List<String> persons) {}

    /** Returns the text for a call in an order, using the given terms or, if absent, the on-chain version. */
    public record ShowTerms(Hash agreement, int version, Optional<AgreementTerms> terms)
            implements Operation.Read<TermsChange> {}

    /** Dry run of {@link ProposeAgreement}: applies the same validation and returns the text. */
    public record CheckTerms(OfferedTerms offer) implements Operation.Read<TermsChange> {}

    /** Sends the wording to the other parties, and prepares the order that proposes an agreement, amendment or transfer. */
    public record ProposeAgreement(OfferedTerms offer) implements Operation.Write<Draft> {}

    /** Validates and copies the wording of the proposal with this hash, and prepares the order that signs it. */
    public record SignAgreement(Hash agreement, int version, Hash hash) implements Operation.Write<Draft> {}

    /** Declines or withdraws a proposal. A single budget holder can do this, since it creates no obligation. */
    public record DeclineAgreement(Hash agreement, int version, Hash hash) implements Operation.Write<Void> {}

    /** Prepares the order that terminates an agreement on a given day, or after its notice period if that is later. */
    public record GiveNotice(Hash agreement, LocalDate lastDay) implements Operation.Write<Draft> {}

    /** Relays an outside supplier's signed acceptance, rejection or notice. */
    public record SendSupplierWord(Signed<SupplierWord> signed) implements Operation.Write<Void> {}
}
