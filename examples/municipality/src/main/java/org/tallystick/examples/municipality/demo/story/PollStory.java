package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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
import org.tallystick.api.GenesisFile;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollRecords.Overview;
import org.tallystick.contracts.poll.PollRecords.OverviewOf;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.PollRecords.TermsOf;
import org.tallystick.examples.municipality.demo.Cast;
import org.tallystick.examples.municipality.demo.Lanes;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Patience;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.Asked;
import org.tallystick.examples.municipality.polls.PollOperations.FollowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.ShowVoterRoll;
import org.tallystick.examples.municipality.polls.PollOutline;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/** Two polls from the draft to the erasure of their lists. {@code docs/poll-story.md} tells what happens. */
public final class PollStory {
    private static final Duration OPEN = Duration.ofDays(7);
    private static final double MAX_RESULT_SECONDS = 60;
    private static final long PLAN_CENTS = 250_000;

    private static final Asked SQUARE = Asked.between(
            1, 1, "Wat moet er op het Marktplein komen?", List.of("Bomen", "Een speelplaats", "Parkeerplaatsen"));
    private static final Asked PLANS = Asked.between(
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

    private final MadeUpTown town;
    private final PollDesk desk;
    private final LightClient stranger;
    private final Consumer<String> log;
    private final StoryFigures figures = new StoryFigures();

    private PollStory(MadeUpTown town, Consumer<String> log) {
        this.town = town;
        this.desk = new PollDesk(town);
        this.stranger = LightClient.of(town.ledger().genesis(), new BftEngine()::finalityVerifier);
        this.log = log;
    }

    /**
     * Founds a town in a new directory, holds the polls there, and closes it.
     *
     * @param base gets {@code .bel} and {@code .proof} added for the first poll's files, {@code .budget.bel} and
     *     {@code .budget.proof} for the second's, and {@code .genesis.json}
     * @param reader gets a line for each event
     */
    public static StoryFigures live(Path directory, PollPlan plan, Path base, Consumer<String> reader)
            throws IOException {
        Stopwatch duration = new Stopwatch();
        Consumer<String> log =
                line -> reader.accept(String.format(Locale.ROOT, "%5.0f s  %s", duration.seconds(), line));
        try (MadeUpTown town = new MadeUpTown(directory, Cast.BENEFITS_ONLY, Set.copyOf(VotingRounds.VICTIMS))) {
            town.open(step -> {});
            log.accept("four validators run, each with a relay and a trustee");
            StoryFigures figures = new PollStory(town, log).liveAndReckon(plan, base);
            figures.note("duration_s", duration.seconds());
            return figures;
        }
    }

    private StoryFigures liveAndReckon(PollPlan plan, Path base) throws IOException {
        Path genesis = Path.of(base + ".genesis.json");
        Files.deleteIfExists(genesis); // that of an earlier run, whose records are replaced too
        GenesisFile.save(genesis, town.ledger().genesis());
        TillTraffic till = new TillTraffic(town);
        log.accept("families can pay in the shops");
        List<StoryPoll> polls = open(plan);
        PollSecrets secrets = gatherSecrets(polls, till);
        PersonalDataSearch search = secrets.search();
        vote(polls, till, search);
        Map<StoryPoll, Double> resultSeconds = close(polls);
        new NodeReader(town, VotingRounds.FORGETFUL).catchUp();
        List<ExportedPoll> exports = List.of(
                ExportedPoll.download(polls.get(0), town.uri(VotingRounds.FORGETFUL), base.toString()),
                ExportedPoll.download(polls.get(1), town.uri(MadeUpTown.AUDITOR), base + ".budget"));
        forget(polls);
        boolean rootsEqual = NodeReader.rootsEqual(town);
        figures.note("blocks", town.ledger().head().height());
        figures.judge("roots_equal", rootsEqual, rootsEqual);
        search.inLedger(town);
        town.close();
        log.accept("all nodes are gone; a stranger verifies both records");
        verify(exports, resultSeconds);
        log.accept("every file is searched for codes, seeds and names");
        search.inFiles(town.directory());
        for (ExportedPoll export : exports) {
            search.inFile("the record of " + export.poll().name(), export.archive());
        }
        figures.mustBeZero(
                "secrets_found",
                search.findings().values().stream().mapToLong(Long::longValue).sum());
        figures.note("secrets_places", search.findings());
        return figures;
    }

    /** Both polls have the same dates. */
    private List<StoryPoll> open(PollPlan plan) {
        PollOutline square = desk.outline("Het Marktplein", "", OPEN, Poll.DEFAULT_MIN_TURNOUT, SQUARE);
        PollOutline budget = desk.outline("Het wijkbudget", "", OPEN, Poll.DEFAULT_MIN_TURNOUT, PLANS);
        List<String> ids = List.of(desk.propose(square, plan.codes()), desk.propose(budget, plan.budgetCodes()));
        log.accept("two officers have proposed two polls");
        ids.forEach(desk::consent);
        ids.forEach(id -> desk.await(id, Phase.OPEN));
        log.accept("the trustees have made the keys, and the credentials are on the ledger");
        List<StoryPoll> polls = List.of(
                print("three_options", ids.get(0), plan.ballots()), print("5_of_30", ids.get(1), plan.budgetBallots()));
        log.accept(plan.codes() + " and " + plan.budgetCodes() + " letters are printed");
        return polls;
    }

    private StoryPoll print(String name, String id, int voters) {
        return new StoryPoll(name, id, town.query(new TermsOf(id)).asked().get(0), desk.letters(id), voters);
    }

    /** Each poll has a seed at each trustee, and one at the registrar. */
    private PollSecrets gatherSecrets(List<StoryPoll> polls, TillTraffic till) throws IOException {
        PollSecrets secrets = new PollSecrets(
                Stream.concat(MadeUpTown.OFFICERS.stream(), till.personalData().stream())
                        .toList(),
                polls.stream().flatMap(poll -> poll.letters().stream()).toList());
        for (String organisation : town.cast().ids()) {
            secrets.readSeeds(town.home(organisation));
        }
        figures.mustReach(
                "seeds_sought",
                secrets.seeds(),
                polls.size() * (town.cast().ids().size() + 1L));
        return secrets;
    }

    private void vote(List<StoryPoll> polls, TillTraffic till, PersonalDataSearch search) throws IOException {
        List<Wiretap> taps = desk.relays().stream().map(Wiretap::new).toList();
        try {
            Electorate electorate =
                    new Electorate(taps.stream().map(Wiretap::address).toList(), stranger);
            new VotingRounds(town, electorate, new BallotFlood(town, desk.relays()), till, log).live(polls, figures);
        } finally {
            for (Wiretap tap : taps) {
                tap.close();
            }
        }
        List<Bytes> requests = taps.stream().flatMap(tap -> tap.sent().stream()).toList();
        requests.forEach(request -> search.inBytes("requests", request));
        figures.mustReach(
                "requests_searched",
                requests.size(),
                polls.stream().mapToInt(StoryPoll::cast).sum());
    }

    /** Moves the clock to the end of each poll at once. Returns the seconds from each poll's end to its result. */
    private Map<StoryPoll, Double> close(List<StoryPoll> polls) {
        Map<StoryPoll, Instant> ends = new LinkedHashMap<>();
        polls.forEach(poll -> ends.put(poll, desk.head(poll.id()).deadline().at()));
        town.advance(Duration.between(town.now(), Collections.min(ends.values())));
        log.accept("the polls close");
        Map<StoryPoll, Double> seconds = new ConcurrentHashMap<>();
        Lanes.forEach(polls, poll -> {
            desk.await(poll.id(), Phase.COUNTED);
            seconds.put(poll, Duration.between(ends.get(poll), town.now()).toMillis() / 1_000.0);
        });
        List<String> decrypting = polls.stream()
                .flatMap(this::trusteesOfResult)
                .distinct()
                .sorted()
                .toList();
        figures.judge("decrypted_by", decrypting, !decrypting.contains(VotingRounds.FORGETFUL));
        log.accept("both results are announced, from the decryptions of " + decrypting);
        return seconds;
    }

    private Stream<String> trusteesOfResult(StoryPoll poll) {
        Overview counted = town.query(new OverviewOf(poll.id()));
        return counted.head().result().orElseThrow().trustees().stream()
                .map(number -> counted.terms().trustees().get(number - 1));
    }

    /** No person does anything here: seeds go at once, and the names when their term ends. */
    private void forget(List<StoryPoll> polls) {
        Patience.await("the end of all seeds", () -> seedFilesLeft() == 0);
        figures.mustBeZero("seed_files_left", seedFilesLeft());
        List<Instant> terms = polls.stream()
                .map(poll -> follow(poll).namesKeptUntil().orElseThrow())
                .toList();
        town.advance(Duration.between(town.now(), Collections.max(terms)));
        Patience.await(
                "the receipts for the lists",
                () -> polls.stream().map(this::follow).allMatch(PollStory::isErased));
        long left = polls.stream()
                .filter(poll ->
                        town.officer(0).call(new ShowVoterRoll(poll.id())).isPresent())
                .count();
        figures.mustBeZero("lists_left", left);
        log.accept("the seeds are gone, and both holders have confirmed the erasure of the lists");
    }

    private PollProgress follow(StoryPoll poll) {
        return town.officer(0).call(new FollowPoll(poll.id()));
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
            for (String organisation : town.cast().ids()) {
                files += PollSecrets.filesOfSeeds(town.home(organisation)).size();
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void verify(List<ExportedPoll> exports, Map<StoryPoll, Double> resultSeconds) throws IOException {
        List<ExportedPoll.Checked> checks = new ArrayList<>();
        Map<String, Object> byPoll = new LinkedHashMap<>();
        for (ExportedPoll export : exports) {
            ExportedPoll.Checked checked = export.check(stranger);
            checks.add(checked);
            byPoll.put(export.poll().name(), figuresOf(export, checked, resultSeconds.get(export.poll())));
        }
        int cast = exports.stream().mapToInt(export -> export.poll().cast()).sum();
        int counted = checks.stream().mapToInt(ExportedPoll.Checked::counted).sum();
        boolean isRight = checks.stream().map(ExportedPoll.Checked::fault).allMatch(Optional::isEmpty);
        double slowest = Collections.max(resultSeconds.values());
        figures.note("polls", byPoll);
        figures.mustReach(
                "cast",
                cast,
                exports.stream().mapToInt(export -> export.poll().voters()).sum());
        figures.judge("counted", counted, counted == cast);
        figures.judge("result_right", isRight, isRight);
        figures.note("verify_ms_per_ballot", checks.get(0).millisPerBallot());
        figures.judge("result_s", slowest, slowest <= MAX_RESULT_SECONDS);
    }

    private static Map<String, Object> figuresOf(ExportedPoll export, ExportedPoll.Checked checked, double seconds) {
        Map<String, Object> own = new LinkedHashMap<>();
        own.put("poll", export.poll().id());
        own.put("record", export.archive().toString());
        own.put("codes", export.poll().letters().size());
        own.put("cast", export.poll().cast());
        own.put("counted", checked.counted());
        own.put("own_count", export.poll().ownCount());
        own.put("result_right", checked.fault().isEmpty());
        checked.fault().ifPresent(fault -> own.put("fault", fault));
        own.put("verify_ms_per_ballot", checked.millisPerBallot());
        own.put("result_s", seconds);
        return own;
    }
}
