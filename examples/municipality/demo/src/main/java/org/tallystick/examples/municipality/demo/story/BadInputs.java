package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.api.AccountClient;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOptions;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.StaffSignIn.ShutOut;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract.Halt;
import org.tallystick.contract.access.AccessContract.Resume;
import org.tallystick.contract.access.AccessContract.Stop;
import org.tallystick.contract.access.AccessContract.Veto;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.lines.Timesheet.TimeLine;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.statements.WorkBasis;
import org.tallystick.examples.municipality.statements.WorkOperations.PrepareStatements;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBatch;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/**
 * Invalid inputs from careless or dishonest parties. Each bypasses the web UI's validation and must be rejected for the
 * expected reason.
 */
record BadInputs(RegionScene scene) {
    /** The workers who appear only here. */
    static final List<String> NAMES =
            List.of("Zacharias Nakomer", "Yvonne Laatkomer", "Wendy Achterhouder", "Victor Verwisselaar");

    private static final String LATECOMER = NAMES.get(0);
    private static final ContractCodec AGREEMENT = new Agreement().codec();
    private static final long DAY_OF_WORK = 800;
    private static final Duration STOP = Duration.ofDays(20);

    private void expect(String reason, String tried, Runnable attempt) {
        scene.rejections().expect(reason, tried, attempt);
    }

    private static WorkBatch batchOf(WorkBasis basis, YearMonth period, String worker, long hundredths) {
        TimeLine total = new TimeLine(0, Optional.empty(), hundredths * Timesheet.PARTS / 100);
        return basis.batches(period, List.of(new Timesheet(Secrets.random(), worker, "", List.of(total))))
                .get(0);
    }

    private static Signed<WorkList> signed(ApplicationClient preparer, List<WorkEntry> entries) {
        return preparer.signStatement(AGREEMENT, (number, end) -> new WorkList(entries, number, end, Optional.empty()));
    }

    /** Prepares a work statement without previewing it. */
    private List<DeskStatement> prepare(Deal deal, YearMonth period, String worker, long hundredths) {
        ApplicationClient preparer = scene.preparerOf(deal);
        WorkBatch batch = batchOf(deal.basis, period, worker, hundredths);
        Hash id = preparer.call(new PrepareStatements(batch.lines(), signed(preparer, batch.entries())))
                .get(0);
        scene.statements().add(id);
        return List.of(new DeskStatement(id, deal.id(), period, worker, deal.centsOf(0, hundredths, period.getYear())));
    }

    /** Submits invalid input to the contract generator's forms. */
    void inForms() {
        Deal deal = scene.deal(DealKind.LENDING);
        DemoOrganisation client = scene.clientOf(deal);
        OfferedTerms fraction = Deals.termsOf(
                        deal, new Party(deal.supplier), scene.region().today())
                .rate(new RateName("Stagiair", Wording.Unit.HOUR), Decimal.parse("12.345"))
                .build();
        expect("FractionOfCent", "propose a rate with a fraction of a cent", () -> TermsDesk.propose(client, fraction));
        Particulars right = TermsDesk.particulars(client.member().name());
        Particulars wrong = new Particulars(
                right.name(),
                right.street(),
                right.postcode(),
                right.city(),
                NumberKind.OIN,
                right.number().substring(1),
                right.vatNumber(),
                right.iban());
        expect("WrongOin", "publish an OIN of 19 digits", () -> client.carryOut(new ChangeParticulars(wrong)));
    }

    /** Requires a month whose work statements have been billed. */
    void inStatements(YearMonth month, MonthOfWork work) {
        Deal deal = scene.deal(DealKind.LENDING);
        DeskStatement billed = work.statedUnder(deal).get(1);
        expect("StatedTwice", "state a worker's month twice", () -> prepare(deal, month, billed.worker(), DAY_OF_WORK));
        expect(
                "AboveBilled",
                "credit more than was billed",
                () -> WorkDesk.credit(scene.preparerOf(deal), billed, "Te veel", "700"));
        Deal project = scene.deal(DealKind.PROJECT);
        expect("AboveAgreed", "state work above the maximum", () -> prepare(project, month, LATECOMER, 50_000));
    }

    /** The project's second milestone requires budget holders on both sides. */
    void beyondTheMandate(YearMonth month) {
        Deal deal = scene.deal(DealKind.PROJECT);
        DemoOrganisation supplier = scene.supplierOf(deal);
        DemoOrganisation client = scene.clientOf(deal);
        List<DeskStatement> works = IntStream.range(0, Deals.MILESTONES.size())
                .mapToObj(index -> scene.stated(
                        WorkDesk.milestone(supplier.budgetHolder(0), deal.id(), month, index)
                                .get(0),
                        Deals.MILESTONES.get(index)))
                .toList();
        expect(
                "PreparerApproves",
                "approve one's own statement",
                () -> WorkDesk.approve(supplier.budgetHolder(0), works));
        expect("BeyondMandate", "approve beyond the mandate", () -> WorkDesk.approve(supplier.manager(), works));
        WorkDesk.approve(supplier.budgetHolder(1), works);
        client.catchUpWith(supplier);
        expect("BeyondMandate", "accept beyond the mandate", () -> WorkDesk.accept(client.manager(), works));
        WorkDesk.accept(client.budgetHolder(0), works);
        scene.bill(deal, month, RegionScene.centsOf(works));
    }

