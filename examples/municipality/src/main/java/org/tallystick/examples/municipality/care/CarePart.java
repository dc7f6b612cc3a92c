package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.PendingTask;
import org.tallystick.application.Request;
import org.tallystick.contracts.agreement.CareRecords;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.care.CareBilling.CareToBill;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareBilling.ReceivedCare;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.CareChoices;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.ContestCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.EraseCareCase;
import org.tallystick.examples.municipality.care.CareOperations.ListCareCases;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.MyCareCases;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.TakeOverCare;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.WatchMyCare;
import org.tallystick.examples.municipality.care.CareOperations.WishCareMove;
import org.tallystick.examples.municipality.care.CareOperations.WithdrawCareConsent;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The care log. */
public final class CarePart {
    /** The role for care planners. */
    public static final String OFFICE = "care-office";

    /** The role for staff who log visits. */
    public static final String CARER = "carer";

    /** The role that can grant extra hours. */
    public static final String MIDWIFE = CareRecords.MIDWIFE;

    /** Staff roles in addition to those of {@link Organisation}. */
    public static final List<String> STAFF_ROLES = List.of(OFFICE, CARER, MIDWIFE);

    private static final Access OFFICES = Access.confirmedStaff(OFFICE);
    private static final Access ALL_STAFF = Access.confirmedStaff(OFFICE, CARER, MIDWIFE);
    private static final int MAX_RESULTS = 50;
    private static final int MAX_MOTHER_CALLS_PER_MINUTE = 60;

    /** Global rate limit for keys that match no case. Valid keys are not counted, so guessing cannot lock a mother out. */
    private static final int MAX_UNKNOWN_KEYS_PER_MINUTE = 120;

    private static final Duration ARCHIVE_INTERVAL = Duration.ofHours(6);
    private static final Duration RECHECK_INTERVAL = Duration.ofHours(1);

    private CarePart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        Kit kit = organisation.kit();
        CareCases cases = new CareCases(kit);
        CareParties parties = new CareParties(kit);
        BilledCare billed = new BilledCare(kit);
        CareLetters letters = new CareLetters(kit, cases);
        CareViews views = new CareViews(kit, cases, parties, billed, letters);
        CarerSchedule schedule = new CarerSchedule(kit, cases);
        CaseWatchers watchers = new CaseWatchers();
        application.onClose(watchers);
        application.keep(CareCase.KIND);
        application.keep(CareLetter.KIND);
        application.keep(RetainedShifts.KIND);
        application.keep(Handover.KIND);
        application.keep(CareBill.KIND);
        application.keep(RefusedCases.KIND);
        application.oversight(OFFICE);
        installStaff(
                application,
                new CareSteps(kit, cases, parties, billed, new Handovers(kit), schedule, letters),
                views,
                watchers);
        installMothers(
                application, new MotherHandler(kit, new MotherPhones(kit, cases, letters), parties), views, watchers);

        String page = organisation.publicUrl() + "#/" + MotherNotices.ROUTE;
        application.order(letters.kind());
        application.pendingTasks(
                OFFICES,
                key -> PendingTask.ofCount(
                        "ContestedCarePhones",
                        "care/",
                        cases.contestedAndUnsettled().size(),
                        Optional.empty()));
        application.write(SendCareLetter.class, OFFICES, (send, request) -> letters.prepare(send, request, page));

        CaseErasures erasures = new CaseErasures(kit, cases, billed, schedule, letters);
        application.order(erasures.kind());
        application.write(EraseCareCase.class, OFFICES, erasures::prepare);

