package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.record.RecordMessages;
import org.tallystick.cli.TallystickCli;
import org.tallystick.contract.group.Group;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.OpenPoll;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;
import org.tallystick.fixtures.Programs.Ended;
import org.tallystick.model.Bytes;

/** A poll of the town, with a replaced code and ballots of the page and of {@code belenios-tool}, before the verifiers of three authors. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TownPollRecordIT extends TownBrowser {
    private static final int VOTERS = 12;
    private static final String YES = "Ja, \"zeker\"";
    private static final String NO = "Nee \\ nein / non";
    private static final String TREES = "Bomen 🌳";
    private static final String CAFE = "Café ’t Hûs <€>";

    private final PollDesk desk = new PollDesk(town);

    private Path directory;
    private OpenPoll poll;
    private Overview opened;
    private String foreignBallot;
    private Path record;
    private Path proof;

    @BeforeAll
    void holdAPoll(@TempDir Path temporary) throws Exception {
        directory = temporary;
        QuestionSpec bridge = QuestionSpec.oneOf("Een brug in Fryslân, of 橋?", YES, NO);
        QuestionSpec plans = QuestionSpec.between(0, 2, "Hangi planı / أي خطة؟", List.of(TREES, CAFE));
        poll = desk.open(
                desk.outline("De \"Brêge\" 🌉", "A\\B </script> \\u0041", Duration.ofDays(4), 2, bridge, plans),
                VOTERS);
        opened = desk.voter().prove(poll.id());

        Path setup = OtherVerifiers.save(directory, poll.id(), download("record.bel?ballots=0"));
        foreignBallot = OtherVerifiers.generateBallot(setup, poll.codes().get(0), "[[0,0,1],[0,1]]");
        desk.voter().cast(opened, RecordMessages.ballot(LedgerRecord.electionOf(opened), Bytes.utf8(foreignBallot)));
        speak("nl");
        voteInThePage(1, YES, TREES, CAFE);
        voteInThePage(2, NO, TREES);
        voteInThePage(3, "Blanco");
        for (String code : poll.codes().subList(5, VOTERS)) {
            desk.vote(poll.id(), code, List.of(List.of(0), List.of(0)));
        }
        String replacement = desk.replace(poll.id(), PollDesk.bsnOf(5)).code();
        desk.vote(poll.id(), replacement, List.of(List.of(0), List.of(0)));

        desk.finish(poll.id());
        record = OtherVerifiers.save(directory, poll.id(), download("record.bel"));
        proof = Files.write(directory.resolve("record.proof"), download("record.proof"));
    }

    private void voteInThePage(int voter, String... answers) {
        Page page = visitor(language, 360, desk.address(poll.id(), poll.codes().get(voter)));
        for (String answer : answers) {
            first(page.locator("label", new Page.LocatorOptions().setHasText(answer)))
                    .click();
        }
        press(page, "Verstuur mijn stem");
        read(page, "Uw stem is ontvangen");
        page.context().close();
    }

    private byte[] download(String file) throws IOException {
        try (InputStream in = town.uri()
                .resolve("/relay/polls/" + poll.id() + "/" + file)
                .toURL()
                .openStream()) {
            return in.readAllBytes();
        }
    }

    @Test
    void allThreeVerifiersAcceptTheExport() throws Exception {
        assertThat(desk.head(poll.id()).result().orElseThrow().questions())
                .containsExactly(
                        new QuestionResult(1, List.of(9, 2), List.of()),
                        new QuestionResult(0, List.of(10, 2), List.of()));
        assertThat(RecordFile.read(record).ballots()).hasSize(VOTERS).contains(foreignBallot);

        OtherVerifiers.assertBeleniosAccepts(record);
        OtherVerifiers.assertSironaAccepts(record);
        Ended ours = verifyPoll(record);
        assertThat(ours.code()).as(ours.output()).isZero();
    }

    @Test
    void changedCountsFail() throws Exception {
        Path spoiled = RecordFile.read(record)
                .with("Result", counts -> counts.replace("[1,9,2]", "[1,2,9]"))
                .writeLike(record);

        assertWeReject(spoiled, "RESULT");
        assertFails(OtherVerifiers.belenios(spoiled, "verify"), "check_result failed");
    }

    /** Version 3.0 of the reference implementation does not sum the ballots. */
    @Test
    void aBallotThatIsLeftOutFails() throws Exception {
        Path spoiled = RecordFile.read(record).withoutFirstBallot().writeLike(record);

        assertWeReject(spoiled, "TALLY");
        assertFails(OtherVerifiers.sirona(spoiled), "Encrypted tally is incorrect");
    }

    @Test
    void aSignedBallotWithAHundredVotesFails() throws Exception {
        Election election = LedgerRecord.electionOf(opened);
        Bytes ballot = new BallotEncryptor(election)
                .encrypt(poll.codes().get(0), List.of(List.of(0, 100, -99), List.of(0, 1)));
        String json = election.write(Group.unmetered(), ballot).orElseThrow().json();
        RecordFile content = RecordFile.read(record);
        Path spoiled = content.with("Ballot", valid -> json).writeLike(record);

        assertWeReject(spoiled, "CHOICE_PROOF");
        assertFails(OtherVerifiers.verifyBallot(content.setupAlone().writeLike(record), json), "InvalidBallot");
    }

    private static void assertFails(Ended ended, String reason) {
        assertThat(ended.output()).contains(reason);
        assertThat(ended.code()).isNotZero();
    }

    @Test
    void noNameAddressOrCodeIsInABlockOrTheExport() throws Exception {
        String blocks =
                new String(Words.join(AttackedCluster.callsIn(town.ledger())).toArray(), ISO_8859_1);

        for (String published : List.of(blocks, Files.readString(record, ISO_8859_1))) {
            assertThat(List.of(poll.id())).allMatch(published::contains);
            assertThat(IntStream.rangeClosed(1, VOTERS).mapToObj(PollDesk::nameOf))
                    .noneMatch(published::contains);
            assertThat(List.of("9999 LL")).noneMatch(published::contains);
            assertThat(poll.codes()).noneMatch(published::contains);
        }
    }

    private void assertWeReject(Path spoiled, String fault) {
        Ended ours = verifyPoll(spoiled);
        assertThat(ours.code()).isOne();
        assertThat(ours.output()).contains("REJECTED (" + fault + ")");
    }

    private Ended verifyPoll(Path file) {
        StringWriter said = new StringWriter();
        String genesis = town.directory().resolve("genesis.json").toString();
        int code = TallystickCli.run(
                said, said, "poll", "verify", file.toString(), "--proof", proof.toString(), "--genesis", genesis);
        return new Ended(code, said.toString());
    }
}
