package org.tallystick.examples.municipality.care;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.DeviceLog.DeviceView;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Staff;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareCase.Departure;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.AccessState;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.CareHours;
import org.tallystick.examples.municipality.care.CareOperations.CareParty;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ExtraView;
import org.tallystick.examples.municipality.care.CareOperations.IndicationView;
import org.tallystick.examples.municipality.care.CareOperations.MotherAccess;
import org.tallystick.examples.municipality.care.CareOperations.MotherView;
import org.tallystick.examples.municipality.care.CareOperations.OfficeFacts;
import org.tallystick.examples.municipality.care.CareOperations.VisitView;
import org.tallystick.examples.municipality.care.Indication.HospitalDay;
import org.tallystick.examples.municipality.care.MotherConsent.MoveWish;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.Hash;

/** Builds the view of a case for each role. */
record CareViews(Kit kit, CareCases cases, CareParties parties, BilledCare billed, CareLetters letters) {
    CaseView forTeam(StoredCase kept) {
        return view(kept, Optional.empty());
    }

    CaseView forOffice(StoredCase kept) {
        CareCase care = kept.now();
        Billing billing = billed.of(care);
        OfficeFacts facts = new OfficeFacts(
                parties.named(care.mother().insurer()),
                care.mother().insured(),
                care.team(),
                new MotherAccess(
                        accessState(kept),
                        letters.all(kept.id()).size(),
                        phonesOf(kept),
                        care.consent().contestableUntil().filter(kit.now()::isBefore)),
                moveTo(care),
                care.course().departure().map(Departure::code),
                billing,
                heldFor(care, billing));
        return view(kept, Optional.of(facts));
    }

    private Optional<LineFault> heldFor(CareCase care, Billing billing) {
        CareLine line = CareLine.of(care, billing.quarters());
        return care.course().phase() != Phase.CLOSED || billing.isUnderWay() || line.billed() == 0
                ? Optional.empty()
                : new HeldCases(kit, billed)
                        .faultOf(line, billed.standingOf(care).last(), List.of());
    }

    MotherView forMother(StoredCase kept) {
        CareCase care = kept.now();
        return new MotherView(
                forTeam(kept),
                kept.version().number(),
                kit.organisation(),
                parties.named(care.mother().insurer()),
                care.mother().insured(),
                care.ids().salt(),
                care.ids().secret(),
                parties.colleaguesAt(care.mother().insurer()),
                moveTo(care),
                care.course().departure().map(Departure::code),
                phonesOf(kept),
                letters.unused(kept).map(Version::at),
                !care.consent().isFinallyWithdrawn());
    }

    private List<DeviceView> phonesOf(StoredCase kept) {
        return kit.devices().ofOwner(kept.id()).stream()
                .flatMap(log -> log.views().stream())
                .toList();
    }

    private AccessState accessState(StoredCase kept) {
        Optional<CareLetter> letter = letters.latest(kept.id()).map(Version::value);
        if (kept.now().consent().isContested()) {
            return AccessState.CONTESTED;
        } else if (letters.hasDraft(kept.id())) {
            return AccessState.AWAITS_APPROVAL;
        } else if (letter.isEmpty()) {
            return AccessState.NO_LETTER;
        } else if (!letter.get().covers(kept.now().mother())) {
            return AccessState.OUTDATED;
        } else if (letters.unused(kept).isPresent()) {
            return AccessState.SENT;
        }
        return letters.isBlocked(letter.get().credential()) ? AccessState.BLOCKED : AccessState.ON_PHONE;
    }

    private Optional<CareParty> moveTo(CareCase care) {
        return care.course()
                .departure()
                .map(Departure::to)
                .or(() -> care.consent().move().map(MoveWish::to))
                .map(parties::named);
    }

    private CaseView view(StoredCase kept, Optional<OfficeFacts> office) {
        CareCase care = kept.now();
        Indication indication = care.indication();
        VisitLog log = care.log();
        CareHours hours = new CareHours(
                indication.assessment().quarters(),
                indication.extra(),
                indication.takenOff(),
                indication.earlier().quarters(),
                log.counted(),
                log.claimed() - log.counted(),
                care.left());
        return new CaseView(
                kept.id(),
                care.ids().onLedger(),
                care.mother().name(),
                care.mother().address(),
                care.mother().due(),
                care.course().phase(),
                care.consent().signed().isPresent(),
                view(indication),
                hours,
                visits(care),
                office);
    }

    private IndicationView view(Indication indication) {
        return new IndicationView(
                indication.assessment(),
                indication.born(),
                indication.lastDay(),
                indication.hospital().stream().map(HospitalDay::day).sorted().toList(),
                indication.extras().stream()
                        .map(extra -> new ExtraView(
                                extra.quarters(),
                                extra.reason(),
                                parties.staff(extra.midwife()).name(),
                                extra.at()))
                        .toList());
    }

    private List<VisitView> visits(CareCase care) {
        VisitLog log = care.log();
        List<VisitLine> counting = log.counting();
        Map<Hash, Staff> carers = new HashMap<>();
        return log.lines().stream()
                .map(line -> new VisitView(
                        line,
                        carers.computeIfAbsent(line.carer(), parties::staff).name(),
                        counting.contains(line),
                        line.reminder()
                                .filter(place -> line.isOpen())
                                .map(place ->
                                        cases.termLeft(care, log.reminders().get(place)))
                                .map(kit.now()::plus)))
                .toList();
    }
}
