package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.MidwifeWord;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/**
 * A change to a case by staff. All steps share one operation, because the on-chain journal reveals operation names. Durations
 * are in quarter hours.
 */
public sealed interface CareStep {
    /**
     * Enters a visit or correction; for the case's carers and the office. Idempotent.
     *
     * @param id random
     * @param corrects the id of the visit
     * @param carer who gave the care; by default the caller
     */
    record EnterVisit(Hash id, Optional<Hash> corrects, Optional<Hash> carer, Instant start, int quarters)
            implements CareStep {}

    /** Records the birth and the reassessed indication. Available to all staff on the case. */
    record AssessAgain(Assessment assessment, LocalDate born) implements CareStep {}

    /** Records or removes a full day in hospital. Available to all staff on the case. */
    record EnterHospitalDay(LocalDate day, boolean isInHospital) implements CareStep {}

    /** Extra hours granted by the case's midwife, who has signed {@link CareHashes#word}. */
    record GiveExtraHours(int quarters, @MaxBytes(400) String reason, Hash salt, Signed<MidwifeWord> word)
            implements CareStep {}

    /** A step restricted to the office. */
    interface OfficeStep {}

    /** Sets who can see the case. */
    record SetCareTeam(CareTeam team) implements CareStep, OfficeStep {}

    /** Corrects the mother's details. Another address, policy or birth blocks her phone, and needs a new letter. */
    record CorrectMother(Mother mother) implements CareStep, OfficeStep {}

    /** Blocks the mother's phone and any unused letter, and cancels running response periods. */
    record BlockCarePhone() implements CareStep, OfficeStep {}

    /** Starts a response period for the open visits, and sends the mother a letter and an e-mail about it. */
    record RemindMother() implements CareStep, OfficeStep {}

    /** Ends the care week, so that it can be billed. */
    record CloseCase() implements CareStep, OfficeStep {}

    /** Hands the case over to the organisation that the mother has chosen. Idempotent. */
    record HandCaseOver() implements CareStep, OfficeStep {}

    /** Permanently excludes a case from on-chain billing. */
    record SettleOnPaper() implements CareStep, OfficeStep {}
}
