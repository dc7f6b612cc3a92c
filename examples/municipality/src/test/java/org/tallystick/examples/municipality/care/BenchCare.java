package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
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
import org.tallystick.examples.municipality.BenchOrganisation;
import org.tallystick.examples.municipality.BenchRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.BenchTerms;
import org.tallystick.examples.municipality.care.CareBilling.CareProposal;
import org.tallystick.examples.municipality.care.CareBilling.CareToBill;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.MotherView;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareStep.AssessAgain;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.statements.WorkOperations.DecideStatements;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** A care organisation with an agreement, its staff and its mothers, on a bench. Children are born on the bench's first day. */
final class BenchCare {
    static final long CENTS_A_QUARTER = 1_500;
    static final LocalDate BORN = MadeUpCases.BORN;

    final BenchRegion region;
    final BenchOrganisation insurer;
    final BenchOrganisation home;
    final AccountId office;
    final AccountId carer;
    final AccountId colleague;
    final AccountId midwife;
    final OfferedTerms terms;

    /** A case with the keys of its letter and its phone. */
    record BenchCase(Hash id, Hash onLedger, AccountId letter, AccountId phone) {}

    /** On the morning after the care week. */
    BenchCare() {
        this(new BenchRegion(), "wieg");
        region.advanceTo(BORN.plusDays(7));
    }

    BenchCare(BenchRegion region, String id) {
        this.region = region;
        this.insurer = BenchTerms.member(region, "insurer");
        this.home = BenchTerms.member(region, id);
        this.office = home.staff(CarePart.OFFICE, 0);
        this.carer = home.staff(CarePart.CARER, 0);
        this.colleague = home.staff(CarePart.CARER, 1);
        this.midwife = home.staff(CarePart.MIDWIFE, 0);
        this.terms = BenchTerms.agree(
                BenchTerms.between(insurer, home)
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

    OpenCareCase opening(int mother, AccountId letter) {
        return new OpenCareCase(CareDesk.mother(mother, "insurer", BORN), Feeding.BREAST.basic(), team(), letter);
    }

    /** The mother has consented, and the birth is entered. */
    BenchCase begin(int mother) {
        AccountId letter = newKey();
        BenchCase care = activate(home.call(office, opening(mother, letter)), letter);
        change(carer, care, new AssessAgain(Feeding.BREAST.basic(), BORN));
        return care;
    }

    BenchCase activate(CaseView opened, AccountId letter) {
        BenchCase care = new BenchCase(opened.id(), opened.onLedger(), letter, newKey());
        home.call(letter, new UseCareLetter(care.phone()));
        home.call(care.phone(), signing(care, List.of()));
        return care;
    }

    /** A closed case with one accepted visit. */
    BenchCase closed(int mother, int quarters) {
        BenchCase care = begin(mother);
        change(carer, care, visit(3, quarters));
        answer(care, true);
        change(office, care, new CloseCase());
        return care;
    }

    static EnterVisit visit(int day, int quarters) {
        return new EnterVisit(
                Secrets.random(), Optional.empty(), Optional.empty(), MadeUpCases.at(day, "08:00"), quarters);
    }

    /** The office corrects the first visit, the mother accepts, and the office closes the case again. */
    void correct(BenchCase care, int quarters) {
        change(office, care, correction(care, quarters));
        answer(care, true);
        change(office, care, new CloseCase());
    }

    EnterVisit correction(BenchCase care, int quarters) {
        VisitLine first = show(care).visits().get(0).line();
        return new EnterVisit(
                Secrets.random(), Optional.of(first.id()), Optional.of(first.carer()), first.start(), quarters);
    }

    CaseView change(AccountId staff, BenchCase care, CareStep... steps) {
        return home.call(staff, new ChangeCare(care.id(), List.of(steps)));
    }

    void refuses(String reason, AccountId staff, BenchCase care, CareStep step) {
        home.refuses(reason, staff, new ChangeCare(care.id(), List.of(step)));
    }

    GiveExtraHours extra(AccountId signer, BenchCase care, int quarters) {
        Hash salt = Secrets.random();
        CareKey word = new CareKey(home.id(), CareHashes.word(salt, care.onLedger(), quarters));
        return new GiveExtraHours(
                quarters,
                "jaundice",
                salt,
                region.sign(signer, (number, end, by) -> new MidwifeWord(word, number, end, by)));
    }

    CaseView show(BenchCase care) {
        return home.call(office, new ShowCareCase(care.id()));
    }

    Billing billing(BenchCase care) {
        return show(care).office().orElseThrow().billing();
    }

    CareCase kept(BenchCase care) {
        return new CareCases(home.organisation().kit()).get(care.id()).now();
    }

    MotherView phoneOf(BenchCase care) {
        return home.call(care.phone(), new MyCare());
    }

    Signed<CareConsent> consent(BenchCase care, List<VisitAnswer> answers, String recipient) {
        return region.bench().sign(care.phone(), MothersSignature.of(phoneOf(care), answers, recipient));
    }

    SignCareLog signing(BenchCase care, List<VisitAnswer> answers) {
        return new SignCareLog(answers, consent(care, answers, "insurer"));
    }

    CaseView answer(BenchCase care, boolean isAccepted) {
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

    Signed<WorkVerdict> verdict(BenchOrganisation side, WorkDecision decision, Hash work) {
        Optional<Objection> objection = Optional.of(new Objection(DisputeGround.QUANTITY, Optional.empty()))
                .filter(unused -> decision == WorkDecision.DISPUTE);
        Amount total = work(work).amount();
        return region.sign(
                side.manager(),
                (number, end, by) -> new WorkVerdict(decision, List.of(work), total, objection, number, end, by));
    }

    void decide(BenchOrganisation side, WorkDecision decision, Hash work) {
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
