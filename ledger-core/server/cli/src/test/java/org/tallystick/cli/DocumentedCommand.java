package org.tallystick.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command of the CLI in a Markdown document.
 *
 * @param place the file and line
 * @param heading the title of its section
 * @param isInBlock whether it is in a code block, and not in running text
 * @param prompt the NAME of a line that starts with {@code NAME$}
 * @param environment the variables that precede it
 * @param args its arguments, without quotes and without the program's name
 */
record DocumentedCommand(
        String place,
        String heading,
        boolean isInBlock,
        Optional<String> prompt,
        Map<String, String> environment,
        List<String> args) {
    private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\$\\([^)]*\\)|[^\\s;()])+|[;()]");
    private static final Pattern END = Pattern.compile("#.*|&&?|\\|\\|?|[;()]|[0-9]?[<>].*");
    private static final Pattern VARIABLE = Pattern.compile("([A-Z_]+)=(.*)");
    private static final Pattern PROGRAM = Pattern.compile("(.*/cli/|\\./)?tallystick");

    /** Programs that take the word tallystick as the name of a user, image, chart or schema. */
    private static final Set<String> OTHER_PROGRAMS = Set.of("useradd", "install", "ln", "create", "helm", "chown");

    /** Languages of code blocks that have no shell commands. */
    private static final Set<String> OTHER_LANGUAGES =
            Set.of("diff", "text", "java", "js", "json", "kotlin", "sql", "xml", "yaml", "properties", "nginx");

    /**
     * Returns the commands of a document, in their order.
     *
     * @param shortForms the words with which a command in running text may start, if it omits the program's name
     */
    static List<DocumentedCommand> allIn(Path document, Set<String> shortForms) throws IOException {
        List<DocumentedCommand> commands = new ArrayList<>();
        List<String> lines = Files.readAllLines(document);
        String heading = "";
        String language = null; // outside a code block
        for (int i = 0; i < lines.size(); i++) {
            String place = document + ":" + (i + 1);
            StringBuilder line = new StringBuilder(lines.get(i).strip());
            if (line.indexOf("```") == 0) {
                language = language == null ? line.substring(3) : null;
            } else if (language == null) {
                while (hasOpenSpan(line)
                        && i + 1 < lines.size()
                        && !lines.get(i + 1).isBlank()) {
                    line.append(' ').append(lines.get(++i).strip());
                }
                heading = line.indexOf("#") == 0 ? line.toString().replaceFirst("#+ ", "") : heading;
                commands.addAll(inText(place, heading, line.toString(), shortForms));
            } else if (!OTHER_LANGUAGES.contains(language)) {
                while (line.toString().endsWith("\\")) {
                    line.replace(line.length() - 1, line.length(), lines.get(++i));
                }
                commands.addAll(inShellLine(place, heading, true, words(line.toString())));
            }
        }
        return commands;
    }

    private static boolean hasOpenSpan(CharSequence line) {
        return line.chars().filter(character -> character == '`').count() % 2 == 1;
    }

    /** Returns the commands between backticks. */
    static List<DocumentedCommand> inText(String place, String heading, String text, Set<String> shortForms) {
        List<DocumentedCommand> commands = new ArrayList<>();
        Matcher span = SPAN.matcher(text);
        while (span.find()) {
            List<String> words = words(span.group(1));
            if (words.size() > 1 && shortForms.contains(words.get(0)) && !words.contains("(")) {
                words.add(0, "tallystick");
            }
            commands.addAll(inShellLine(place, heading, false, words));
        }
        return commands;
    }

    static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        WORD.matcher(line).results().forEach(word -> words.add(word.group()));
        return words;
    }

    private static List<DocumentedCommand> inShellLine(
            String place, String heading, boolean isInBlock, List<String> words) {
        Optional<String> prompt = words.stream()
                .limit(1)
                .filter(word -> word.matches("\\w+\\$"))
                .map(word -> word.replace("$", ""))
                .findAny();
        List<DocumentedCommand> commands = new ArrayList<>();
        int start = prompt.isPresent() ? 1 : 0;
        for (int end = start; end <= words.size(); end++) {
            if (end < words.size() && !END.matcher(words.get(end)).matches()) {
                continue;
            }
            List<String> command = words.subList(start, end);
            int program = indexOfProgram(command);
            if (program >= 0 && program + 1 < command.size()) {
                List<String> args = command.subList(program + 1, command.size()).stream()
                        .map(word -> word.replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2"))
                        .toList();
                commands.add(new DocumentedCommand(
                        place, heading, isInBlock, prompt, variablesIn(command.subList(0, program)), args));
            }
            if (end < words.size() && words.get(end).startsWith("#")) {
                break;
            }
            start = end + 1;
        }
        return commands;
    }

    /** Returns -1 if the words do not run the CLI. */
    private static int indexOfProgram(List<String> words) {
        for (int i = 0; i < words.size() && !OTHER_PROGRAMS.contains(words.get(i)); i++) {
            boolean isValue = i > 0 && words.get(i - 1).matches("-[a-z]|generic|--namespace");
            if (PROGRAM.matcher(words.get(i)).matches() && !isValue) {
                return i;
            }
        }
        return -1;
    }

    private static Map<String, String> variablesIn(List<String> words) {
        Map<String, String> variables = new LinkedHashMap<>();
        words.stream()
                .map(VARIABLE::matcher)
                .filter(Matcher::matches)
                .forEach(variable -> variables.put(variable.group(1), variable.group(2)));
        return variables;
    }

    @Override
    public String toString() {
        return place + ": tallystick " + String.join(" ", args);
    }
}
