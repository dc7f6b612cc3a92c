package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.examples.municipality.demo.AgreementDemoData.RoleLink;
import org.tallystick.examples.municipality.demo.PollDesk.OpenPoll;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;
import org.tallystick.support.AtomicFiles;

/**
 * Seeds a new town with a tallied poll, and an open poll with unused letters. Safe to rerun after a crash. The letters
 * are in the demo's letterbox; a file in the town's directory holds each poll's id.
 */
public final class PollDemoData {
    private static final String EARLIER_POLL_FILE = "earlier-poll";
    private static final String PRESENT_POLL_FILE = "open-poll";

    /** The earlier poll ends within the weeks that {@link BenefitsDemoData} lets pass, and soon enough before the present to be counted. */
    private static final Duration EARLIER_POLL = Duration.ofDays(20);

    private static final Duration PRESENT_POLL = Duration.ofDays(14);
    private static final int RESIDENTS = 36;
    private static final int VOTERS = 23;
    private static final int LETTERS_TO_TRY = 2;

    private static final QuestionSpec SQUARE =
            QuestionSpec.oneOf("Moet het Brinkplein autovrij worden?", "Voor", "Tegen");
    private static final QuestionSpec PLANS = QuestionSpec.between(
                    1,
                    3,
                    "Welke plannen wilt u voor het Oosterpark?",
                    List.of(
                            "Meer bomen",
                            "Een waterspeelplaats",
                            "Bankjes langs de vijver",
                            "Een skatebaan",
                            "Een moestuin"))
            .within(6_000_000, List.of(1_800_000L, 3_200_000L, 600_000L, 4_500_000L, 400_000L));
    private static final QuestionSpec LIBRARY =
            QuestionSpec.oneOf("Wanneer moet de bibliotheek langer open zijn?", "Op vrijdagavond", "Op zondagmiddag");

    /** A voter picks each plan whose divisor divides the voter's number, so the plans get different totals. */
    private static final List<Integer> DIVISORS = List.of(2, 3, 5, 4, 7);

    private final DemoTown town;
    private final PollDesk desk;

    /** The town must be open. */
    public PollDemoData(DemoTown town) {
        this.town = town;
        this.desk = new PollDesk(town);
    }

    /** Lets the residents vote in the earlier poll, if the town's clock is still far enough in the past. */
    public void voteInThePast() throws IOException {
        if (town.now().plus(EARLIER_POLL).plus(Duration.ofDays(7)).isAfter(Instant.now())) {
            return;
        }
        Optional<OpenPoll> kept = letters(EARLIER_POLL_FILE);
        String description = "De wijk beslist mee over het plein, en over € 60.000 voor het park.";
        OpenPoll poll = kept.isPresent()
                ? kept.get()
                : open(EARLIER_POLL_FILE, "Het Brinkplein en het Oosterpark", description, EARLIER_POLL, SQUARE, PLANS);
        ConcurrentUsers.runAll(VOTERS, voter -> {
            String code = poll.codes().get(voter);
            if (isUnused(poll, code)) {
                desk.vote(poll.id(), code, choicesOf(voter));
            }
        });
    }

    private static List<List<Integer>> choicesOf(int voter) {
        List<Integer> onSquare = voter % 11 == 10 ? List.of() : List.of(voter % 3 == 1 ? 1 : 0);
        List<Integer> plans = IntStream.range(0, DIVISORS.size())
                .filter(plan -> voter % DIVISORS.get(plan) == 0)
                .limit(PLANS.max())
                .boxed()
                .toList();
        return List.of(onSquare, plans.isEmpty() ? List.of(0) : plans);
    }

    /** Opens a poll if none is open, and returns a URL for each role. */
    public List<RoleLink> seed() throws IOException {
        addResidents();
        Optional<OpenPoll> kept = letters(PRESENT_POLL_FILE).filter(this::isOpen);
        OpenPoll poll = kept.isPresent()
                ? kept.get()
                : open(
                        PRESENT_POLL_FILE,
                        "De bibliotheek",
                        "Er is geld voor één dagdeel extra.",
                        PRESENT_POLL,
                        LIBRARY);
        List<RoleLink> entrances = new ArrayList<>();
        poll.codes().stream()
                .filter(code -> isUnused(poll, code))
                .limit(LETTERS_TO_TRY)
                .map(code -> new RoleLink(
                        "Voter", desk.address(poll.id(), code), "An unused letter. Vote, then open it again."))
                .forEach(entrances::add);
        letters(EARLIER_POLL_FILE)
                .map(earlier -> desk.address(earlier.id(), earlier.codes().get(0)))
                .map(address -> new RoleLink(
                        "Voted", address, "A letter of the earlier poll: see that its ballot was counted."))
                .ifPresent(entrances::add);
        String pages = town.uri() + "/app/#/";
        entrances.add(
                new RoleLink("Results", pages + "results", "Open the earlier poll, and check its result yourself."));
        entrances.add(
                new RoleLink("Officer", pages + "polls", "See the turnout, replace a lost letter, or draft a poll."));
        return entrances;
    }

    /** The register is not persistent. It gets the people of the officers' example list, which includes a baby. */
    private void addResidents() {
        PollDesk.residents(town.population(), RESIDENTS);
        town.population()
                .add(PollDesk.bsnOf(RESIDENTS + 1), "Noor Bakker", town.today().minusMonths(3));
    }

    private boolean isOpen(OpenPoll poll) {
        Head head = desk.head(poll.id());
        return head.phase() == Phase.OPEN && town.now().isBefore(head.deadline().at());
    }

    private boolean isUnused(OpenPoll poll, String code) {
        try {
            return desk.voter()
                    .find(poll.id(), code)
                    .filter(row -> row.vote().isEmpty() && row.cancelled().isEmpty())
                    .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a poll and writes its id to a file. */
    private OpenPoll open(String file, String name, String description, Duration length, QuestionSpec... asked)
            throws IOException {
        OpenPoll poll =
                desk.open(desk.outline(name, description, length, PollRecords.DEFAULT_MIN_TURNOUT, asked), RESIDENTS);
        AtomicFiles.replaceText(town.directory().resolve(file), poll.id());
        return poll;
    }

    private Optional<OpenPoll> letters(String file) throws IOException {
        Path path = town.directory().resolve(file);
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        String poll = Files.readString(path);
        return Optional.of(new OpenPoll(poll, desk.codes(poll)));
    }
}
