package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.OpenPoll;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The page on which a resident votes, with honest relays and with lying ones. The tests share one poll, which the last ends. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TownVoteIT extends TownBrowser {
    private static final int PLANS = 30;
    private static final int VOTERS = 8;
    private static final int SLOWDOWN = 6;
    private static final int MAX_TIMINGS = 8;
    private static final double MAX_SECONDS_FOR_A_BALLOT = 2;

    private static final String BALLOTS = "**/relay/polls/*/ballots";
    private static final String ROWS = "**/relay/v1/proofs/state/poll/*";
    private static final String GENERATOR = "6666666666666666666666666666666666666666666666666666666666666658";

    private static final String SEND = "Send my vote|Verstuur mijn stem";
    private static final String AGAIN = "Send the same vote again|Verstuur dezelfde stem opnieuw";
    private static final String RECEIVED = "Your vote is received|Uw stem is ontvangen";
    private static final String UNCONFIRMED = "Your vote is not confirmed|Uw stem is niet bevestigd";
    private static final String FIRST_SCREEN = "Vote with your letter|Stem met uw brief";
    private static final String QUESTION = "Moet het plein autovrij worden?";

    /**
     * Skips the pauses between rounds of sending, and gives a busy machine more time before a relay counts as silent. The timers
     * of idleness run only through {@code passTime}.
     */
    private static final String OTHER_TIMERS = """
            const realTimeout = setTimeout;
            window.setTimeout = (run, millis) => millis >= 60_000
              ? void (window.passTime = run)
              : realTimeout(run, { 2000: 0, 4000: 0, 12000: 60_000 }[millis] ?? millis);""";

    /** Lacks what iOS 15 lacks, and all storage. */
    private static final String OLD_PHONE = """
            delete AbortSignal.timeout; delete Navigator.prototype.locks; delete window.structuredClone;
            for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
              Object.defineProperty(window, name, { get() { throw new DOMException('blocked', 'SecurityError'); } });
            }
            if (crypto.subtle) crypto.subtle.importKey = () => Promise.reject(new DOMException('', 'NotSupportedError'));""";

    /** Presses the button, and waits for the ballot. That never leaves the page, so its code stays unused. */
    private static final String MAKE_BALLOT = """
            () => new Promise(made => {
              window.fetch = (address, { body }) => new Promise(() => body && made());
              document.querySelector('main .primary').click();
            })""";

    private final PollDesk desk = new PollDesk(town);
    private final List<Request> requests = new ArrayList<>();

    /** The votes for the first question's options that the ledger has got. */
    private final int[] votes = new int[2];

    private OpenPoll poll;
    private int usedCodes;

    @BeforeAll
    void openPoll() {
        List<String> plans = IntStream.rangeClosed(1, PLANS)
                .mapToObj(number -> "Plan " + number)
                .toList();
        List<Long> costs = IntStream.rangeClosed(1, PLANS)
                .mapToObj(number -> number * 50_000L)
                .toList();
        QuestionSpec square = QuestionSpec.oneOf(QUESTION, "Voor", "Tegen");
        QuestionSpec budget =
                QuestionSpec.between(1, 5, "Welke plannen kiest u?", plans).within(5_000_000, costs);
        poll = desk.open(
                desk.outline("Oosterpark kiest", "Over het plein en de buurt.", Duration.ofHours(1), 1, square, budget),
                VOTERS);
    }

    @BeforeEach
    void forgetEarlierTests() {
        requests.clear();
        errors.clear();
    }

    @Test
    void aResidentScansTheLetterWithAnOldPhoneAndVotes() throws Exception {
        speak("nl");
        String code = nextCode();
        Page page = visit(desk.address(poll.id(), code), OLD_PHONE);
        read(page, QUESTION);
        assertThat(page.url()).isEqualTo(plainAddress());

        choose(page, "Blanco", "Plan 1", "Plan 2", "Plan 3", "Plan 4", "Plan 5", "Plan 6");
        press(page, SEND);
        look(page, "U hebt er 1 te veel gekozen", "vote-too-many");
        assertThat(page.locator(".error-summary:focus").innerText()).contains("nog niet goed ingevuld");
        assertThat(sentBallots()).isEmpty();

        choose(page, "Plan 6");
        press(page, "English", "Nederlands", SEND);
        look(page, RECEIVED, "vote-received");
        assertNoRequestHasACode();

        // The screenshot may scroll, which would start the timers again.
        page.evaluate("() => { passTime(); window.passLastMinute = passTime; }");
        look(page, "Bent u er nog?", "vote-idle");
        page.evaluate("passLastMinute()");
        read(page, "Er gebeurde vijf minuten niets");
        assertThat(page.locator(".tracker").count()).isZero();
    }

    @Test
    void aLibrarysComputerTakesTheKeyboardOrTheCameraAndKeepsNothing() throws Exception {
        speak("en");
        String code = nextCode();
        Page page = visit(plainAddress(), "");
        read(page, FIRST_SCREEN);
        Object stored = page.evaluate(STORED);
        enter(page, code.substring(1));
        read(page, "This is not a whole code");
        enter(page, "11111-111111-11111-111111");
        look(page, "This code belongs to no poll", "vote-code");

        enter(page, code.replace("-", ""));
        read(page, QUESTION);
        choose(page, "Voor", "Plan 1");
        page.getByLabel("Plan 29").focus(); // saves 28 presses of Tab
        press(page, "What we promise, and what we do not");
        look(page, "3 of them are needed", "vote-ballot");
        press(page, SEND);
        read(page, RECEIVED);
        votes[0]++;
        String tracker = page.innerText(".tracker");
        press(page, "Finish and erase");

        showToCamera(page, qrCode(desk.address(poll.id(), code)));
        press(page, "Start the camera");
        read(page, "This code is already used");
        assertThat(page.innerText(".tracker")).isEqualTo(tracker);
        assertThat(page.evaluate(STORED)).isEqualTo(stored);
        assertNoRequestHasACode();

        // What the back button would show of a page that the browser has frozen.
        page.evaluate("dispatchEvent(new Event('pagehide'))");
        assertThat(page.innerText("h1")).isEqualTo(text(FIRST_SCREEN));
        assertThat(page.inputValue("[name=code]")).isEmpty();
    }

    @Test
    void anotherKeyOrLedgerIsRejectedAndOneHonestRelayIsEnough() throws Exception {
        speak("en");
        String key = town.query(new ElectionOf(poll.id())).orElseThrow().key().toHex();
        String address = desk.address(poll.id(), unusedCode());
        Page page = visit(plainAddress(), "");
        read(page, FIRST_SCREEN);
        page.route(ROWS, route -> forge(route, key, GENERATOR));
        page.navigate(address);
        read(page, "do not prove that this is the real poll");

        page.unroute(ROWS);
        page.route(town.uri() + "/relay/v1/proofs/state/poll/*", route -> forge(route, key, GENERATOR));
        press(page, "Try again");
        read(page, QUESTION);

        page.navigate(address.replace(town.ledger().chainId().toHex(), Hash.ZERO.toHex()));
        read(page, "do not prove that this is the real poll");
    }

    @Test
    void aDroppedBallotAnothersTrackerOrASecondBallotIsNeverCalledReceived() throws Exception {
        speak("nl");
        Page page = filledIn(nextCode(), "Voor", "Plan 1", "Plan 2", "Plan 3");
        press(page, SEND);
        read(page, RECEIVED);
        votes[0]++;
        String neighboursTracker = page.innerText(".tracker");
        byte[] neighboursProof = download(requests.stream()
                .map(Request::url)
                .filter(url -> url.contains("/proofs/state/"))
                .reduce((earlier, later) -> later)
                .orElseThrow());
        int size = sentBallots().iterator().next().size();

        requests.clear();
        page.navigate(desk.address(poll.id(), nextCode()));
        choose(page, "Tegen", "Plan 2");
        page.route(BALLOTS, TownVoteIT::drop);
        press(page, SEND);
        look(page, UNCONFIRMED, "vote-unconfirmed");

        page.route(ROWS, route -> route.fulfill(answer().setBodyBytes(neighboursProof)));
        page.waitForRequest(BALLOTS, () -> press(page, AGAIN));
        read(page, UNCONFIRMED);

        page.unrouteAll();
        page.route(town.uri() + "/relay/polls/*/ballots", TownVoteIT::drop);
        press(page, AGAIN);
        read(page, RECEIVED);
        votes[1]++;
        assertThat(page.innerText(".tracker")).isNotEqualTo(neighboursTracker);
        assertThat(sentBallots()).singleElement().extracting(Bytes::size).isEqualTo(size);

        String code = nextCode();
        page.navigate(desk.address(poll.id(), code));
        choose(page, "Voor", "Plan 1");
        desk.vote(poll.id(), code, List.of(List.of(1), List.of(0)));
        votes[1]++;
        press(page, SEND);
        read(page, "De stem die u net hebt gemaakt, telt niet");
    }

    /** It counts the processor time of a fresh page's thread, which includes the slowing, and takes the best of some tries. */
    @Test
    void aSlowProcessorMakesABallotInTwoSeconds() {
        speak("nl");
        List<Double> seconds = new ArrayList<>();
        do {
            seconds.add(secondsForABallot());
        } while (seconds.get(seconds.size() - 1) > MAX_SECONDS_FOR_A_BALLOT && seconds.size() < MAX_TIMINGS);
        System.out.println("seconds for a ballot, slowed " + SLOWDOWN + " times: " + seconds);
        assertThat(seconds).anyMatch(taken -> taken <= MAX_SECONDS_FOR_A_BALLOT);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void afterTheCloseACodeShowsThatItsVoteWasCountedOrThatItIsTooLate() throws Exception {
        speak("nl");
        String code = nextCode();
        desk.vote(poll.id(), code, List.of(List.of(0), List.of(0)));
        votes[0]++;
        Page late = filledIn(unusedCode(), "Tegen", "Plan 1");
        Result result = desk.finish(poll.id()).result().orElseThrow();
        assertThat(result.questions().get(0).votes()).containsExactly(votes[0], votes[1]);

        press(late, SEND);
        read(late, "Uw stem kwam dus te laat");
        late.navigate(desk.address(poll.id(), unusedCode()));
        read(late, "Er is met deze code niet gestemd");
        late.navigate(desk.address(poll.id(), code));
        look(late, "Uw stem is geteld", "vote-counted");
    }

    private double secondsForABallot() {
        Page page = filledIn(unusedCode(), "Voor", "Plan 1", "Plan 2", "Plan 3", "Plan 4", "Plan 5");
        CDPSession session = page.context().newCDPSession(page);
        session.send("Performance.enable", json("{timeDomain: threadTicks}"));
        session.send("Emulation.setCPUThrottlingRate", json("{rate: " + SLOWDOWN + "}"));
        double before = busySeconds(session);
        page.evaluate(MAKE_BALLOT);
        double taken = busySeconds(session) - before;
        page.context().close();
        return taken;
    }

    private static double busySeconds(CDPSession session) {
        return session.send("Performance.getMetrics").getAsJsonArray("metrics").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(metric -> metric.get("name").getAsString().equals("TaskDuration"))
                .findFirst()
                .orElseThrow()
                .get("value")
                .getAsDouble();
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    /** Changes a text in a proof file and recomputes its checksum. */
    private static void forge(Route route, String text, String other) {
        String file = new String(download(route.request().url()), ISO_8859_1).replace(text, other);
        Bytes content = Bytes.wrap(file.substring(0, file.length() - Hash.SIZE).getBytes(ISO_8859_1));
        byte[] forged =
                Bytes.fromHex(content.toHex() + Sha256.hash(content).toHex()).toArray();
        route.fulfill(answer().setBodyBytes(forged));
    }

    private static byte[] download(String address) {
        try (InputStream content = URI.create(address).toURL().openStream()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void drop(Route route) {
        route.fulfill(answer().setBody("{\"outcome\":\"RECORDED\"}"));
    }

    private static Route.FulfillOptions answer() {
        return new Route.FulfillOptions().setHeaders(Map.of("access-control-allow-origin", "*"));
    }

    private String nextCode() {
        return poll.codes().get(usedCodes++);
    }

    private String unusedCode() {
        return poll.codes().get(VOTERS - 1);
    }

    private String plainAddress() {
        return town.uri() + "/app/vote.html";
    }

    private Page visit(String address, String script) {
        BrowserContext context = newProfile(language, width());
        context.onWebError(error -> errors.add(error.error()));
        context.onRequest(requests::add);
        context.addInitScript(OTHER_TIMERS + script);
        Page page = context.newPage();
        page.navigate(address);
        return page;
    }

    private Page filledIn(String code, String... answers) {
        Page page = visit(desk.address(poll.id(), code), "");
        choose(page, answers);
        return page;
    }

    private void enter(Page page, String code) {
        type(page, "code", code);
        page.keyboard().press("Enter");
    }

    private void choose(Page page, String... answers) {
        for (String answer : answers) {
            operate(page.locator("label:has(> span:text-is('" + answer + "')) > input"), "Space");
        }
    }

    private Set<Bytes> sentBallots() {
        Set<Bytes> ballots = new HashSet<>();
        requests.stream()
                .filter(request -> request.method().equals("POST"))
                .forEach(request -> ballots.add(Bytes.wrap(request.postDataBuffer())));
        return ballots;
    }

    private void assertNoRequestHasACode() {
        for (Request request : requests) {
            String body = request.method().equals("POST") ? new String(request.postDataBuffer(), ISO_8859_1) : "";
            String sent = (request.url() + request.headers() + body).replace("-", "");
            assertThat(poll.codes()).noneMatch(code -> sent.contains(code.replace("-", "")));
            assertThat(request.headers()).doesNotContainKeys("authorization", "cookie");
        }
    }
}