        installBilling(organisation, application, new CareBilling(kit, cases, parties, billed));
    }

    private static void installBilling(Organisation organisation, Definition application, CareBilling billing) {
        Kit kit = organisation.kit();
        application.read(CareToBill.class, Organisation.STAFF, (query, request) -> billing.proposals());
        application.write(PrepareCareBill.class, Organisation.STAFF, billing::prepare);
        application.read(ReceivedCare.class, Organisation.APPROVERS, (query, request) -> billing.received());
        application.every(ARCHIVE_INTERVAL, billing::archiveBilled);
        application.every(RECHECK_INTERVAL, new LetterAddresses(kit, organisation.policyRegister())::releaseConfirmed);
        application.warnings(organisation.policyRegister()::warnings);
        application.every(RECHECK_INTERVAL, new ContestedBills(kit)::reportAll);
    }

    /** Returns the recipient of e-mail for a mother's present phone; empty for any other key. May block. */
    public static Optional<Hash> mailRecipient(Kit kit, AccountId caller) {
        CareCases cases = new CareCases(kit);
        return new MotherPhones(kit, cases, new CareLetters(kit, cases))
                .find(caller)
                .map(StoredCase::id);
    }

    private static void installStaff(Definition application, CareSteps steps, CareViews views, CaseWatchers watchers) {
        CareCases cases = steps.cases();
        BiFunction<StoredCase, Request, CaseView> view = (kept, request) ->
                steps.actorOf(request, kept.now()).isOffice() ? views.forOffice(kept) : views.forTeam(kept);
        application.read(
                CareChoices.class, OFFICES, (query, request) -> steps.parties().options());
        application.write(OpenCareCase.class, OFFICES, (open, request) -> views.forOffice(steps.open(open, request)));
        application.write(
                TakeOverCare.class, OFFICES, (take, request) -> views.forOffice(steps.takeOver(take, request)));
        application.write(
                ChangeCare.class,
                ALL_STAFF,
                (change, request) -> view.apply(watchers.changed(steps.change(change, request)), request));
        application.read(ShowCareCase.class, ALL_STAFF, (show, request) -> view.apply(cases.get(show.id()), request));
        application.read(
                ListCareCases.class,
                OFFICES,
                (list, request) -> cases.search(list.search(), MAX_RESULTS).stream()
                        .map(views::forOffice)
                        .toList());
        application.read(
                MyCareCases.class,
                Access.confirmedStaff(CARER, MIDWIFE),
                (query, request) -> cases
                        .with(
                                CareCase.OPEN_BY_PERSON,
                                request.staff().orElseThrow().person())
                        .stream()
                        .filter(kept -> steps.isInTeam(request, kept.now()))
                        .map(views::forTeam)
                        .sorted(Comparator.comparing(CaseView::name).thenComparing(CaseView::due))
                        .toList());
    }

    private static void installMothers(
            Definition application, MotherHandler desk, CareViews views, CaseWatchers watchers) {
        Access known = Access.of(desk.phones()::isKnown);
        application.reserveCapacityFor(known);
        Access mothers =
                known.or(Access.anyone(MAX_UNKNOWN_KEYS_PER_MINUTE)).rateLimitPerKey(MAX_MOTHER_CALLS_PER_MINUTE);
        application.read(MyCare.class, mothers, (query, request) -> views.forMother(desk.ofPhone(request)));
        application.readLater(WatchMyCare.class, mothers, (watch, request) -> {
            Hash id = desk.ofPhone(request).id();
            return watchers.watch(
                    id,
                    watch.seen(),
                    () -> desk.phones().cases().get(id).version().number());
        });
        application.voidWrite(UseCareLetter.class, mothers, desk.phones()::useLetter);
        application.voidWrite(
                ContestCareLetter.class,
                mothers,
                (contest, request) -> desk.phones().contest(request));
        application.write(SignCareLog.class, mothers, (sign, request) -> views.forMother(desk.sign(sign, request)));
        application.write(
                WithdrawCareConsent.class, mothers, (wish, request) -> views.forMother(desk.withdraw(request)));
        application.write(
                WishCareMove.class, mothers, (wish, request) -> views.forMother(desk.requestMove(wish, request)));
    }
}
