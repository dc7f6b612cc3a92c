package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Programs.Ended;

/** The programs of other authors. Each takes a record that is named {@code UUID.bel}, and is alone in its directory. */
final class OtherVerifiers {
    private static final Path SIRONA = Path.of("../../.ci/js/node_modules/.bin/sirona");

    private OtherVerifiers() {}

    /** Writes a record into a new directory of its own. */
    static Path save(Path parent, String poll, byte[] archive) throws IOException {
        return Files.write(Files.createTempDirectory(parent, "record").resolve(poll + ".bel"), archive);
    }

    /** Verifies the full record with the reference implementation, then each ballot, as the full check can miss a bad one. */
    static void assertBeleniosAccepts(Path record) throws Exception {
        Ended whole = belenios(record, "verify");
        assertThat(whole.code()).as(whole.output()).isZero();
        assertThat(whole.output()).contains("all checks passed");
        RecordFile content = RecordFile.read(record);
        Path setup = content.setupAlone().writeLike(record);
        for (String ballot : content.ballots()) {
            Ended alone = verifyBallot(setup, ballot);
            assertThat(alone.code()).as(alone.output()).isZero();
        }
    }

    static void assertSironaAccepts(Path record) throws Exception {
        Ended ended = sirona(record);
        assertThat(ended.code()).as(ended.output()).isZero();
        assertThat(ended.output().strip())
                .endsWith(RecordFile.read(record).ballots().size() + " ballots found.");
    }

    static Ended verifyBallot(Path setup, String ballot) throws Exception {
        return belenios(setup, "verify-ballot", "--ballot", fileWith(setup, ballot));
    }

    /**
     * Generates a ballot's JSON with the reference implementation.
     *
     * @param choices one array per question, with 0 or 1 per choice, such as {@code [[0,1,0]]}
     */
    static String generateBallot(Path setup, String code, String choices) throws Exception {
        ProcessBuilder command = beleniosCommand(
                setup, "generate-ballot", "--privcred", fileWith(setup, code), "--choice", fileWith(setup, choices));
        return Programs.standardOutput(command).strip();
    }

    static Ended belenios(Path record, String... arguments) throws Exception {
        return Programs.attempt(beleniosCommand(record, arguments));
    }

    private static ProcessBuilder beleniosCommand(Path record, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(Programs.find("belenios-tool").toString(), "election"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(record.getParent().toFile());
    }

    static Ended sirona(Path record) throws Exception {
        return Programs.attempt(new ProcessBuilder(SIRONA.toRealPath().toString(), "election", "verify")
                .directory(record.getParent().toFile()));
    }

    private static String fileWith(Path record, String line) throws IOException {
        Path file = Files.createTempFile(record.getParent().getParent(), "input", ".txt");
        return Files.writeString(file, line + "\n").toString();
    }
}