    /**
     * The terms are amended while a work statement is pending, so it is resubmitted. The client's manager then leaves until the
     * next day.
     */
    void amendedMeanwhile(YearMonth month) {
        Deal deal = scene.deal(DealKind.LENDING);
        DemoOrganisation client = scene.clientOf(deal);
        List<DeskStatement> outdated = prepare(deal, month, LATECOMER, DAY_OF_WORK);
        scene.approve(deal, outdated);
        Deals.amend(scene, deal, 325);
        expect(
                "TermsAmended",
                "accept under terms that were amended meanwhile",
                () -> WorkDesk.accept(client.manager(), outdated));

        List<DeskStatement> again = prepare(deal, month, LATECOMER, DAY_OF_WORK);
        scene.approve(deal, again);
        client.catchUpWith(scene.supplierOf(deal));
        ApplicationClient leaver = client.manager();
        client.budgetHolder(0).call(new ShutOut(CareDesk.personOf(leaver), 1));
        expect("NotInFunction", "accept after having left", () -> WorkDesk.accept(leaver, again));
        WorkDesk.accept(client.budgetHolder(0), again);
        scene.bill(deal, month, RegionScene.centsOf(again));
    }

    /** Runs in February, after an agreement was terminated at the end of December and that year was closed. */
    void tooLate(YearMonth january) {
        expect(
                "AfterEnd",
                "state work after the end",
                () -> prepare(scene.deal(DealKind.ENDING), january, LATECOMER, DAY_OF_WORK));
        expect(
                "AfterCutOff",
                "state last year's work after the cut-off",
                () -> prepare(scene.deal(DealKind.LENDING), january.minusMonths(1), NAMES.get(1), DAY_OF_WORK));
    }

    /** The town's service relays work statements with missing or mismatched lines. The client's node disputes them. */
    void withoutTheRightLines(YearMonth month, MonthOfWork work) {
        Deal deal = scene.deal(DealKind.LENDING);
        Hash otherLines = scene.row(work.statedUnder(deal).get(0).id()).entry().dossier();
        WorkEntry withheld =
                batchOf(deal.basis, month, NAMES.get(2), DAY_OF_WORK).entries().get(0);
        WorkEntry honest =
                batchOf(deal.basis, month, NAMES.get(3), DAY_OF_WORK).entries().get(0);
        WorkEntry changed = new WorkEntry(
                deal.id(),
                honest.version(),
                month,
                honest.subject(),
                honest.items(),
                honest.lines(),
                otherLines,
                Optional.empty(),
                List.of());
        List<Hash> ids = List.of(withheld.id(), changed.id());
        Amount total = Amount.of(2 * deal.centsOf(0, DAY_OF_WORK, month.getYear()));
        Signed<WorkVerdict> approval = scene.supplierOf(deal)
                .manager()
                .signStatement(
                        AGREEMENT,
                        (number, end) -> new WorkVerdict(
                                WorkDecision.APPROVE, ids, total, Optional.empty(), number, end, Optional.empty()));
        AccountClient service = scene.region().ledger().account(scene.region().signer(KitOptions.SERVICE));
        service.callForOutcome(new PrepareWork(signed(scene.preparerOf(deal), List.of(withheld, changed))))
                .join()
                .resultOrThrow();
        service.callForOutcome(new DecideWork(approval)).join().resultOrThrow();
        scene.statements().addAll(ids);
        expectDispute(DisputeGround.LINES_MISSING, "withhold the lines of a statement", withheld);
        expectDispute(DisputeGround.LINES_DIFFER, "change the lines of a statement", changed);
    }

    private void expectDispute(DisputeGround ground, String tried, WorkEntry entry) {
        DemoWait.await("the client's node", () -> scene.row(entry.id()).state() != WorkState.APPROVED);
        WorkRow row = scene.row(entry.id());
        scene.rejections()
                .note(
                        ground.name(),
                        tried,
                        row.objection()
                                .map(objection -> objection.ground().name())
                                .orElse(row.state().name()));
    }

    /** The governors pause the contract during a response period, which extends it by the length of the pause. */
    void silenceDuringAStop(List<DeskStatement> acknowledged) {
        DemoTown region = scene.region();
        scene.goTo(region.today().plusDays(2));
        scene.awaitDueCalls();
        Veto veto = new Veto("agreement", "");
        region.decide(
                new Stop(veto, new Halt("", "inquiry", RawCalls.soon(region).plus(STOP))));
        scene.goTo(region.today().plusDays(Deals.DAYS_OF_SILENCE + 2));
        ApplicationClient anyAccount = region.client(region.governorKey(DemoTown.NEIGHBOUR));
        AcceptBySilence claim =
                new AcceptBySilence(acknowledged.stream().map(DeskStatement::id).toList());
        expect("Stopped", "claim silence during a stop", () -> anyAccount.transact(AGREEMENT, claim));
        region.decide(new Resume(veto));
        expect("NotYetDue", "count the days of a stop as silence", () -> anyAccount.transact(AGREEMENT, claim));
        scene.goTo(region.today().plusDays(Deals.DAYS_OF_SILENCE + 1));
        scene.awaitDueCalls();
    }
}
