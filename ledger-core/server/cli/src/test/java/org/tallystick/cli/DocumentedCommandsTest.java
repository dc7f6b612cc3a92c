package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

/** Every command that a document or a message gives its reader is one that the CLI accepts. {@code GuidesIT} runs the main ones. */
class DocumentedCommandsTest {
    private static final Path ROOT = Path.of("../../..");
    private static final CommandSyntax SYNTAX = new CommandSyntax();
    private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");
    private static final Pattern IN_MESSAGE = Pattern.compile("(?<![\\w/.:`-])tallystick ([a-z-][\\w -]*)");

    /** Labels of hashes and signatures. */
    private static final Pattern NO_COMMAND = Pattern.compile("hosts of .*|lost host .*");

    @Test
    void theCommandsInAllDocumentsAreValid() throws IOException {
        List<DocumentedCommand> commands = new ArrayList<>();
        for (Path document : files(".*\\.md(\\.txt)?")) {
            if (!document.endsWith("reference/cli.md")) { // its synopses are generated from the parser
                commands.addAll(DocumentedCommand.allIn(document, shortForms()));
            }
        }
        commands.removeIf(command -> command.args().equals(List.of("store", "bytes"))); // a benchmark's column

        assertThat(commands).hasSizeGreaterThan(400);
        assertThat(commands.stream().flatMap(DocumentedCommandsTest::problemsOf))
                .isEmpty();
    }

    @Test
    void theCommandsInMessagesAreValid() throws IOException {
        List<DocumentedCommand> commands = new ArrayList<>();
        for (Path source : files(".*/src/main/.*\\.java")) {
            String code = Files.readString(source);
            if (code.contains("tallystick ")) {
                STRING.matcher(code.replaceAll("\"\\s+\\+ \"", ""))
                        .results()
                        .forEach(string -> commands.addAll(inMessage(source.toString(), string.group(1))));
            }
        }

        assertThat(commands).hasSizeGreaterThan(40);
        assertThat(commands.stream().flatMap(DocumentedCommandsTest::problemsOf))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "`tallystick stats`                                      | stats",
                "`tallystick tenant remove NAME`                         | remove",
                "`vote ID --yes`                                         | --yes",
                "`tallystick join genesis.json`                          | ID",
                "`store backup FILE OTHER`                               | OTHER",
                "`status --timeout soon`                                 | soon",
                "`propose admit CARD + append CARD`                      | append",
                "`propose replace CARD`                                  | replace",
                "`thresholds 3`                                          | thresholds",
                "`stake bond AMOUNT`                                     | bond",
                "`query member AllMembers`                               | no contract member",
                "`propose call members AddAccount …`                     | no AddAccount",
                "`call members RemoveAccount organisation=a acount=B`    | no field acount",
                "`call members RemoveAccount organisation=a`             | account is missing",
                "```~a$ X=1 tallystick -d dir store backup # file~```    | FILE",
                "```sh~cat x && sudo -u tallystick tallystick \\~ ran~``` | ran"
            })
    void aWrongCommandIsFound(String markdown, String problem, @TempDir Path directory) throws IOException {
        Path document = Files.writeString(directory.resolve("guide.md"), markdown.replace('~', '\n'));

        assertThat(DocumentedCommand.allIn(document, shortForms()))
                .singleElement()
                .satisfies(command -> assertThat(syntaxProblemsOf(command)).anyMatch(text -> text.contains(problem)));
    }

    /** The names of the commands, and of the changes that {@code propose} takes. */
    private static Set<String> shortForms() {
        Set<String> words = new HashSet<>(SYNTAX.root().subcommands().keySet());
        words.addAll(SYNTAX.changeNames());
        words.remove("new"); // also a Java keyword
        words.remove("poll"); // also a benchmark
        return words;
    }

    private static Stream<String> problemsOf(DocumentedCommand command) {
        return syntaxProblemsOf(command).stream().map(problem -> "\n" + command + ": " + problem);
    }

    private static List<String> syntaxProblemsOf(DocumentedCommand command) {
        List<String> args = new ArrayList<>(command.args());
        if (!command.isInBlock()
                && SYNTAX.changeNames().contains(args.get(0))
                && !SYNTAX.root().subcommands().containsKey(args.get(0))) {
            args.add(0, "propose");
        }
        return SYNTAX.problemsOf(args, command.isInBlock());
    }

    /** A command without backticks is followed by prose, so only its subcommands, its change and its next option are checked. */
    private static List<DocumentedCommand> inMessage(String place, String message) {
        List<DocumentedCommand> commands = new ArrayList<>(DocumentedCommand.inText(place, "", message, shortForms()));
        Matcher mention = IN_MESSAGE.matcher(message.replace("\\n", "\n"));
        while (mention.find()) {
            if (!NO_COMMAND.matcher(mention.group(1)).matches()) {
                String command = String.join(" ", withoutProse(DocumentedCommand.words(mention.group(1))));
                commands.addAll(DocumentedCommand.inText(place, "", "`tallystick " + command + " …`", Set.of()));
            }
        }
        return commands;
    }

    private static List<String> withoutProse(List<String> words) {
        CommandSpec command = SYNTAX.root();
        int length = 0;
        while (length < words.size() && command.subcommands().containsKey(words.get(length))) {
            command = command.subcommands().get(words.get(length++)).getCommandSpec();
        }
        boolean takesNext = length < words.size()
                && (words.get(length).startsWith("-")
                        || !command.subcommands().isEmpty()
                        || command.name().equals("propose"));
        return words.subList(0, takesNext ? length + 1 : length);
    }

    private static List<Path> files(String pattern) throws IOException {
        Pattern wanted = Pattern.compile(pattern);
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return Stream.of("target", ".git", "node_modules").anyMatch(folder::endsWith)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (wanted.matcher(file.toString().replace(File.separatorChar, '/'))
                        .matches()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
