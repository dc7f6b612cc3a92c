package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.StatusCommand;
import picocli.CommandLine;

@Tag("slow")
class HelpTest extends Terminal {
    @Test
    void theNameOfAFileToCheckOrRecordDoesNotPassForSuccessByHelp() {
        for (String command :
                List.of("anchor check-history", "contract check", "anchor notarize first.pdf", "poll verify")) {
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
    void theProgramsHelpListsEveryCommandUnderATaskOnOneScreen() {
        String help = ok("a", "--help");

        assertThat(help.lines()).hasSizeLessThanOrEqualTo(50).allMatch(line -> line.length() <= 100);
        assertThat(help).containsSubsequence("\nGet started:\n  devnet ", "\nGovern the network:\n", "12=output_lost");
        new CommandSyntax()
                .root()
                .subcommands()
                .keySet()
                .forEach(name -> assertThat(help).contains("\n  " + name + " "));
    }

    @ParameterizedTest
    @CsvSource({
        "statu, status",
        "backup copy, store backup",
        "backup --help, store backup",
        "verify, store verify or poll verify",
        "poll-codes 2 codes list, poll",
        "store bakup copy, backup"
    })
    void anUnknownCommandGetsASuggestion(String command, String suggestion) {
        Typed typed = type("a", command);

        assertThat(typed.exit()).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).contains("Did you mean " + suggestion);
    }

    @ParameterizedTest
    @ValueSource(strings = {"anchor", "contract", "kv", "log", "poll", "recover", "show", "store", "tenant"})
    void aGroupWithoutACommandFailsWithItsUsage(String group) {
        Typed typed = type("a", group);

        assertThat(typed.exit()).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).startsWith(ok("a", group + " --help"));
    }

    @Test
    void theHelpOfEachCommandFitsEightyColumns() {
        for (CommandLine command : new CommandSyntax().root().subcommands().values()) {
            assertThat(ok("a", command.getCommandName() + " --help").lines()).allMatch(line -> line.length() <= 80);
            for (String name : command.getSubcommands().keySet()) {
                assertThat(ok("a", command.getCommandName() + " " + name + " --help")
                                .lines())
                        .allMatch(line -> line.length() <= 80);
            }
        }
        assertThat(ok("a", "completion")).contains("ZSH_VERSION", "--dry-run");
    }
}
