package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Programs;

/** Runs spin on the formal model of {@code bft}, with the script that its reference page describes. */
class FormalModelIT {
    private static final Path SCRIPT = Path.of("../../consensus/model/check.sh");
    private static final Path PAGE = Path.of("../../ledger-core/docs/reference/consensus-bft.md");

    @Test
    void agreementHoldsAndTheRequiredStatesAreReachable() throws Exception {
        String output = Programs.run(check("model"));

        assertThat(output).contains("2 views, interleaved: no violation", "4 views, one by one: no violation");
    }

    @Test
    void everyDocumentedFaultLeadsToAFork() throws Exception {
        List<String> found = names("(?m)^fault (\\w+): fork after", Programs.run(check("faults")));
        String page = Files.readString(PAGE);
        String section = page.substring(page.indexOf("## Formal model"));

        assertThat(found)
                .hasSizeGreaterThanOrEqualTo(10)
                .containsExactlyInAnyOrderElementsOf(names("(?m)^\\| `([A-Z_]+)` \\|", section));
    }

    @Test
    void aCounterexampleListsTheVotesThatLeadToTheFork() throws Exception {
        String output = Programs.run(check("fault", "FINALIZE_AFTER_NULLIFY"));

        assertThat(output).containsSubsequence("votes nullify", "votes finalize", "conflict, and both are final");
    }

    @Test
    void anUnknownFaultIsRejectedWithTheValidNames() throws Exception {
        Programs.Ended ended = Programs.attempt(check("fault", "TYPO"));

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.output()).contains("TYPO", "SMALL_QUORUM");
    }

    private static ProcessBuilder check(String... arguments) {
        List<String> command = new ArrayList<>(List.of("sh", SCRIPT.toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    private static List<String> names(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
