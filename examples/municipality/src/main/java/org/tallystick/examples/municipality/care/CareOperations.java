package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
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
import org.tallystick.examples.municipality.statements.LineFault;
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

    /** An organisation by its name on the ledger, and as it calls itself. */
    public record CareParty(String id, String name) {}

    /** Opens a case. The code of the mother's letter has this account. */
    public record OpenCareCase(Mother mother, Assessment assessment, CareTeam team, AccountId code)
            implements Operation.Write<CaseView> {}

    /** Opens a case from the handover with a printed code. */
    public record TakeOverCare(
            @MaxBytes(64) String from, @MaxBytes(64) String handover, CareTeam team, AccountId code)
            implements Operation.Write<CaseView> {}

    /** Applies steps atomically. */
    public record ChangeCare(Hash id, @MaxItems(20) List<CareStep> steps) implements Operation.Write<CaseView> {}

    /** The office's cases with a name or number; without a search those that are open or not yet billed. */
    public record ListCareCases(@MaxBytes(100) String search) implements Operation.Read<List<CaseView>> {}

    /** Lists the calling carer's or midwife's open cases, sorted by name so that their order on screen is stable. */
    public record MyCareCases() implements Operation.Read<List<CaseView>> {}

    /** One case. */
    public record ShowCareCase(Hash id) implements Operation.Read<CaseView> {}

    /** Prepares the order that erases a case. */
    public record EraseCareCase(Hash id) implements Operation.Write<Orders.Draft> {}

    /** A case as all its readers see it; only the office gets the last part. */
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

    /** The sum: indicated + extra - hospital - elsewhere - accepted - waiting = left. */
    public record CareHours(
            int indicated, int extra, int hospital, int elsewhere, int accepted, int waiting, int left) {}

    /**
     * A line of the log.
     *
     * @param counts whether it is the line of its visit that can be billed
     * @param silentFrom when it counts without an answer, unless the ledger is stopped meanwhile
     */
    public record VisitView(VisitLine line, String carer, boolean counts, Optional<Instant> silentFrom) {}

    /**
     * What only the office needs.
     *
     * @param moveTo the organisation to which the mother wants to move
     * @param held why a closed case stays out of the next statement
     */
    public record OfficeFacts(
            CareParty insurer,
            String insured,
            CareTeam team,
            int letters,
            boolean hasPhone,
            Optional<CareParty> moveTo,
            Optional<String> handover,
            Billing billing,
            Optional<LineFault> held) {}

    /**
     * How far a case has been billed.
     *
     * @param rounds the accepted statements that name it
     * @param quarters what these have billed of it
     * @param isUnderWay whether a further statement waits for a decision
     */
    public record Billing(int rounds, int quarters, boolean isUnderWay) {}

    /** Binds the caller's letter to a phone key. Idempotent. Returns no data, because the phone's account appears on the ledger. */
    public record UseCareLetter(AccountId phone) implements Operation.Write<Void> {}

    /** The case of the caller's phone. */
    public record MyCare() implements Operation.Read<MotherView> {}

    /** Gives consent, and answers visits. The consent names the insurer, and the summary of the log after these answers. */
    public record SignCareLog(@MaxItems(50) List<VisitAnswer> answers, Signed<CareConsent> consent)
            implements Operation.Write<MotherView> {}

    /** The mother's answer to a line. */
    public record VisitAnswer(Hash line, boolean isAccepted) {}

    /** Withdraws consent: no visit is entered, no response period runs, and nothing more is sent to the insurer. */
    public record WithdrawCareConsent() implements Operation.Write<MotherView> {}

    /** Consents to a handover to the consent's recipient; without a consent, takes that back. */
    public record WishCareMove(Optional<Signed<CareConsent>> consent) implements Operation.Write<MotherView> {}

    /**
     * A case with all that the mother's phone needs to compute what it signs.
     *
     * @param colleagues the organisations to which she can move
     * @param letters when each was printed
     */
    public record MotherView(
            CaseView care,
            String supplier,
            CareParty insurer,
            String insured,
            Hash salt,
            Hash secret,
            List<CareParty> colleagues,
            Optional<CareParty> moveTo,
            Optional<String> handover,
            List<Instant> letters) {}
}
