package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.MidwifeWord;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.care.CareBilling.CareProposal;
import org.tallystick.examples.municipality.care.CareBilling.CareToBill;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.CaseIds;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.MotherView;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareStep.AssessAgain;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.CareStep.SetCareTeam;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.care.MotherConsent.UsedLetter;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.statements.WorkOperations.DecideStatements;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** A care organisation with an agreement, staff and mothers in the test harness. Children are born on the harness's first day. */
final class HarnessCare {
    static final long CENTS_A_QUARTER = 1_500;
    static final LocalDate BORN = SyntheticCases.BORN;

    final HarnessRegion region;
    final HarnessOrganisation insurer;
    final HarnessOrganisation home;
    final AccountId office;
    final AccountId carer;
    final AccountId colleague;
    final AccountId midwife;
    final OfferedTerms terms;
    private int carers = 2;

    /** A case with the keys of its letter and its phone. */
    record HarnessCase(Hash id, Hash onLedger, AccountId letter, AccountId phone) {}

    /** On the morning after the care week. */
    HarnessCare() {
        this(new HarnessRegion(), "wieg");
        region.advanceTo(BORN.plusDays(7));
    }

    HarnessCare(HarnessRegion region, String id) {
        this.region = region;
        this.insurer = HarnessTerms.member(region, "insurer");
        this.home = HarnessTerms.member(region, id);
        this.office = home.staff(CarePart.OFFICE, 0);
        this.carer = home.staff(CarePart.CARER, 0);
        this.colleague = home.staff(CarePart.CARER, 1);
        this.midwife = home.staff(CarePart.MIDWIFE, 0);
        this.terms = HarnessTerms.agree(
                HarnessTerms.between(insurer, home)
                        .rate("Kraamzorg", 4 * CENTS_A_QUARTER)
                        .care(3)
                        .build(),
                insurer,
                home);
    }

    CareTeam team() {
        return new CareTeam(List.of(carer.hash()), Optional.of(midwife.hash()));
    }

    AccountId newKey() {
        return region.account("key " + Secrets.random().toHex());
    }

    OpenCareCase opening(int mother) {
        return new OpenCareCase(
                region.insure(CareDesk.mother(mother, "insurer", BORN)), Feeding.BREAST.basic(), team());
    }

    /** The mother has consented, and the birth is entered. */
    HarnessCase begin(int mother) {
        HarnessCase care = activate(home.call(office, opening(mother)));
        change(carer, care, new AssessAgain(Feeding.BREAST.basic(), BORN));
        return care;
    }

    /** Two planners send a letter. Returns the account of the code that the print service gets. */
    AccountId sendLetter(Hash id) {
        approve(home.call(office, new SendCareLetter(id, "nl", false)).order());
        return LetterKeys.accountOf(lastLetter(CareLetter.TEMPLATE).code());
    }

    void approve(Draft order) {
        assertThat(home.tryToApprove(home.staff(CarePart.OFFICE, 1), order)).isEmpty();
    }

