package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.application.Secrets;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.FileNotice;
import org.tallystick.contracts.agreement.CareRecords.FileWord;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.CaseIds;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.TakeOverCare;
import org.tallystick.examples.municipality.care.CareStep.AssessAgain;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.EnterHospitalDay;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.CareStep.HandCaseOver;
import org.tallystick.examples.municipality.care.CareStep.OfficeStep;
import org.tallystick.examples.municipality.care.CareStep.PrintCareLetter;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.CareStep.SetCareTeam;
import org.tallystick.examples.municipality.care.Indication.ExtraHours;
import org.tallystick.examples.municipality.care.MotherKeys.PrintedLetter;
import org.tallystick.examples.municipality.care.VisitLog.Answer;
import org.tallystick.examples.municipality.care.VisitLog.Reminder;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Authorises access to a case and its steps, and files the result. */
record CareSteps(
        Kit kit, CareCases cases, CareParties parties, BilledCare billed, Handovers handovers, CarerSchedule schedule) {
    private static final int MAX_REASON = 200;

    /** The caller and their roles on a case. */
    record CareActor(Hash person, boolean isOffice, boolean isCarer, boolean isMidwife) {}

    /** Staff of other cases are treated as if the case did not exist. */
    CareActor actorOf(Request request, CareCase care) {
        CareActor actor = rolesIn(request, care);
        Operation.require(actor.isOffice() || actor.isCarer() || actor.isMidwife(), "NotFound");
        return actor;
    }

    /** Team membership counts only while the person has the matching role. */
    boolean isInTeam(Request request, CareCase care) {
        CareActor actor = rolesIn(request, care);
        return actor.isCarer() || actor.isMidwife();
    }

    private CareActor rolesIn(Request request, CareCase care) {
        AccountId key = request.caller();
        Hash person = request.staff().orElseThrow().person();
        return new CareActor(
                person,
                kit.hasRole(key, CarePart.OFFICE),
                care.team().carers().contains(person) && kit.hasRole(key, CarePart.CARER),
                care.team().midwife().equals(Optional.of(person)) && kit.hasRole(key, CarePart.MIDWIFE));
    }

    StoredCase open(OpenCareCase open, WriteRequest request) {
        Mother mother = open.mother().cleaned(cases.today());
        return begin(mother, Indication.of(open.assessment()), open.team(), open.code(), Optional.empty(), request);
    }

    StoredCase takeOver(TakeOverCare take, WriteRequest request) {
        Handover handover = handovers.received(take.from(), take.handover());
        Optional<Hash> arrival = Optional.of(handover.consent().statement().careCase());
        Operation.require(cases.with(CareCase.BY_ARRIVAL, arrival.get()).isEmpty(), "CaseExists");
        Mother mother = handover.mother().cleaned(cases.today());
        return begin(mother, handover.indication(), take.team(), take.code(), arrival, request);
    }

    private StoredCase begin(
            Mother mother,
            Indication indication,
            CareTeam team,
            AccountId code,
            Optional<Hash> arrival,
            WriteRequest request) {
        parties.requireInsurer(mother.insurer());
        parties.requireStaff(team);
        cases.requireOnlyCase(mother, Optional.empty());
        PrintedLetter letter = new PrintedLetter(request.staff().orElseThrow().person(), kit.now());
        CareCase care =
                CareCase.create(CaseIds.random(arrival), mother, team, MotherKeys.first(code, letter), indication);
        return new StoredCase(request.file(Edit.create(care)), care);
    }

    StoredCase change(ChangeCare change, WriteRequest request) {
        StoredCase kept = cases.get(change.id());
        CareActor actor = actorOf(request, kept.now());
        CareCase care = kept.now();
        List<Call<?>> calls = new ArrayList<>();
        for (CareStep step : change.steps()) {
            Operation.require(actor.isOffice() || !(step instanceof OfficeStep), "NotAllowed");
            if (step instanceof GiveExtraHours extra) {
                care = withExtra(care, extra, actor, request.caller());
                calls.add(new FileWord(extra.word()));
            } else {
                care = step instanceof OfficeStep ? byOffice(kept.id(), care, step, actor) : byTeam(care, step, actor);
            }
        }
        if (actor.isOffice()) {
            noticeOrDecoy(kept.now(), care)
                    .ifPresent(hash -> calls.add(new FileNotice(new CareKey(kit.organisation(), hash))));
        }
        StoredCase saved = schedule.save(kept, care, request, calls.toArray(Call<?>[]::new));
        if (change.steps().contains(new HandCaseOver())) {
            handovers.send(care, request);
        }
        return saved;
    }

    /** Every change by the office records a hash, so the ledger does not reveal which mothers received a reminder. */
    private Optional<Hash> noticeOrDecoy(CareCase before, CareCase after) {
        List<Reminder> reminders = after.log().reminders();
        int added = reminders.size() - before.log().reminders().size();
        Operation.require(added <= 1, "TooLarge");
        if (added == 0) {
            return isStopped() ? Optional.empty() : Optional.of(Secrets.random());
        }
        Reminder reminder = reminders.get(reminders.size() - 1);
        return Optional.of(CareHashes.notice(reminder.salt(), after.ids().onLedger(), reminder.quarters()));
    }

    /** Care continues while the contract is paused; only reminders, midwives' attestations and bills must wait. */
    private boolean isStopped() {
        Instant now = kit.now();
        return !kit.query(new TimeStopped(now)).equals(kit.query(new TimeStopped(now.plusSeconds(1))));
    }

    private CareCase byTeam(CareCase care, CareStep step, CareActor actor) {
        if (step instanceof AssessAgain again) {
            return care.assessed(again.assessment(), again.born(), cases.today());
        } else if (step instanceof EnterHospitalDay stay) {
            return care.withHospital(stay.day(), stay.isInHospital(), cases.today());
        }
        EnterVisit visit = (EnterVisit) step;
        Hash carer = visit.carer().orElse(actor.person());
        boolean isOwn = actor.isCarer() && carer.equals(actor.person());
        Operation.require(isOwn || actor.isOffice(), "NotAllowed");
        VisitLine line = new VisitLine(
                visit.id(),
                visit.corrects().orElse(visit.id()),
                carer,
                visit.start(),
                visit.quarters(),
                kit.now(),
                actor.isOffice(),
                Answer.OPEN,
                Optional.empty());
        return care.withLine(line);
    }

    private CareCase withExtra(CareCase care, GiveExtraHours extra, CareActor actor, AccountId key) {
        Operation.require(actor.isMidwife(), "NeedsMidwife");
        Hash word = CareHashes.word(extra.salt(), care.ids().onLedger(), extra.quarters());
        Operation.require(
                extra.word().signer().equals(key)
                        && extra.word().statement().word().equals(new CareKey(kit.organisation(), word)),
                "WrongSignature");
        if (care.indication().extras().stream().anyMatch(given -> given.salt().equals(extra.salt()))) {
            throw Operation.rejection("AlreadyReceived");
        }
        String reason = TypedText.required(extra.reason(), MAX_REASON);
        return care.withExtra(new ExtraHours(extra.quarters(), reason, actor.person(), kit.now(), extra.salt()));
    }

    private CareCase byOffice(Hash id, CareCase care, CareStep step, CareActor actor) {
        if (step instanceof SetCareTeam set) {
            parties.requireStaff(set.team());
            return care.withTeam(set.team());
        } else if (step instanceof CorrectMother correct) {
            return withMother(id, care, correct.mother().cleaned(cases.today()));
        } else if (step instanceof PrintCareLetter print) {
            return care.withLetter(print.code(), new PrintedLetter(actor.person(), kit.now()));
        } else if (step instanceof RemindMother) {
            Operation.require(billed.standingOf(care).standing().isEmpty(), "NeedsMothersAnswer");
            return care.reminded(Secrets.random(), kit.now());
        } else if (step instanceof CloseCase) {
            return care.closed();
        } else if (step instanceof HandCaseOver) {
            return care.course().departure().isPresent() ? care : handedOver(care);
        }
        Operation.require(!billed.of(care).isUnderWay(), "CareBeingBilled");
        return care.in(Phase.ON_PAPER);
    }

    /** A handover is final, and the organisation that the mother has chosen may have left since. */
    private CareCase handedOver(CareCase care) {
        care.keys()
                .move()
                .ifPresent(wish ->
                        parties.requireColleague(wish.to(), care.mother().insurer()));
        return care.handedOver(Handovers.newCode());
    }

    private CareCase withMother(Hash id, CareCase care, Mother next) {
        CareCase changed = care.withMother(next);
        if (!changed.summary().equals(care.summary())) {
            Billing billing = billed.of(care);
            Operation.require(billing.rounds() == 0 && !billing.isUnderWay(), "CareBeingBilled");
            parties.requireInsurer(next.insurer());
            cases.requireOnlyCase(next, Optional.of(id));
        }
        return changed;
    }
}
