package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HelpTest extends Terminal {
    @Test
    void theNameOfAFileToCheckOrRecordDoesNotPassForSuccessByHelp() {
        for (String command : List.of("check-history", "check-jar", "notarize first.pdf")) {
            assertThat(type("a", command + " -h.file").exit()).as(command).isEqualTo(Exit.USAGE);
        }
    }

    @Test
    void theParserHasOnlyTheNamedCommandUnlessAllAreListed() {
        assertThat(TallystickCli.commandsFor("-d", "run", "--json", "status")).containsExactly(StatusCommand.class);
        assertThat(ok("a", "--help status")).contains("check-proof");
        assertThat(type("a", "statu").exit()).isEqualTo(Exit.USAGE);
    }

    @Test
    void helpFitsEightyColumns() {
        for (String command :
                "devnet init found join run status call query history read prove check-proof verify-poll propose vote stake check-jar export-jar accept recover backup restore verify repair prune keys log kv"
                        .split(" ")) {
            assertThat(ok("a", command + " --help").lines()).allMatch(line -> line.length() <= 80);
        }
        assertThat(ok("a", "completion")).contains("ZSH_VERSION", "--dry-run");
    }
}
