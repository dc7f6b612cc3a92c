package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.CaseIds;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.ExtraHours;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.care.VisitLog.Answer;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Cases without a ledger. The child was born on 1 March 2027, and it is the morning of 10 March. */
final class SyntheticCases {
    static final LocalDate BORN = LocalDate.of(2027, 3, 1);
    static final LocalDate TODAY = BORN.plusDays(9);
    static final Hash KARIN = CareHashes.of("Karin");
    static final Hash KHADIJA = CareHashes.of("Khadija");
    static final Hash VERA = CareHashes.of("Vera");

    private SyntheticCases() {}

    /** The day of birth is day 1. */
    static Instant at(int day, String time) {
        return BORN.plusDays(day - 1)
                .atTime(LocalTime.parse(time))
                .atZone(Town.ZONE)
                .toInstant();
    }

    static Signed<CareConsent> consent(String recipient) {
        CareConsent consent =
                new CareConsent(Hash.ZERO, "wieg", recipient, Hash.ZERO, 1, CareHashes.CONSENT_END, Optional.empty());
        return new Signed<>(Hash.ZERO, "agreement", consent, new AccountId(Hash.ZERO), List.of());
    }

    static CareCase expecting(Assessment assessment) {
        return CareCase.create(
                        CaseIds.random(Optional.empty()),
                        CareDesk.mother(0, "insurer", BORN),
                        new CareTeam(List.of(KARIN, KHADIJA), Optional.of(VERA)),
                        Indication.of(assessment))
                .withConsent(MotherConsent.NONE.given(consent("insurer")));
    }

    static CareCase born(Assessment assessment) {
        return expecting(assessment).assessed(assessment, BORN, TODAY);
    }

    /** A visit that a carer enters an hour after its end. */
    static VisitLine visit(Hash carer, Instant start, int quarters) {
        Hash id = Secrets.random();
        Instant entered = start.plus(VisitLog.QUARTER.multipliedBy(quarters + 4L));
        return new VisitLine(id, id, carer, start, quarters, entered, false, Answer.OPEN, Optional.empty());
    }

    static VisitLine visit(int day, int quarters) {
        return visit(KARIN, at(day, "08:00"), quarters);
    }

    static VisitLine entered(VisitLine line, Instant at, boolean byOffice) {
        return new VisitLine(
                line.id(),
                line.visit(),
                line.carer(),
                line.start(),
                line.quarters(),
                at,
                byOffice,
                Answer.OPEN,
                Optional.empty());
    }

    /** The office's correction of a visit. */
    static VisitLine correction(VisitLine of, int quarters) {
        return new VisitLine(
                Secrets.random(),
                of.visit(),
                of.carer(),
                of.start(),
                quarters,
                at(10, "22:00"),
                true,
                Answer.OPEN,
                Optional.empty());
    }

    static CareCase answered(CareCase care, VisitLine line, boolean isAccepted) {
        CareCase with = care.withLine(line);
        return with.withLog(with.log().answered(line.id(), isAccepted));
    }

    /** With 48 of 49 hours accepted, on the first four days. */
    static CareCase nearlyUsedUp() {
        CareCase care = born(Feeding.BREAST.basic());
        for (int day = 1; day <= 4; day++) {
            care = answered(care, visit(day, 48), true);
        }
        return care;
    }

    static ExtraHours extra(int quarters) {
        return new ExtraHours(quarters, "twins", VERA, Instant.EPOCH, Secrets.random());
    }
}
