package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.DeviceLog.DeviceView;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Staff;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Operations and views for the care UI. Durations are in quarter hours, and a case's id is its dossier id. */
public final class CareOperations {
    private CareOperations() {}

    /** Returns the options for the office's forms. */
    public record CareChoices() implements Operation.Read<CareOptions> {}

    /**
     * The insurers with an agreement, and the staff who have ever signed in as carer or midwife.
     *
     * @param colleagues the other care organisations of these insurers
     */
    public record CareOptions(
            List<CareParty> insurers, List<CareParty> colleagues, List<Staff> carers, List<Staff> midwives) {}

    /** An organisation's ledger name and display name. */
    public record CareParty(String id, String name) {}

    /** Opens a case. {@link SendCareLetter} then gives the mother access. */
    public record OpenCareCase(Mother mother, Assessment assessment, CareTeam team)
            implements Operation.Write<CaseView> {}

    /** Opens a case from the handover identified by a printed code. */
    public record TakeOverCare(
            @MaxBytes(64) String from, @MaxBytes(64) String handover, CareTeam team)
            implements Operation.Write<CaseView> {}

    /**
     * Prepares the order for a letter to the case's address. Once it is used, it ends the previous phone.
     *
     * @param language {@code nl} or {@code en}
     * @param atDesk whether the preparer and the approver each hand over a share of the code instead
     */
    public record SendCareLetter(Hash id, @MaxBytes(2) String language, boolean atDesk)
            implements Operation.Write<CareLetterOrder> {}

    /** The order for a letter, and at a desk the preparer's share of its code. */
    public record CareLetterOrder(Orders.Draft order, Optional<String> share) {
        /** Omits the share, which must not be logged. */
        @Override
        public String toString() {
            return "the order for a letter";
        }
    }

    /** Applies steps atomically. */
    public record ChangeCare(Hash id, @MaxItems(20) List<CareStep> steps) implements Operation.Write<CaseView> {}

    /** Searches the office's cases by name or number. An empty query returns open and unbilled cases. */
    public record ListCareCases(@MaxBytes(100) String search) implements Operation.Read<List<CaseView>> {}

    /** Lists the calling carer's or midwife's open cases, sorted by name so that their order on screen is stable. */
    public record MyCareCases() implements Operation.Read<List<CaseView>> {}

    /** One case. */
    public record ShowCareCase(Hash id) implements Operation.Read<CaseView> {}

    /** Prepares the order that erases a case. */
    public record EraseCareCase(Hash id) implements Operation.Write<Orders.Draft> {}

    /** The view of a case shared by all readers. The last component is only returned to the office. */
    public record CaseView(
            Hash id,
            Hash onLedger,
            String name,
            Address address,
            LocalDate due,
            Phase phase,
            boolean hasConsent,
            IndicationView indication,
            CareHours hours,
            List<VisitView> visits,
            Optional<OfficeFacts> office) {}

    /** The indication, with the names of the midwives. */
    public record IndicationView(
            Assessment assessment,
            Optional<LocalDate> born,
            Optional<LocalDate> lastDay,
            List<LocalDate> hospital,
            List<ExtraView> extras) {}

    /** Extra hours attested by a midwife. */
    public record ExtraView(int quarters, String reason, String midwife, Instant at) {}

    /** The balance: indicated + extra - hospital - elsewhere - accepted - waiting = left. */
    public record CareHours(
            int indicated, int extra, int hospital, int elsewhere, int accepted, int waiting, int left) {}

    /**
     * A care log line.
     *
     * @param counts whether this is the billable line for its visit
     * @param silentFrom when it is tacitly accepted, unless the ledger is stopped in the meantime
     */
    public record VisitView(VisitLine line, String carer, boolean counts, Optional<Instant> silentFrom) {}

    /**
     * Details for the office only.
     *
     * @param moveTo the organisation the mother wants to transfer to
     * @param held why a closed case is excluded from the next work statement
     */
    public record OfficeFacts(
            CareParty insurer,
            String insured,
            CareTeam team,
            MotherAccess access,
            Optional<CareParty> moveTo,
            Optional<String> handover,
            Billing billing,
            Optional<LineFault> held) {}

    /** The state of a mother's letter and phone, as the first of these that applies. */
    public enum AccessState {
        /** She has reported a phone as not hers. The case can only be settled on paper. */
        CONTESTED,
        /** A letter awaits a colleague's approval. */
        AWAITS_APPROVAL,
        /** No letter has been approved. */
        NO_LETTER,
        /** The address or policy has changed since the latest letter. */
        OUTDATED,
        /** The latest letter has not been used. */
        SENT,
        /** She has refused the latest letter, or the office has blocked it or her phone. */
        BLOCKED,
        /** Her phone works. */
        ON_PHONE
    }

    /**
     * A mother's access to her case.
     *
     * @param letters the number of approved letters
     * @param notBilledUntil the end of a running period for contesting her new phone
     */
    public record MotherAccess(
            AccessState state, int letters, List<DeviceView> phones, Optional<Instant> notBilledUntil) {}

    /**
     * The billing progress of a case.
     *
     * @param rounds the number of accepted work statements that include it
     * @param quarters the quarter-hours billed in them
     * @param isUnderWay whether another work statement is awaiting a decision
     */
    public record Billing(int rounds, int quarters, boolean isUnderWay) {}

    /** Binds the caller's letter to a phone key. Idempotent. Returns no data, because the phone's account appears on the ledger. */
    public record UseCareLetter(AccountId phone) implements Operation.Write<Void> {}

    /**
     * Reports newer letters and phones as not the mother's, and blocks them. The caller is her present or former phone, or the code
     * in the notice about a phone. If such a phone exists, the case is no longer billed, and the insurer is told
     * if it was.
     */
    public record ContestCareLetter() implements Operation.Write<Void> {}

    /** Returns the case linked to the caller's phone. */
    public record MyCare() implements Operation.Read<MotherView> {}

    /** A long poll for the {@link MotherView#version}. It may return {@code seen}; the phone then asks again. */
    public record WatchMyCare(int seen) implements Operation.Read<Integer> {}

    /** Gives consent and accepts or rejects visits. The consent covers the insurer and the resulting log summary. */
    public record SignCareLog(@MaxItems(50) List<VisitAnswer> answers, Signed<CareConsent> consent)
            implements Operation.Write<MotherView> {}

    /** The mother's answer to a line. */
    public record VisitAnswer(Hash line, boolean isAccepted) {}

    /** Withdraws consent: no visit is entered, no response period runs, and nothing more is sent to the insurer. */
    public record WithdrawCareConsent() implements Operation.Write<MotherView> {}

    /** Consents to a handover to the consent's recipient. An empty value withdraws the consent. */
    public record WishCareMove(Optional<Signed<CareConsent>> consent) implements Operation.Write<MotherView> {}

    /**
     * A case, with all the data the mother's phone needs to compute what it signs.
     *
     * @param version of the case, for {@link WatchMyCare}
     * @param colleagues the organisations she can transfer to
     * @param unusedLetter when a newer letter was made that can end this phone
     * @param canConsent false after a withdrawal on an earlier phone
     */
    public record MotherView(
            CaseView care,
            int version,
            String supplier,
            CareParty insurer,
            String insured,
            Hash salt,
            Hash secret,
            List<CareParty> colleagues,
            Optional<CareParty> moveTo,
            Optional<String> handover,
            List<DeviceView> phones,
            Optional<Instant> unusedLetter,
            boolean canConsent) {}
}