    PostalLetter lastLetter(String template) {
        return home.letters().stream()
                .filter(letter -> letter.template().equals(template))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** A new letter is sent, and used on a new phone. */
    HarnessCase onNewPhone(Hash id, Hash onLedger) {
        HarnessCase care = new HarnessCase(id, onLedger, sendLetter(id), newKey());
        home.call(care.letter(), new UseCareLetter(care.phone()));
        return care;
    }

    HarnessCase activate(CaseView opened) {
        HarnessCase care = onNewPhone(opened.id(), opened.onLedger());
        home.call(care.phone(), signing(care, List.of()));
        return care;
    }

    /** Replaces the team's carer with one who has no other case, and returns her. */
    AccountId assignNewCarer(HarnessCase care) {
        AccountId own = home.staff(CarePart.CARER, carers++);
        change(office, care, new SetCareTeam(new CareTeam(List.of(own.hash()), Optional.of(midwife.hash()))));
        return own;
    }

    /** A closed case with one accepted visit, by a carer who has no other case. */
    HarnessCase closed(int mother, int quarters) {
        HarnessCase care = begin(mother);
        change(assignNewCarer(care), care, visit(3, quarters));
        answer(care, true);
        change(office, care, new CloseCase());
        return care;
    }

    /** Files a case like {@link #closed} in one transaction, to fill a work statement. Its mother has no phone. */
    void addClosed(int mother, int quarters) {
        VisitLine line = SyntheticCases.visit(Secrets.random(), SyntheticCases.at(3, "08:00"), quarters);
        Assessment basic = Feeding.BREAST.basic();
        Mother insured = region.insure(CareDesk.mother(mother, "insurer", BORN));
        CareCase care = CareCase.create(CaseIds.random(Optional.empty()), insured, team(), Indication.of(basic))
                .assessed(basic, BORN, region.today())
                .withLetter(new UsedLetter(Secrets.random(), insured.addressKey(), false, false, region.now()))
                .withLog(VisitLog.EMPTY.with(line).answered(line.id(), true));
        Hash log = care.summary().commitment();
        CareConsent consent = new CareConsent(
                care.ids().onLedger(),
                home.id(),
                "insurer",
                log,
                CareHashes.numberOf(log),
                CareHashes.CONSENT_END,
                Optional.empty());
        home.clerk()
                .file(Edit.create(
                        care.withConsent(care.consent().given(region.harness().sign(newKey(), consent)))
                                .closed()));
    }

    static EnterVisit visit(int day, int quarters) {
        return new EnterVisit(
                Secrets.random(), Optional.empty(), Optional.empty(), SyntheticCases.at(day, "08:00"), quarters);
    }

    /** A visit of {@link #carer} at 08:00, as the office enters it. */
    EnterVisit officeVisit(int day, int quarters) {
        return new EnterVisit(
                Secrets.random(),
                Optional.empty(),
                Optional.of(carer.hash()),
                SyntheticCases.at(day, "08:00"),
                quarters);
    }

    /** The office corrects the first visit, the mother accepts, and the office closes the case again. */
    void correct(HarnessCase care, int quarters) {
        change(office, care, correction(care, quarters));
        answer(care, true);
        change(office, care, new CloseCase());
    }

    EnterVisit correction(HarnessCase care, int quarters) {
        VisitLine first = show(care).visits().get(0).line();
        return new EnterVisit(
                Secrets.random(), Optional.of(first.id()), Optional.of(first.carer()), first.start(), quarters);
    }

    CaseView change(AccountId staff, HarnessCase care, CareStep... steps) {
        return home.call(staff, new ChangeCare(care.id(), List.of(steps)));
    }

    void rejects(String reason, AccountId staff, HarnessCase care, CareStep step) {
        home.rejects(reason, staff, new ChangeCare(care.id(), List.of(step)));
    }

    GiveExtraHours extra(AccountId signer, HarnessCase care, int quarters) {
        Hash salt = Secrets.random();
        CareKey word = new CareKey(home.id(), CareHashes.word(salt, care.onLedger(), quarters));
        return new GiveExtraHours(
                quarters,
                "jaundice",
                salt,
                region.sign(signer, (number, end, by) -> new MidwifeWord(word, number, end, by)));
    }

    CaseView show(HarnessCase care) {
        return home.call(office, new ShowCareCase(care.id()));
    }

    Billing billing(HarnessCase care) {
        return show(care).office().orElseThrow().billing();
    }

    CareCase kept(HarnessCase care) {
        return new CareCases(home.organisation().kit()).get(care.id()).now();
    }

    MotherView phoneOf(HarnessCase care) {
        return home.call(care.phone(), new MyCare());
    }

    Signed<CareConsent> consent(HarnessCase care, List<VisitAnswer> answers, String recipient) {
        return region.harness().sign(care.phone(), MothersSignature.of(phoneOf(care), answers, recipient));
    }

    SignCareLog signing(HarnessCase care, List<VisitAnswer> answers) {
        return new SignCareLog(answers, consent(care, answers, "insurer"));
    }

    CaseView answer(HarnessCase care, boolean isAccepted) {
        return home.call(care.phone(), signing(care, MothersSignature.toAll(phoneOf(care), isAccepted)))
                .care();
    }

    CareProposal proposal() {
        return home.call(home.teamLead(), new CareToBill()).get(0);
    }

    Signed<WorkList> listOf(WorkEntry entry) {
        return region.sign(home.teamLead(), (number, end, by) -> new WorkList(List.of(entry), number, end, by));
    }

    /** The proposed statement is prepared and approved, and the insurer's node has looked at it. */
    Hash submit() {
        Hash work = home.call(
                home.teamLead(), new PrepareCareBill(listOf(proposal().entry().orElseThrow())));
        decide(home, WorkDecision.APPROVE, work);
        region.settle();
        return work;
    }

    /** The same, accepted and on an invoice. */
    WorkRow bill() {
        Hash work = submit();
        decide(insurer, WorkDecision.ACCEPT, work);
        region.settle();
        return work(work);
    }

    Signed<WorkVerdict> verdict(HarnessOrganisation side, WorkDecision decision, Hash work) {
        Optional<Objection> objection = Optional.of(new Objection(DisputeGround.QUANTITY, Optional.empty()))
                .filter(unused -> decision == WorkDecision.DISPUTE);
        Amount total = work(work).amount();
        return region.sign(
                side.manager(),
                (number, end, by) -> new WorkVerdict(decision, List.of(work), total, objection, number, end, by));
    }

    void decide(HarnessOrganisation side, WorkDecision decision, Hash work) {
        side.call(side.manager(), new DecideStatements(verdict(side, decision, work), Optional.empty()));
    }

    WorkRow work(Hash id) {
        return region.query(new WorkOf(id)).orElseThrow();
    }

    void stopFor(Duration time) {
        region.decide(new AccessContract.Stop(
                new AccessContract.Veto("agreement", ""),
                new AccessContract.Halt("", "leak", region.now().plus(time))));
    }
}
