package org.tallystick.cli.internal.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.model.Amount;

public class PollFilesTest {
    /** As in the guide. */
    public static final String TERMS = """
            {
              "organiser": "delft",
              "name": "The east district",
              "questions": [
                {"text": "Should the bridge be built?", "options": ["Yes", "No"], "blank": true},
                {"text": "Which plans?", "min": 1, "max": 2, "budget": 5000000,
                 "options": [{"text": "Trees", "cost": 2000000}, {"text": "A playground", "cost": 4000000}]}
              ],
              "opens": "2030-05-01T09:00+02:00",
              "closes": "2030-05-15T21:00+02:00",
              "trustees": ["delft", "gouda", "leiden"],
              "threshold": 2
            }
            """;

    private final List<String> codes = Registrar.newCodes(2);
    private final Registrar list = Registrar.of("Referendum2345", codes);

    @TempDir
    private Path directory;

    @Test
    void termsGetTheirIdFromTheListAndPresetsForWhatIsLeftOut() throws IOException {
        Terms terms = read(TERMS);

        assertThat(terms.poll()).isEqualTo(list.poll());
        assertThat(terms.credentials()).isEqualTo(list.list());
        assertThat(terms.minTurnout()).isEqualTo(PollRecords.DEFAULT_MIN_TURNOUT);
        assertThat(terms.opens()).isEqualTo(Instant.parse("2030-05-01T07:00:00Z"));
        assertThat(terms.questions())
                .containsExactly(
                        new QuestionTerms("Should the bridge be built?", 1, 1, true, Optional.empty()),
                        new QuestionTerms("Which plans?", 1, 2, false, Optional.of(Amount.of(5_000_000))));
        assertThat(terms.optionsOf(1).get(0)).isEqualTo(new Option(1, "Trees", Amount.of(2_000_000)));
    }

    @ParameterizedTest
    @CsvSource({
        "blank,       blanc,    unknown name \"blanc\"",
        "threshold,   minTurnout, \"threshold\" is missing",
        "09:00+02:00, 09:00,    a time with its offset",
        "2000000,     -1,       a whole number",
    })
    void anErrorInTheTermsIsReported(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(TERMS.replace(right, wrong))).hasMessageContainingAll("terms.json", message);
    }

    @Test
    void aListIsReadBackAndTheCodesAreNotTakenForIt() throws IOException {
        Path file = Files.write(directory.resolve("list.txt"), PollFiles.linesOf(list));
        assertThat(PollFiles.readList(file).list()).isEqualTo(list.list());

        Files.write(file, codes);
        assertThatThrownBy(() -> PollFiles.readList(file))
                .hasMessageContaining("not the public list")
                .hasMessageNotContainingAny(codes.get(0), codes.get(1));
    }

    @Test
    void aResponseCountsOptionsFromOne() {
        assertThat(PollVoteCommand.choicesIn("1,30")).containsExactly(0, 29);
        assertThat(PollVoteCommand.choicesIn("none")).isEmpty();
        for (String wrong : List.of("", "0", "1,", "yes", "99999999999")) {
            assertThatThrownBy(() -> PollVoteCommand.choicesIn(wrong)).hasMessageContaining("numbers of options");
        }
    }

    private Terms read(String json) throws IOException {
        return PollFiles.readTerms(Files.writeString(directory.resolve("terms.json"), json), list);
    }
}
