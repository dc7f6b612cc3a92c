package org.tallystick.examples.municipality.demo;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.MidwifeWord;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.care.CareBilling.CareToBill;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareHashes;
import org.tallystick.examples.municipality.care.CareLetter;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.MotherView;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CarePart;
import org.tallystick.examples.municipality.care.CareStep;
import org.tallystick.examples.municipality.care.CareStep.AssessAgain;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.care.Mother;
import org.tallystick.examples.municipality.care.MothersSignature;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.model.Hash;

/**
 * Client that simulates the care UI of one care organisation. Stateless and thread-safe. Methods block, and throw
 * {@code OperationRejectedException} on rejection.
 */
public record CareDesk(DemoOrganisation organisation) {
    private static final ContractCodec AGREEMENT = new Agreement().codec();
    private static final LocalTime MORNING = LocalTime.of(8, 0);

    /** The basic 49 hours over eight days, in quarter-hours. */
    public static final List<Integer> FULL_WEEK = List.of(32, 32, 28, 24, 24, 20, 20, 16);

    /** A case, and the mother's phone. */
    public record CareWeek(Hash id, Hash onLedger, Mother mother, Signer phone) {}

    /** Returns a synthetic mother whose name and policy number are derived from a number. */
    public static Mother mother(int number, String insurer, LocalDate due) {
        List<String> first = List.of("Noor", "Sanne", "Yasmina", "Femke", "Priya", "Iris", "Zeynep");
        List<String> last = List.of("Achterberg", "Belhadj", "Cornelissen", "Doornbos", "Eikelboom", "Fontijn");
        String name = first.get(number % first.size()) + " " + last.get(number / first.size() % last.size());
        Address address = new Address("Ooievaarslaan", Integer.toString(number + 1), "9912 KZ", "Kerfstede");
        return new Mother(name, address, insurer, "ZE" + (70_410_000 + number), due);
    }

    /** Returns a client for the first office staff member. */
    public ApplicationClient office() {
        return organisation.staff(CarePart.OFFICE, 0);
    }

    /** Returns a client for a carer, by zero-based index. */
    public ApplicationClient carer(int index) {
        return organisation.staff(CarePart.CARER, index);
    }

    /** The midwife. */
    public ApplicationClient midwife() {
        return organisation.staff(CarePart.MIDWIFE, 0);
    }

    /** The pseudonym of a member of staff. */
    public static Hash personOf(ApplicationClient staff) {
        return staff.call(new AboutKit()).staff().orElseThrow().person();
    }

    /** Returns a team of one carer and the midwife, signing both in. */
    public CareTeam team(int carer) {
        return new CareTeam(List.of(personOf(carer(carer))), Optional.of(personOf(midwife())));
    }

    /** Signs an agreement for care at €60 an hour, from 60 days ago until 90 days from now, with at least three cases a bill. */
    public void agreeWith(DemoOrganisation insurer) {
        List.of(organisation, insurer).forEach(TermsDesk::publish);
        LocalDate today = organisation.region().today();
        List.of(today.getYear(), today.getYear() + 1).forEach(year -> TermsDesk.budget(insurer, year, 100_000_000));
        TermsBuilder terms = new TermsBuilder(
                TermsDesk.partyOf(insurer), TermsDesk.partyOf(organisation), today.minusDays(60), today.plusDays(90));
        TermsDesk.agree(
                terms.titleAndDescription("Kraamzorg", "")
                        .rate("Kraamzorg", 6_000)
                        .care(3)
                        .build(),
                insurer,
                organisation);
    }

    /** Adds a mother to the insurer's policy records, and has the office open her case. She has no letter yet. */
    public CaseView open(Mother mother, Assessment assessment, CareTeam team) {
        new FakePolicyRecords(organisation.region()).insure(mother);
        return office().call(new OpenCareCase(mother, assessment, team));
    }

    /** Has two persons of the office send a letter to the address of a case, and returns the code that arrives there. */
    public PrintedCode sendLetter(Hash id, Mother mother) {
        Predicate<PostalLetter> isHers = letter -> isFor(letter, mother);
        int earlier = (int) lettersFor(mother).count();
        DemoOrganisation.carryOut(
                office(), organisation.staff(CarePart.OFFICE, 1), new SendCareLetter(id, "nl", /* atDesk= */ false));
        return organisation
                .region()
                .printService()
                .await(organisation.id(), CareLetter.TEMPLATE, earlier + 1, isHers)
                .get(earlier)
                .code();
    }

    /** Returns the letters with a code that have arrived at a mother's address, oldest first. */
    public Stream<PostalLetter> lettersFor(Mother mother) {
        return organisation.region().printService().lettersFrom(organisation.id()).stream()
                .filter(letter -> letter.template().equals(CareLetter.TEMPLATE) && isFor(letter, mother));
    }

    /** Whether a letter has a mother's name, street and house number. */
    private static boolean isFor(PostalLetter letter, Mother mother) {
        return letter.recipient()
                .containsAll(List.of(
                        mother.name(),
                        mother.address().street() + " " + mother.address().number()));
    }

