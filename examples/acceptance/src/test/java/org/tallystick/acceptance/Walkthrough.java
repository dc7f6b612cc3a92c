package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.fixtures.Programs;

/**
 * Follows the code blocks of a tutorial as a reader does. Any block other than a diagram or one of these fails the test:
 *
 * <ul>
 *   <li>A block with a {@linkplain CodeBlock#file file name} is saved, or applied if it is a {@code diff}.
 *   <li>An {@code sh} block runs in a shell.
 *   <li>A {@code text} block after it is its whole output. An ellipsis stands for any text, or on its own for any lines.
 * </ul>
 *
 * <p>Every command must succeed, unless the text before its output says that it "exits with N", or that it "keeps running". After
 * the latter, the next commands run in a new shell. Commands that only read from a node are repeated until it has caught up.
 */
final class Walkthrough implements AutoCloseable {
    /** Ids, timestamps and block heights differ between all runs. */
    private static final String VARIABLE =
            "\\b[0-9a-f]{64}\\b|\\b[0-9a-f]{8,}…|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|(?<=[Bb]lock )\\d+";

    private static final Pattern EXIT_CODE = Pattern.compile("exits\\s+with\\s+(\\d+)");
    private static final Pattern READING = Pattern.compile("((curl|tallystick -d \\S+ (status|query|kv get))\\b.*\n)+");
    private static final Duration REPEAT_LIMIT = Duration.ofMinutes(2);

    private final Deque<CodeBlock> remaining;
    private final Map<String, String> environment;
    private final Path scratch;
    private final Deque<ShellSession> shells = new ArrayDeque<>();
    private final Map<String, String> substitutes = new HashMap<>();
    private Pattern variable = Pattern.compile(VARIABLE);

    /**
     * @param directory where the first shell starts
     * @param scratch for files that the reader does not see
     */
    Walkthrough(List<CodeBlock> blocks, Path directory, Map<String, String> environment, Path scratch)
            throws IOException {
        assertThat(blocks).isNotEmpty();
        this.remaining = new ArrayDeque<>(blocks);
        this.environment = environment;
        this.scratch = scratch;
        openShell(directory);
    }

    private void openShell(Path directory) throws IOException {
        shells.push(new ShellSession(directory, environment, Files.createTempDirectory(scratch, "shell")));
    }

    /** Also ignores the parts of an output that match a regular expression. */
    void ignore(String regex) {
        variable = Pattern.compile(variable.pattern() + "|" + regex);
    }

    /** Replaces a text in later commands and their shown output, such as an address that may be in use. */
    void substitute(String written, String actual) {
        substitutes.put(written, actual);
    }

    private String substituted(String text) {
        for (Map.Entry<String, String> substitute : substitutes.entrySet()) {
            text = text.replace(substitute.getKey(), substitute.getValue());
        }
        return text;
    }

    Path directory() throws IOException {
        return Path.of(shells.element().run("pwd").output().strip());
    }

    /** Stops before the next block that contains a text. */
    void followUntil(String text) throws IOException {
        assertThat(remaining).anyMatch(block -> block.text().contains(text), text);
        while (!remaining.element().text().contains(text)) {
            followNext();
        }
    }

    void followToEnd() throws IOException {
        while (!remaining.isEmpty()) {
            followNext();
        }
    }

    /** Ends the first shell, and the command that keeps running in it. */
    void closeFirstShell() {
        shells.removeLast().close();
    }

    private void followNext() throws IOException {
        CodeBlock block = remaining.pop();
        if (block.file().isPresent()) {
            block.saveIn(directory());
        } else if (block.language().equals("sh")) {
            boolean hasOutput =
                    !remaining.isEmpty() && remaining.element().language().equals("text");
            type(block, hasOutput ? remaining.pop() : new CodeBlock(block.place(), "", "text", "…"));
        } else if (!block.language().equals("mermaid")) {
            fail("%s is neither a file, a command nor a command's output, so no test runs it", block.place());
        }
    }

    private void type(CodeBlock command, CodeBlock shown) throws IOException {
        ShellSession shell = shells.element();
        String script = substituted(command.text());
        if (shown.introduction().contains("keeps running")) {
            Path directory = directory();
            shell.start(script);
            await().atMost(ShellSession.PATIENCE)
                    .failFast(() ->
                            assertThat(shell.hasEnded()).as(shell.output()).isFalse())
                    .untilAsserted(() -> assertShown(shown, shell.output()));
            print(script, shell.output());
            openShell(directory);
        } else if (READING.matcher(script).matches()) {
            await().atMost(REPEAT_LIMIT).pollInSameThread().untilAsserted(() -> run(script, shown));
        } else {
            run(script, shown);
        }
    }

    private void run(String script, CodeBlock shown) throws IOException {
        Programs.Ended ended = shells.element().run(script);
        print(script, ended.output());
        Optional<Integer> code = EXIT_CODE
                .matcher(shown.introduction())
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .findFirst();
        assertThat(ended.code())
                .as("exit code at %s:%n%s%s", shown.place(), script, ended.output())
                .isEqualTo(code.orElse(0));
        assertShown(shown, ended.output());
    }

    /** The test's log is a transcript, from which a tutorial can be updated. */
    private static void print(String script, String output) {
        System.out.print("$ " + script + output);
    }

    private void assertShown(CodeBlock shown, String output) {
        String pattern = significantLines(substituted(shown.text()))
                .map(line ->
                        line.equals("…") ? "(?s:.*\n)?" : Pattern.quote(line).replace("…", "\\E.*\\Q") + "\n")
                .collect(Collectors.joining());
        String actual = significantLines(output).map(line -> line + "\n").collect(Collectors.joining());
        assertThat(actual.matches(pattern))
                .withFailMessage("%s shows:%n%s%nThe output was:%n%s", shown.place(), shown.text(), output)
                .isTrue();
    }

    private Stream<String> significantLines(String text) {
        return text.lines()
                .filter(line -> !line.isBlank())
                .map(line ->
                        variable.matcher(line.strip().replaceAll("\\s+", " ")).replaceAll("#"));
    }

    @Override
    public void close() {
        shells.forEach(ShellSession::close);
    }
}
