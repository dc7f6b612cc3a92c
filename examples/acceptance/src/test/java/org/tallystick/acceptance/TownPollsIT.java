package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.polls.PollOperations.FollowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.ShowPoll;

/** The officers' screens of polls, from a draft to its letters. zbarimg reads what they print. */
class TownPollsIT extends TownBrowser {
    private static final String TITLE = "Plannen voor het Oosterpark";

    /** Enough for the page to pack the list. */
    private static final int OTHER_RESIDENTS = 20_000;

    private final PollDesk desk = new PollDesk(town);

    @TempDir
    private Path folder;

    private static byte[] residents() {
        StringBuilder csv = new StringBuilder("""
                Naam;Adres;Wijk
                Zoë van der Hoeven;Burgemeester Kerflaan 12, 9999 AB Kerfstede;Oosterpark
                M. Öztürk;Lindelaan 3, 9999 LL Kerfstede;Oosterpark
                M. Öztürk;Lindelaan 3, 9999 LL Kerfstede;Oosterpark
                """);
        for (int number = 1; number <= OTHER_RESIDENTS; number++) {
            csv.append(PollDesk.nameOf(number) + ";Sluisweg " + number + ", 9999 KT Kerfstede;Havenkwartier\n");
        }
        return csv.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void twoOfficersTakeAPollFromItsDraftToItsLettersAndWithdrawIt() throws Exception {
        speak("nl");
        Page author = staff(town.organisation(DemoTown.TOWN), Town.POLL_OFFICER, 0, "polls");
        String poll = draft(author);
        chooseVoters(author);
        tick(author, "sure");
        press(author, "Ask for approval|Vraag goedkeuring");
        read(author, "This poll waits for a colleague|Deze peiling wacht op goedkeuring");

        speak("en");
        Page colleague = staff(town.organisation(DemoTown.TOWN), Town.POLL_OFFICER, 1, "polls");
        approve(colleague, poll);
        desk.consent(poll, DemoTown.NEIGHBOUR);
        town.catchUp();
        go(colleague, "polls/poll?id=" + poll);
        look(colleague, "Has consented|Heeft ingestemd", "polls-trustees");
        Stream.of(DemoTown.TOWN, DemoTown.FOUNDATION, DemoTown.AUDITOR).forEach(name -> desk.consent(poll, name));
        desk.await(poll, Phase.OPEN);
        printLetters(colleague, poll);
        withdraw(colleague, poll);
    }

    private String draft(Page page) throws IOException {
        LocalDate today = town.today();
        go(page, "polls");
        press(page, "New poll|Nieuwe peiling");
        page.fill("[name=name]", TITLE);
        page.fill("[name=text0]", "Moet de Lindelaan autovrij worden?");
        press(page, "Add a question|Vraag toevoegen");
        page.fill("[name=text1]", "Welke plannen kiest u?");
        page.fill("[name=answers1]", "Speeltuin; 25000\nBankjes; 4000\nBomen");
        page.fill("[name=max1]", "2");
        page.fill("[name=budget1]", "30000");
        page.fill("[name=minTurnout]", "2");
        page.fill("[name=opens]", today.plusDays(7) + "T09:00");
        page.fill("[name=closes]", today.plusDays(21) + "T21:00");
        press(page, "Save the draft|Concept opslaan");
        look(page, "“Bomen” has no cost|Bij ‘Bomen’ staan geen kosten", "polls-editor");
        page.fill("[name=answers1]", "Speeltuin; 25000\nBankjes; 4000\nBomen; 9000");
        press(page, "Save the draft|Concept opslaan");
        read(page, "The draft is saved|Het concept is opgeslagen");
        String poll = page.url().replaceFirst(".*id=", "");
        assertThat(town.pollOfficer(0).call(new ShowPoll(poll)).outline().closes())
                .isEqualTo(today.plusDays(21).atTime(21, 0).atZone(Town.ZONE).toInstant());

        press(page, "Try a sample ballot|Probeer een proefstembiljet");
        page.locator("[name=question-0]").first().check();
        page.locator("[name=question-1]").first().check();
        press(page, "Try this vote|Probeer deze stem");
        look(page, "This vote would be valid|Deze stem zou geldig zijn", "polls-sample");
        press(page, "Back to .*|Terug naar .*");
        return poll;
    }

    private void chooseVoters(Page page) throws IOException {
        press(page, "Choose the voters|Kies de stemmers");
        choose(page, "inwoners.csv", residents());
        press(page, "Count the residents|Tel de inwoners");
        tick(page, "district1");
        look(page, "Line 4 gets no letter|Regel 4 krijgt geen brief", "polls-voters");
        press(page, "Let them vote|Laat hen stemmen");
        look(page, "2 residents may vote|2 inwoners mogen stemmen", "polls-draft");
    }

    private void approve(Page page, String poll) throws IOException {
        go(page, "polls/poll?id=" + poll);
        press(page, "Approve or reject it|Keur goed of wijs af");
        read(page, "Welke plannen kiest u?");
        read(page, "Speeltuin (");
        look(page, "less than the usual 20|minder dan de gebruikelijke 20", "polls-order");
        assertThat(page.locator(".figure").count())
                .as("sums of the options' costs")
                .isZero();
        tick(page, "sure");
        press(page, "Approve|Goedkeuren");
        read(page, "You have approved this order|U hebt deze opdracht goedgekeurd");
        DemoWait.await("the proposal", () -> town.query(new HeadOf(poll)).isPresent());
    }

    private void printLetters(Page page, String poll) throws Exception {
        go(page, "polls/poll?id=" + poll);
        look(page, "you can print the letters|u kunt de brieven afdrukken", "polls-open");
        press(page, "Letters|Brieven", "Ask to print the letters|Vraag om de brieven af te drukken");
        approveAndReturn(page, poll);
        press(page, "Print part 1|Druk deel 1 af");
        look(page, "Zoë van der Hoeven", "polls-print");
        List<String> codes = page.locator(".code").allTextContents();
        assertThat(Registrar.of(poll, codes).list())
                .isEqualTo(town.query(new TermsOf(poll)).credentials());
        assertThat(scanSheets(page))
                .containsExactly(desk.address(poll, codes.get(0)), desk.address(poll, codes.get(1)));

        press(page, "Back|Terug");
        type(page, "search", "ozturk");
        press(page, "Search|Zoeken");
        look(page, "Lindelaan 3", "polls-letters");
        press(page, "Ask to print letter 2 again|Vraag om brief 2 opnieuw af te drukken");
        approveAndReturn(page, poll);
        press(page, "Print letter 2 again|Druk brief 2 opnieuw af");
        page.waitForSelector(".letter");
        assertThat(page.locator(".code").allTextContents()).containsExactly(codes.get(1));
    }

    private void approveAndReturn(Page page, String poll) {
        page.waitForSelector(".note.warn b");
        approveLatest(Town.POLL_OFFICER);
        go(page, "polls/letters?id=" + poll);
    }

    /** Each letter is one sheet. */
    private List<String> scanSheets(Page page) throws Exception {
        Path pdf = folder.resolve("letters.pdf");
        page.pdf(new Page.PdfOptions().setPath(pdf).setFormat("A4").setPreferCSSPageSize(true));
        assertThat(Programs.run(new ProcessBuilder("pdfinfo", pdf.toString()))).containsPattern("Pages: +2\n");
        String sheet = Path.of("target", "screenshots", "town-sheet-poll").toString();
        Programs.run(new ProcessBuilder("pdftoppm", "-png", "-r", "150", pdf.toString(), sheet));
        ProcessBuilder scanner = new ProcessBuilder(
                "zbarimg",
                "--quiet",
                "--nodbus",
                "--raw",
                "-Sdisable",
                "-Sqrcode.enable",
                sheet + "-1.png",
                sheet + "-2.png");
        return Programs.run(scanner).lines().toList();
    }

    private void withdraw(Page page, String poll) throws IOException {
        go(page, "polls/poll?id=" + poll);
        press(page, "Withdraw this poll|Deze peiling intrekken");
        tick(page, "sure");
        press(page, "Withdraw|Intrekken");
        page.waitForSelector(".note.warn b");
        approveLatest(Town.POLL_OFFICER);
        DemoWait.await(
                "the destruction",
                () -> town.pollOfficer(0)
                        .call(new FollowPoll(poll))
                        .codesDestroyed()
                        .isPresent());
        go(page, "polls/poll?id=" + poll);
        look(page, "The server destroyed the codes|De server heeft de codes vernietigd", "polls-withdrawn");
        go(page, "polls");
        look(page, TITLE, "polls-list");
    }
}