    /** The office opens a case with 49 hours and sends the letter, and the mother uses it and consents. */
    public CareWeek startWeek(Mother mother, int carer) {
        CaseView care = open(mother, Feeding.BREAST.basic(), team(carer));
        CareWeek week = useLetter(care, mother, sendLetter(care.id(), mother));
        sign(week, organisation.client(week.phone()).call(new MyCare()), List.of());
        return week;
    }

    /** Uses a letter's code on a new phone. */
    public CareWeek useLetter(CaseView care, Mother mother, PrintedCode code) {
        Signer phone = organisation
                .region()
                .key("phone for " + LetterKeys.accountOf(code).hash().toHex());
        organisation
                .client(LetterKeys.signInKey(code))
                .call(new UseCareLetter(organisation.client(phone).account()));
        return new CareWeek(care.id(), care.onLedger(), mother, phone);
    }

    /** Applies the steps in a single write as the given staff member. */
    public CaseView change(ApplicationClient staff, CareWeek week, List<CareStep> steps) {
        return staff.call(new ChangeCare(week.id(), steps));
    }

    /** Returns steps for the birth and for a daily 08:00 visit from that day on. Durations are in quarter-hours. */
    public List<CareStep> visits(int carer, LocalDate born, List<Integer> quarters) {
        Optional<Hash> person = Optional.of(personOf(carer(carer)));
        List<CareStep> steps = new ArrayList<>(List.of(new AssessAgain(Feeding.BREAST.basic(), born)));
        for (int day = 0; day < quarters.size(); day++) {
            Instant start = born.plusDays(day).atTime(MORNING).atZone(Town.ZONE).toInstant();
            steps.add(new EnterVisit(Secrets.random(), Optional.empty(), person, start, quarters.get(day)));
        }
        return steps;
    }

    /** Has the midwife sign for extra quarter-hours. */
    public CaseView giveExtra(CareWeek week, int quarters) {
        Hash salt = Secrets.random();
        CareKey word = new CareKey(organisation.id(), CareHashes.word(salt, week.onLedger(), quarters));
        ApplicationClient midwife = midwife();
        Signed<MidwifeWord> signed =
                midwife.signStatement(AGREEMENT, (number, end) -> new MidwifeWord(word, number, end, Optional.empty()));
        return change(
                midwife,
                week,
                List.of(new GiveExtraHours(quarters, "De voeding komt moeizaam op gang.", salt, signed)));
    }

    /** Has the mother accept or reject all open visits with a single signature. */
    public CaseView answer(CareWeek week, boolean isAccepted) {
        MotherView view = organisation.client(week.phone()).call(new MyCare());
        return sign(week, view, MothersSignature.toAll(view, isAccepted));
    }

    private CaseView sign(CareWeek week, MotherView view, List<VisitAnswer> answers) {
        ApplicationClient phone = organisation.client(week.phone());
        CareConsent consent = MothersSignature.of(view, answers, week.mother().insurer());
        return phone.call(new SignCareLog(answers, phone.signStatement(AGREEMENT, (number, end) -> consent)))
                .care();
    }

    /** The office closes a case. */
    public CaseView close(CareWeek week) {
        return change(office(), week, List.of(new CloseCase()));
    }

    /**
     * Simulates a complete past care week: the child is born on the due date, the office enters the carer's visits, the mother
     * accepts them, and the case is closed. A carer's weeks must not overlap.
     *
     * @param quarters the quarter-hours per day, at most 196 in total, such as {@link #FULL_WEEK}
     */
    public CareWeek week(Mother mother, int carer, List<Integer> quarters) {
        CareWeek week = startWeek(mother, carer);
        change(office(), week, visits(carer, mother.due(), quarters));
        answer(week, /* isAccepted= */ true);
        close(week);
        return week;
    }

    /**
     * Has the team lead prepare the work statement for an agreement's closed cases. Use {@link WorkDesk} to approve and accept
     * it.
     *
     * @return empty until enough cases are closed
     */
    public Optional<DeskStatement> prepareBill(Hash agreement) {
        ApplicationClient lead = organisation.teamLead();
        Optional<WorkEntry> proposed = lead.call(new CareToBill()).stream()
                .filter(proposal -> proposal.agreement().equals(agreement))
                .flatMap(proposal -> proposal.entry().stream())
                .findFirst();
        proposed.ifPresent(entry -> lead.call(new PrepareCareBill(lead.signStatement(
                AGREEMENT, (number, end) -> new WorkList(List.of(entry), number, end, Optional.empty())))));
        return proposed.map(entry -> WorkDesk.show(lead, agreement, entry.period()).stream()
                .filter(work -> work.id().equals(entry.id()))
                .map(work -> new DeskStatement(
                        work.id(),
                        agreement,
                        entry.period(),
                        "",
                        work.row().amount().units()))
                .findFirst()
                .orElseThrow());
    }
}
