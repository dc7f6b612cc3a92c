package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;
import org.tallystick.examples.municipality.polls.PollOperations.FollowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.ShowVoterRoll;
import org.tallystick.examples.municipality.polls.PollOutline;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/** Scenario: two polls, from drafting to the erasure of their voter lists. */
public final class PollScenario {
    private static final Duration OPEN = Duration.ofDays(7);
    private static final double MAX_RESULT_SECONDS = 60;
    private static final long PLAN_CENTS = 250_000;

    private static final QuestionSpec SQUARE = QuestionSpec.between(
            1, 1, "Wat moet er op het Marktplein komen?", List.of("Bomen", "Een speelplaats", "Parkeerplaatsen"));
    private static final QuestionSpec PLANS = QuestionSpec.between(
                    1,
                    5,
                    "Welke plannen krijgen geld?",
                    IntStream.rangeClosed(1, 30)
                            .mapToObj(number -> "Plan " + number)
                            .toList())
            .within(
                    100 * PLAN_CENTS,
                    LongStream.rangeClosed(1, 30)
                            .mapToObj(size -> size * PLAN_CENTS)
                            .toList());

    private final DemoTown town;
    private final PollDesk desk;
    private final LightClient lightClient;
    private final Consumer<String> log;
    private final ScenarioResults results = new ScenarioResults();

    private PollScenario(DemoTown town, Consumer<String> log) {
        this.town = town;
        this.desk = new PollDesk(town);
        this.lightClient = town.ledger().trust().lightClient(new BftEngine()::finalityVerifier);
        this.log = log;
    }

    /**
     * Creates a network in a new directory, runs the polls, and shuts down.
     *
     * @param base gets {@code .bel} and {@code .proof} added for the first poll's files, {@code .budget.bel} and
     *     {@code .budget.proof} for the second's, and {@code .trust.json}
     * @param reader gets a line for each event
     */
    public static ScenarioResults run(Path directory, PollPlan plan, Path base, Consumer<String> reader)
            throws IOException {
        Stopwatch duration = new Stopwatch();
        Consumer<String> log =
                line -> reader.accept(String.format(Locale.ROOT, "%5.0f s  %s", duration.seconds(), line));
        try (DemoTown town = new DemoTown(directory, DemoTopology.BENEFITS_ONLY, Set.copyOf(VotingRounds.VICTIMS))) {
            town.open(step -> {});
            log.accept("four validators run, each with a relay and a trustee");
            ScenarioResults results = new PollScenario(town, log).runAndCollectResults(plan, base);
            results.note("duration_s", duration.seconds());
            return results;
        }
    }

    private ScenarioResults runAndCollectResults(PollPlan plan, Path base) throws IOException {
        town.ledger().trust().save(Path.of(base + ".trust.json"));
        TillTraffic till = new TillTraffic(town);
        log.accept("families can pay in the shops");
        List<ScenarioPoll> polls = open(plan);
        PollSecrets secrets = gatherSecrets(polls, till);
        PersonalDataSearch search = secrets.search();
        vote(polls, till, search);
        Map<ScenarioPoll, Double> resultSeconds = close(polls);
        new NodeReader(town, VotingRounds.LOSES_SEEDS).catchUp();
        List<ExportedPoll> exports = List.of(
                ExportedPoll.download(polls.get(0), town.uri(VotingRounds.LOSES_SEEDS), base.toString()),
                ExportedPoll.download(polls.get(1), town.uri(DemoTown.AUDITOR), base + ".budget"));
        awaitErasure(polls);
        boolean rootsEqual = NodeReader.rootsEqual(town);
        results.note("blocks", town.ledger().head().height());
        results.check("roots_equal", rootsEqual, rootsEqual);
        search.inLedger(town);
        town.close();
        log.accept("all nodes are stopped; a third party verifies both records");
        verify(exports, resultSeconds);
        log.accept("every file is searched for codes, seeds and names");
        search.inFiles(town.directory());
        for (ExportedPoll export : exports) {
            search.inFile("the record of " + export.poll().name(), export.archive());
        }
        results.mustBeZero(
                "secrets_found",
                search.findings().values().stream().mapToLong(Long::longValue).sum());
        results.note("secrets_places", search.findings());
        return results;
    }

