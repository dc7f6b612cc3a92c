package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.ArchiveReader;
import org.tallystick.ballot.internal.record.ArchiveWriter;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.record.RecordMessages;
import org.tallystick.ballot.internal.record.RecordRejected;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.model.Bytes;

/** Records of other programs: each gets its verdict, and a bad one is rejected for its own fault. */
class BeleniosVectorsTest {
    private static final Path FOLDER = Path.of(System.getProperty("tallystick.vectors", "absent"), "belenios");

    @BeforeAll
    static void needsTheVectors() {
        assumeTrue(Files.isDirectory(FOLDER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"referendum", "thirty-plans", "second-votes", "no-ballots", "control"})
    void aValidRecordGivesItsResult(String name) throws Exception {
        String file = "valid-" + name + ".bel";
        JsonNode expected = JsonText.parse(Files.readAllBytes(FOLDER.resolve("expected.json")))
                .members()
                .get(file);
        Object result = JsonText.valueOf(expected.members().get("result"));

        assertThat(PollVerifier.verify(FOLDER.resolve(file)))
                .isInstanceOfSatisfying(
                        PollVerifier.Valid.class,
                        valid -> assertThat(valid.result().orElseThrow()).isEqualTo(result));
    }

    @ParameterizedTest
    @CsvSource({
        "signature, SIGNATURE",
        "unlisted-credential, UNLISTED_CREDENTIAL",
        "hundred-votes, CHOICE_PROOF",
        "too-many-choices, OVERALL_PROOF",
        "blank-and-choice, BLANK_PROOF",
        "copied-answers, CHOICE_PROOF",
        "other-election, CHOICE_PROOF",
        "small-subgroup, POINT",
        "scalar-plus-order, SCALAR",
        "not-canonical, MALFORMED",
        "replayed-ballot, REPLAY",
        "ballot-left-out, TALLY",
        "ballot-after-end, ORDER",
        "result, RESULT",
        "two-decryptions, TOO_FEW_DECRYPTIONS",
        "forged-factor, RESULT",
        "election-key, ELECTION_KEY",
        "identity-credential, CREDENTIAL_LIST"
    })
    void aBadRecordIsRejectedForItsFault(String name, PollFault fault) throws IOException {
        assertThat(PollVerifier.verify(FOLDER.resolve("bad-" + name + ".bel")))
                .isInstanceOfSatisfying(
                        PollVerifier.Rejected.class,
                        rejected -> assertThat(rejected.fault())
                                .as(rejected.message())
                                .isEqualTo(fault));
    }

    @Test
    void theWriterGivesTheSameArchive() throws Exception {
        Path file = FOLDER.resolve("valid-control.bel");
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        ArchiveWriter writer = new ArchiveWriter(copy, Instant.ofEpochSecond(1_790_000_000));

        for (ArchiveEntry entry : entriesOf(file)) {
            writer.write(entry);
        }

        assertThat(copy.toByteArray()).isEqualTo(Files.readAllBytes(file));
    }

    @Test
    void theReferendumsElectionAndCredentialsAreWrittenAsOurs() throws Exception {
        List<ArchiveEntry> entries = entriesOf(FOLDER.resolve("valid-referendum.bel"));
        Bytes stored = entries.get(0).content();
        Election election = RecordMessages.election(stored);
        Map<String, JsonNode> texts = JsonText.parse(stored.toArray()).members();
        List<String> credentials = new ArrayList<>();
        for (JsonNode code : JsonText.parse(Files.readAllBytes(FOLDER.resolve("referendum-secrets/codes.json")))
                .members()
                .values()) {
            credentials.add(
                    BallotEncryptor.credentialOf(election.uuid(), code.text()).toHex());
        }

        assertThat(RecordJson.election(
                        election.uuid(),
                        texts.get("name").text(),
                        texts.get("description").text(),
                        election.key(),
                        election.questions()))
                .isEqualTo(stored.toUtf8());
        assertThat(JsonText.parse(entries.get(2).content().toArray()).list(100))
                .map(JsonNode::text)
                .containsExactlyInAnyOrderElementsOf(credentials);
    }

    private static List<ArchiveEntry> entriesOf(Path file) throws IOException, RecordRejected {
        List<ArchiveEntry> entries = new ArrayList<>();
        try (ArchiveReader reader = new ArchiveReader(file)) {
            for (Optional<ArchiveEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
                entries.add(entry.get());
            }
        }
        return entries;
    }
}
