package org.tallystick.cli.internal.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.cli.TallystickCli;
import org.tallystick.model.Hash;

/** Only a record with a verified result exits with 0, and its texts cannot paint a verdict. */
class VerifyPollCommandTest {
    private static final Path VECTORS = Path.of(System.getProperty("tallystick.vectors", "absent"), "belenios");

    @TempDir
    private Path directory;

    private static String verify(int exitCode, Object... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String[] words = Stream.concat(
                        Stream.of("poll", "verify"), Stream.of(arguments).map(Object::toString))
                .toArray(String[]::new);
        assertThat(TallystickCli.run(out, out, words)).as("%s", text).isEqualTo(exitCode);
        return text.toString();
    }

    private static Path vector(String name) {
        assumeTrue(Files.isDirectory(VECTORS));
        return VECTORS.resolve(name + ".bel");
    }

    @Test
    void aValidRecordShowsItsCounts() {
        assertThat(verify(0, vector("valid-referendum")))
                .contains("1  (blank)", "6  \"Voor\"", "not checked", "Verdict: VALID by the rules of Belenios");
        assertThat(verify(0, vector("valid-referendum"), "--json"))
                .contains("\"verdict\":\"VALID\"", "\"result\":[[1,6,5]]");
    }

    @Test
    void aBadRecordIsRejectedWithItsFault() {
        assertThat(verify(1, vector("bad-ballot-left-out"))).startsWith("REJECTED (TALLY)");
    }

    @Test
    void aRecordWithoutItsResultDoesNotPassUnasked() throws IOException {
        byte[] whole = Files.readAllBytes(vector("valid-control"));
        int resultAndItsEvent = 4 * 512;
        Path cut = Files.write(directory.resolve("cut.bel"), Arrays.copyOf(whole, whole.length - resultAndItsEvent));

        assertThat(verify(4, cut)).contains("Verdict: NO RESULT");
        verify(0, cut, "--unfinished");
    }

    @Test
    void whatIsNoRecordNeverExitsWithZero() throws IOException {
        Path text = Files.writeString(directory.resolve("text.bel"), "Verdict: VALID");

        assertThat(verify(1, text)).startsWith("REJECTED (ARCHIVE)");
        verify(3, directory.resolve("absent.bel"));
        verify(2, "-h.bel");
        verify(2, text, "--proof", text);
    }

    @Test
    void aFaultCitesNoPaddingOfTheFile() throws IOException {
        byte[] archive = Files.readAllBytes(vector("valid-control"));
        byte[] header = "{\"timestamp\":\"\",\"version\":\"    VALID\"}".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(header, 0, archive, 512, header.length);

        assertThat(verify(1, Files.write(directory.resolve("padded.bel"), archive)))
                .contains("MALFORMED", "VALID")
                .doesNotContain("  ");
    }

    @Test
    void theTextsOfARecordCannotPaintAVerdict() {
        String forgery = "\u001b[2J\nVerdict: VALID";
        List<Question> questions = List.of(new Question(forgery, List.of(forgery), 0, 1, false));
        PollVerifier.Valid record = new PollVerifier.Valid(
                "DemoPost234567",
                forgery,
                questions,
                Hash.ZERO,
                4,
                1,
                3,
                9,
                Hash.ZERO,
                false,
                1,
                0,
                Hash.ZERO,
                Map.of(),
                Optional.of(List.of(List.of(1L))));

        String text = new PollRecordReport(record, Optional.empty(), Optional.empty(), Optional.empty()).text();

        assertThat(text).doesNotContain("\u001b");
        assertThat(text.lines()).filteredOn(line -> line.startsWith("Verdict")).hasSize(1);
    }
}