    /** Both polls have the same dates. */
    private List<ScenarioPoll> open(PollPlan plan) {
        PollOutline square = desk.outline("Het Marktplein", "", OPEN, PollRecords.DEFAULT_MIN_TURNOUT, SQUARE);
        PollOutline budget = desk.outline("Het wijkbudget", "", OPEN, PollRecords.DEFAULT_MIN_TURNOUT, PLANS);
        List<String> ids = List.of(desk.propose(square, plan.codes()), desk.propose(budget, plan.budgetCodes()));
        log.accept("two officers have proposed two polls");
        ids.forEach(desk::consent);
        ids.forEach(id -> desk.await(id, Phase.OPEN));
        log.accept("the trustees have generated the keys, and the credentials are on the ledger");
        List<ScenarioPoll> polls = List.of(
                withLetters("three_options", ids.get(0), plan.ballots()),
                withLetters("5_of_30", ids.get(1), plan.budgetBallots()));
        log.accept(plan.codes() + " and " + plan.budgetCodes() + " letters have gone to the print service");
        return polls;
    }

    private ScenarioPoll withLetters(String name, String id, int voters) {
        return new ScenarioPoll(
                name, id, town.query(new TermsOf(id)).protocolQuestions().get(0), desk.letters(id), voters);
    }

    /** Each poll has a seed at each trustee, and one at the registrar. */
    private PollSecrets gatherSecrets(List<ScenarioPoll> polls, TillTraffic till) throws IOException {
        PollSecrets secrets = new PollSecrets(
                Stream.concat(DemoTown.POLL_OFFICERS.stream(), till.personalData().stream())
                        .toList(),
                polls.stream().flatMap(poll -> poll.letters().stream()).toList());
        for (String organisation : town.topology().ids()) {
            secrets.readSeeds(town.home(organisation));
        }
        results.mustReach(
                "seeds_sought",
                secrets.seeds(),
                polls.size() * (town.topology().ids().size() + 1L));
        return secrets;
    }

    private void vote(List<ScenarioPoll> polls, TillTraffic till, PersonalDataSearch search) throws IOException {
        List<Wiretap> taps = desk.relays().stream().map(Wiretap::new).toList();
        try {
            Electorate electorate =
                    new Electorate(taps.stream().map(Wiretap::address).toList(), lightClient);
            new VotingRounds(town, electorate, new BallotFlood(town, desk.relays()), till, log).run(polls, results);
        } finally {
            for (Wiretap tap : taps) {
                tap.close();
            }
        }
        List<Bytes> requests = taps.stream().flatMap(tap -> tap.sent().stream()).toList();
        requests.forEach(request -> search.inBytes("requests", request));
        results.mustReach(
                "requests_searched",
                requests.size(),
                polls.stream().mapToInt(ScenarioPoll::cast).sum());
    }

    /** Advances the clock straight to the end of each poll. Returns the seconds from each poll's end to its result. */
    private Map<ScenarioPoll, Double> close(List<ScenarioPoll> polls) {
        Map<ScenarioPoll, Instant> ends = new LinkedHashMap<>();
        polls.forEach(poll -> ends.put(poll, desk.head(poll.id()).deadline().at()));
        town.advance(Duration.between(town.now(), Collections.min(ends.values())));
        log.accept("the polls close");
        Map<ScenarioPoll, Double> seconds = new ConcurrentHashMap<>();
        ConcurrentUsers.forEach(polls, poll -> {
            desk.await(poll.id(), Phase.COUNTED);
            seconds.put(poll, Duration.between(ends.get(poll), town.now()).toMillis() / 1_000.0);
        });
        List<String> decrypting = polls.stream()
                .flatMap(this::trusteesOfResult)
                .distinct()
                .sorted()
                .toList();
        results.check("decrypted_by", decrypting, !decrypting.contains(VotingRounds.LOSES_SEEDS));
        log.accept("both results are announced, from the decryptions of " + decrypting);
        return seconds;
    }

