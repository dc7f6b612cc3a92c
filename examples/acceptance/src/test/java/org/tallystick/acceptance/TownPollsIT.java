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
import org.tallystick.application.PostalLetter;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.polls.PollOperations.FollowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.ShowPoll;
import org.tallystick.examples.municipality.polls.VotingLetter;
import org.tallystick.fixtures.Programs;

/** The officers' screens of polls, from a draft to its letters. zbarimg reads the printed letters. */
class TownPollsIT extends TownBrowser {
    private static final String TITLE = "Plannen voor het Oosterpark";

    /** Enough for the page to pack the list. */
    private static final int OTHER_RESIDENTS = 50_000;

    /** Renders a letter as the print station does, in its longest form. */
    private static final String PRINT_REPLACEMENT = """
            async ([recipient, json, codes]) => {
              const [{ renderLetter, showForPrinting }] =
                await Promise.all([import('./kit/kit.js'), import('./print/templates.js')]);
              const values = { ...JSON.parse(json), isReplacement: true };
              showForPrinting(await renderLetter({ template: 'poll', recipient, values, codes }, 'nl'));
            }""";

    private final PollDesk desk = new PollDesk(town);

    @TempDir
    private Path folder;

    private byte[] residents() {
        LocalDate born = LocalDate.of(1985, 4, 12);
        String zoe = town.population()
                .add("Zoë van der Hoeven", born)
                .livesAt("Burgemeester Kerflaan", 12, "9999 AB")
                .bsn();
        String mehmet = town.population()
                .add("Mehmet Öztürk", born)
                .livesAt("Lindelaan", 3, "9999 LL")
                .bsn();
        String baby = town.population()
                .add("Noor Öztürk", town.today().minusMonths(3))
                .bsn();
        StringBuilder csv = new StringBuilder("BSN;Wijk\n");
        Stream.of(zoe, mehmet, mehmet, baby).forEach(bsn -> csv.append(bsn + ";Oosterpark\n"));
        for (int number = 1; number <= OTHER_RESIDENTS; number++) {
            csv.append((100_000_000 + number) + ";Havenkwartier\n");
        }
        return csv.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void twoOfficersTakeAPollFromItsDraftToItsLettersAndAnnulIt() throws Exception {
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
        readLetters(colleague, poll);
        replaceLetter(colleague, poll);
        annul(colleague, poll);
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
        desk.allowSmallPolls();
        page.fill("[name=minTurnout]", "2");
        page.fill("[name=opens]", today + "T00:00");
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
        look(page, "Minimum age|Minimumleeftijd", "polls-voters");
        press(page, "Let them vote|Laat hen stemmen");
        read(page, "Line 4 gets no letter|Regel 4 krijgt geen brief");
        look(page, "Too young. Line 5|Te jong. Regel 5", "polls-draft");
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

    private void readLetters(Page page, String poll) throws Exception {
        String code = desk.codes(poll).get(0);
        go(page, "polls/poll?id=" + poll);
        look(page, "Letters sent to the print service: 2 of 2|", "polls-open");

        PostalLetter first = town.printService()
                .await(
                        DemoTown.TOWN,
                        VotingLetter.TEMPLATE,
                        letter -> letter.codes().contains(code));
        Page station = open("results");
        read(station, TITLE);
        station.evaluate(PRINT_REPLACEMENT, List.of(first.recipient(), first.json(), first.codes()));
        assertThat(station.locator(".code").allTextContents()).containsExactly(code);
        assertThat(scanSheet(station)).containsExactly(desk.address(poll, code));
    }

    private void replaceLetter(Page page, String poll) throws Exception {
        press(page, "Cancel or replace a letter|");
        type(page, "search", "ozturk");
        press(page, "Search|", "Cancel the code of M. Öztürk|");
        look(page, "Lindelaan 3", "polls-letters");
        press(page, "Ask for approval|");
        page.waitForSelector(".note.warn b");
        approveLatest(Town.POLL_OFFICER);
        DemoWait.await("the cancellation", () -> desk.head(poll).interventions().cancelled() == 1);
        town.catchUp();

        Page voter = visitor(language, 360, desk.address(poll, desk.codes(poll).get(1)));
        look(voter, "This code is cancelled|", "vote-cancelled");
    }

    /** A letter is one sheet. */
    private List<String> scanSheet(Page page) throws Exception {
        Path pdf = folder.resolve("letters.pdf");
        page.pdf(new Page.PdfOptions().setPath(pdf).setFormat("A4").setPreferCSSPageSize(true));
        assertThat(Programs.run(new ProcessBuilder("pdfinfo", pdf.toString()))).containsPattern("Pages: +1\n");
        String sheet = Path.of("target", "screenshots", "town-sheet-poll").toString();
        Programs.run(new ProcessBuilder("pdftoppm", "-png", "-r", "150", pdf.toString(), sheet));
        ProcessBuilder scanner = new ProcessBuilder(
                "zbarimg", "--quiet", "--nodbus", "--raw", "-Sdisable", "-Sqrcode.enable", sheet + "-1.png");
        return Programs.run(scanner).lines().toList();
    }

    private void annul(Page page, String poll) throws IOException {
        String reason = "A mailbag was stolen";
        go(page, "polls/poll?id=" + poll);
        press(page, "Annul this poll|");
        page.fill("[name=reason]", reason);
        tick(page, "sure");
        press(page, "Annul|");
        page.waitForSelector(".note.warn b");
        approveLatest(Town.POLL_OFFICER);
        DemoWait.await(
                "the destruction",
                () -> town.pollOfficer(0)
                        .call(new FollowPoll(poll))
                        .codesDestroyed()
                        .isPresent());
        town.catchUp();
        go(page, "polls/poll?id=" + poll);
        look(page, "The server destroyed the codes|", "polls-annulled");
        go(page, "polls");
        look(page, TITLE, "polls-list");

        look(visitor(language, 360, desk.address(poll, desk.codes(poll).get(0))), reason, "vote-annulled");
        Page results = open("results/poll?id=" + poll);
        read(results, reason);
        read(results, "Codes cancelled: 1 of at most 10|");
        press(results, "Check in this browser|");
        look(results, "The record is right. The poll was annulled|", "results-annulled");
    }
}
