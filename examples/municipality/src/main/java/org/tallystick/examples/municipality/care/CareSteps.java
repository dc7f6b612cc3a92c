package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Clerk;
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
import org.tallystick.examples.municipality.care.CareStep.BlockCarePhone;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.EnterHospitalDay;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.CareStep.HandCaseOver;
import org.tallystick.examples.municipality.care.CareStep.OfficeStep;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.CareStep.SetCareTeam;
import org.tallystick.examples.municipality.care.Indication.ExtraHours;
import org.tallystick.examples.municipality.care.VisitLog.Answer;
import org.tallystick.examples.municipality.care.VisitLog.Reminder;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Authorises access to a case and its steps, and files the result. */
record CareSteps(
        Kit kit,
        CareCases cases,
        CareParties parties,
        BilledCare billed,
        Handovers handovers,
        CarerSchedule schedule,
        CareLetters letters) {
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
        return begin(mother, Indication.of(open.assessment()), open.team(), Optional.empty(), request);
    }

    StoredCase takeOver(TakeOverCare take, WriteRequest request) {
        Handover handover = handovers.received(take.from(), take.handover());
        Optional<Hash> arrival = Optional.of(handover.consent().statement().careCase());
        Operation.require(cases.with(CareCase.BY_ARRIVAL, arrival.get()).isEmpty(), "CaseExists");
        Mother mother = handover.mother().cleaned(cases.today());
        return begin(mother, handover.indication(), take.team(), arrival, request);
    }

    private StoredCase begin(
            Mother mother, Indication indication, CareTeam team, Optional<Hash> arrival, WriteRequest request) {
        parties.requireInsurer(mother.insurer());
        parties.requireStaff(team);
        cases.requireOnlyCase(mother, Optional.empty());
        CareCase care = CareCase.create(CaseIds.random(arrival), mother, team, indication);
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
                care = step instanceof OfficeStep ? byOffice(kept.id(), care, step) : byTeam(care, step, actor);
            }
        }
        boolean isBlocking = change.steps().contains(new BlockCarePhone()) || outdatesLetter(kept, care.mother());
        CareCase next = isBlocking ? care.withLog(care.log().withoutTerms()) : care;
        StoredCase saved = schedule.whileChecked(kept, next, () -> {
            if (change.steps().contains(new RemindMother())) {
                Operation.require(!isBlocking && letters.hasPhone(next), "NoCarePhone");
                calls.add(sendReminder(kept, next, request));
            }
            if (isBlocking) {
                letters.block(kept, request);
            }
            return kept.save(next, request, calls.toArray(Call<?>[]::new));
        });
        if (change.steps().contains(new HandCaseOver())) {
            handovers.send(next, request);
        }
        if (next.log().lines().size() > kept.now().log().lines().size()
                && !next.log().open().isEmpty()) {
            new MotherNotices(kit).newVisit(kept.id(), request);
        }
        return saved;
    }

    /** A phone belongs to the details that two persons approved, so one employee cannot move it to another mother. */
    private boolean outdatesLetter(StoredCase kept, Mother next) {
        Mother before = kept.now().mother();
        return !next.equals(before)
                && (!next.address().equals(before.address())
                        || letters.latest(kept.id())
                                .filter(letter -> !letter.value().covers(next))
                                .isPresent());
    }

    /** Queues the letter and the e-mail, and only then returns the call that starts the response period. */
    private FileNotice sendReminder(StoredCase kept, CareCase next, Clerk clerk) {
        List<Reminder> reminders = next.log().reminders();
        Operation.require(reminders.size() == kept.now().log().reminders().size() + 1, "TooLarge");
        Operation.require(!isStopped(), "CareStopped");
        new MotherNotices(kit).reminder(letters.requireCovering(kept.id(), next.mother()), next.log(), clerk);
        Reminder reminder = reminders.get(reminders.size() - 1);
        return new FileNotice(new CareKey(
                kit.organisation(),
                CareHashes.notice(reminder.salt(), next.ids().onLedger(), reminder.quarters())));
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

    private CareCase byOffice(Hash id, CareCase care, CareStep step) {
        if (step instanceof SetCareTeam set) {
            parties.requireStaff(set.team());
            return care.withTeam(set.team());
        } else if (step instanceof CorrectMother correct) {
            return withMother(id, care, correct.mother().cleaned(cases.today()));
        } else if (step instanceof BlockCarePhone) {
            return care;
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
        care.consent()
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
