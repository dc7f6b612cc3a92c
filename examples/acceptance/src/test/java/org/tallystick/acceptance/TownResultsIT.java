package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;

/** The public pages with the results of polls, and their verifier: served, saved, and behind relays that lie. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TownResultsIT extends TownBrowser {
    private static final Duration OPEN_FOR = Duration.ofMinutes(20);
    private static final int VOTERS = 5;
    private static final int MIN_TURNOUT = 3;

    private static final String CHECK_HERE = "Check in this browser|Controleer in deze browser";
    private static final String RIGHT = "The result is right.|De uitslag klopt.";
    private static final String OTHER_RECORD =
            "not the record that the proof is about|niet het verslag waar het bewijs";

    private static final String WATCH_WORKERS = """
            () => {
              Worker = class extends Worker {
                constructor(...values) {
                  super(...values);
                  this.addEventListener('message', event => window.workerHasSummed ||= 'sums' in event.data);
                }
              };
            }""";

    /** The page must then do the work itself. */
    private static final String BREAK_WORKERS =
            "() => { Worker = class { postMessage() { this.onerror(); } terminate() {} }; }";

    private String counted;
    private String voided;

    @TempDir
    private Path folder;

    @BeforeAll
    void holdTwoPolls() {
        PollDesk desk = new PollDesk(town);
        QuestionSpec square = QuestionSpec.oneOf("Moet het plein autovrij worden?", "Voor", "Tegen");
        QuestionSpec plans = QuestionSpec.between(
                        1, 2, "Welke plannen kiest u?", List.of("Bankjes", "Waterspeelplaats", "Bomen"))
                .within(5_000_000, List.of(800_000L, 3_000_000L, 4_000_000L));
        counted = desk.propose(desk.outline("Het Kerfplein", "U kiest.", OPEN_FOR, MIN_TURNOUT, square, plans), VOTERS);
        voided = desk.propose(desk.outline("De stille steeg", "", OPEN_FOR, MIN_TURNOUT, square), VOTERS);
        List.of(counted, voided).forEach(desk::consent);
        List.of(counted, voided).forEach(poll -> desk.await(poll, Phase.OPEN));
        List<String> codes = desk.codes(counted);
        desk.vote(counted, codes.get(0), List.of(List.of(0), List.of(1, 2)));
        desk.vote(counted, codes.get(1), List.of(List.of(0), List.of(1, 2)));
        desk.vote(counted, codes.get(2), List.of(List.of(), List.of(0, 2)));
        List.of(counted, voided).forEach(desk::finish);
    }

    private Path download(Page page, String label, String name) {
        Path file = folder.resolve(name);
        page.waitForDownload(() -> operate(page.getByText(text(label)), "Enter"))
                .saveAs(file);
        return file;
    }

    private static List<String> rowsOf(Page page) {
        return page.locator(".votes tbody tr").allInnerTexts().stream()
                .map(row -> row.replaceAll("[\\s\\u00a0]+", " ").strip())
                .toList();
    }

    @Test
    void aResidentReadsTheResultAndChecksItWithWorkers() throws IOException {
        speak("nl");
        Page page = open("results");
        page.evaluate(WATCH_WORKERS);
        look(page, "|De stille steeg", "results-list");

        press(page, "|Het Kerfplein");
        read(page, "|2 plannen winnen");
        assertThat(rowsOf(page))
                .containsExactly(
                        "Voor 2 66,7%",
                        "Tegen 0 0,0%",
                        "Blanco 1 33,3%",
                        "Bomen Wint Kost € 40.000; € 10.000 over 3 100,0%",
                        "Waterspeelplaats Kost € 30.000 2 66,7%",
                        "Bankjes Wint Kost € 8.000; € 2.000 over 1 33,3%");
        press(page, CHECK_HERE);
        look(page, RIGHT, "results-poll");
        assertThat(page.evaluate("workerHasSummed")).isEqualTo(true);

        go(page, "results/poll?id=" + voided);
        press(page, CHECK_HERE);
        look(page, "|De peiling heeft terecht geen uitslag", "results-void");
        read(page, "|er waren 3 stemmen nodig");
        assertThat(rowsOf(page)).isEmpty();
    }

    @Test
    void aSavedCopyChecksRecordAndProofWithoutAnyService() throws IOException {
        speak("en");
        Page served = open("results/poll?id=" + counted);
        press(served, "Download the files, and use another program|");
        look(served, "belenios-tool election verify", "results-poll");
        Path record = download(served, "Download the record|", "poll.bel");
        Path proof = download(served, "Download the proof|", "poll.proof");
        assertThat(PollVerifier.verify(record)).isInstanceOf(PollVerifier.Valid.class);
        go(served, "results/verify");
        look(served, "Keep this verifier|", "results-verifier");
        Path copy = download(served, "Save a copy of this page|", "verifier.html");

        Page page = visitor(language, 1280, copy.toUri().toString());
        page.context().setOffline(true);
        page.setInputFiles("[name=record]", record);
        press(page, "Check|");
        read(page, "Anybody can make such a file|");
        page.setInputFiles("[name=proof]", proof);
        assertThat(rowsOf(page)).isEmpty();
        press(page, "Check|");
        look(page, RIGHT, "results-saved");

        page.setInputFiles("[name=record]", spoiled(record));
        press(page, "Check|");
        look(page, "The file is damaged or changed|", "results-wrong");
        page.setInputFiles("[name=proof]", spoiled(proof));
        press(page, "Check|");
        read(page, "The proof is damaged|");
    }

    @Test
    void maliciousRelaysGetNoResultsShownAndNoRecordApproved() {
        speak("en");
        Page page = open("results/poll?id=" + counted);
        page.route(
                "**/record.bel",
                route -> route.resume(
                        new Route.ResumeOptions().setUrl(route.request().url() + "?ballots=2")));
        page.evaluate(BREAK_WORKERS);
        press(page, CHECK_HERE);
        read(page, OTHER_RECORD);

        page.route("**/proofs/state/**", route -> {
            byte[] proof = route.fetch().body();
            route.fulfill(new Route.FulfillOptions().setBodyBytes(Arrays.copyOf(proof, proof.length - 1)));
        });
        go(page, "results/poll?id=" + counted);
        read(page, "The proof that came with the figures is false|");
        assertThat(page.innerText("main")).doesNotContain("Kerfplein");
    }

    private Path spoiled(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[content.length / 2] ^= 1;
        return Files.write(folder.resolve("spoiled-" + file.getFileName()), content);
    }
}