    private Stream<String> trusteesOfResult(ScenarioPoll poll) {
        Overview counted = town.query(new OverviewOf(poll.id()));
        return counted.head().result().orElseThrow().trustees().stream()
                .map(number -> counted.terms().trustees().get(number - 1));
    }

    /** Erasure is automatic: seeds immediately, and names when their retention period ends. */
    private void awaitErasure(List<ScenarioPoll> polls) {
        DemoWait.await("the end of all seeds", () -> seedFilesLeft() == 0);
        results.mustBeZero("seed_files_left", seedFilesLeft());
        List<Instant> terms = polls.stream()
                .map(poll -> follow(poll).namesKeptUntil().orElseThrow())
                .toList();
        town.advance(Duration.between(town.now(), Collections.max(terms)));
        DemoWait.await(
                "the receipts for the lists",
                () -> polls.stream().map(this::follow).allMatch(PollScenario::isErased));
        long left = polls.stream()
                .filter(poll ->
                        town.pollOfficer(0).call(new ShowVoterRoll(poll.id())).isPresent())
                .count();
        results.mustBeZero("lists_left", left);
        log.accept("the seeds are erased, and both custodians have confirmed the erasure of the lists");
    }

    private PollProgress follow(ScenarioPoll poll) {
        return town.pollOfficer(0).call(new FollowPoll(poll.id()));
    }

    private static boolean isErased(PollProgress poll) {
        return poll.codesDestroyed().isPresent()
                && poll.namesErased()
                        .filter(receipt -> receipt.missing().isEmpty())
                        .isPresent();
    }

    private int seedFilesLeft() {
        try {
            int files = 0;
            for (String organisation : town.topology().ids()) {
                files += PollSecrets.filesOfSeeds(town.home(organisation)).size();
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void verify(List<ExportedPoll> exports, Map<ScenarioPoll, Double> resultSeconds) throws IOException {
        List<ExportedPoll.Checked> checks = new ArrayList<>();
        Map<String, Object> byPoll = new LinkedHashMap<>();
        for (ExportedPoll export : exports) {
            ExportedPoll.Checked checked = export.check(lightClient);
            checks.add(checked);
            byPoll.put(export.poll().name(), resultsOf(export, checked, resultSeconds.get(export.poll())));
        }
        int cast = exports.stream().mapToInt(export -> export.poll().cast()).sum();
        int counted = checks.stream().mapToInt(ExportedPoll.Checked::counted).sum();
        boolean isRight = checks.stream().map(ExportedPoll.Checked::fault).allMatch(Optional::isEmpty);
        double slowest = Collections.max(resultSeconds.values());
        results.note("polls", byPoll);
        results.mustReach(
                "cast",
                cast,
                exports.stream().mapToInt(export -> export.poll().voters()).sum());
        results.check("counted", counted, counted == cast);
        results.check("result_right", isRight, isRight);
        results.note("verify_ms_per_ballot", checks.get(0).millisPerBallot());
        results.check("result_s", slowest, slowest <= MAX_RESULT_SECONDS);
    }

    private static Map<String, Object> resultsOf(ExportedPoll export, ExportedPoll.Checked checked, double seconds) {
        Map<String, Object> own = new LinkedHashMap<>();
        own.put("poll", export.poll().id());
        own.put("record", export.archive().toString());
        own.put("codes", export.poll().letters().size());
        own.put("cast", export.poll().cast());
        own.put("counted", checked.counted());
        own.put("own_count", export.poll().expectedTally());
        own.put("result_right", checked.fault().isEmpty());
        checked.fault().ifPresent(fault -> own.put("fault", fault));
        own.put("verify_ms_per_ballot", checked.millisPerBallot());
        own.put("result_s", seconds);
        return own;
    }
}
