package org.tallystick.examples.documents.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.documents.reference.MarkdownTable.code;
import static org.tallystick.examples.documents.reference.MarkdownTable.plain;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.cli.CliModel;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the CLI reference from picocli's model. */
final class CliReference {
    private CliReference() {}

    static Map<String, String> blocks() {
        CommandSpec root = CliModel.root();
        MarkdownTable index = new MarkdownTable("command", "purpose");
        for (CommandSpec command : subcommandsOf(root).toList()) {
            String anchor = Description.anchorOf(command.qualifiedName());
            index.add(
                    "[" + command.name() + "](#" + anchor + ")",
                    plain(linesOf(command).get(0)));
        }
        return Map.of(
                "index", index.toString(),
                "global-options", argumentTable(root),
                "exit-codes", exitCodeTable(root),
                "commands",
                        subcommandsOf(root)
                                .map(command -> section(command, "##"))
                                .collect(Collectors.joining("\n")));
    }

    private static Stream<CommandSpec> subcommandsOf(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden());
    }

    private static String section(CommandSpec command, String level) {
        List<String> parts = new ArrayList<>();
        parts.add(level + " " + command.qualifiedName() + "\n");
        parts.add(paragraphs(linesOf(command)));
        parts.add("```text\n" + synopsis(command) + "\n```\n");
        parts.add(argumentTable(command));
        parts.add(paragraphs(lines(command.usageMessage().footer())));
        parts.add(exitCodeTable(command));
        subcommandsOf(command).forEach(subcommand -> parts.add(section(subcommand, level + "#")));
        return parts.stream().filter(part -> !part.isBlank()).collect(Collectors.joining("\n"));
    }

    private static List<String> linesOf(CommandSpec command) {
        List<String> lines = lines(command.usageMessage().description());
        assertThat(String.join("", lines))
                .as("the description of %s", command.qualifiedName())
                .isNotBlank();
        return lines;
    }

    /** The texts are format strings, in which picocli replaces {@code %n} and {@code %%}. */
    private static List<String> lines(String[] texts) {
        return Stream.of(texts)
                .flatMap(text -> text.replace("%n", "\n").replace("%%", "%").lines())
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Each line is a paragraph, except indented ones, which keep their layout. */
    private static String paragraphs(List<String> lines) {
        return lines.stream()
                .map(line -> line.startsWith(" ") ? "```text\n" + line + "\n```\n" : plain(line) + "\n")
                .collect(Collectors.joining("\n"))
                .replace("```\n\n```text\n", "");
    }

    private static Stream<ArgSpec> argumentsOf(CommandSpec command) {
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
                .filter(argument -> !argument.hidden() && !argument.inherited());
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        argumentsOf(command)
                .filter(argument -> argument.isPositional() || isRequired(argument))
                .map(CliReference::usage)
                .forEach(words::add);
        if (argumentsOf(command).anyMatch(argument -> argument.isOption() && !isRequired(argument))) {
            words.add("[OPTIONS]");
        }
        if (!command.subcommands().isEmpty()) {
            words.add(command.userObject().getClass().getInterfaces().length == 0 ? "COMMAND" : "[COMMAND]");
        }
        return String.join(" ", words);
    }

    private static boolean isRequired(ArgSpec argument) {
        return argument.required() && argument.group() == null;
    }

    private static String usage(ArgSpec argument) {
        String label = argument.paramLabel().replaceAll("^<(\\w+)>$", "$1");
        String name = label.equals(argument.paramLabel()) ? label : label.toUpperCase(Locale.ROOT);
        boolean isVariadic = argument.isPositional()
                ? argument.isMultiValue()
                : argument.arity().max() == Integer.MAX_VALUE;
        String value = isVariadic && !name.endsWith("...") ? name + "..." : name;
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + value);
        }
        return argument.arity().min() == 0 ? "[" + value + "]" : value;
    }

    private static String argumentTable(CommandSpec command) {
        MarkdownTable table = new MarkdownTable("argument", "meaning");
        argumentsOf(command).forEach(argument -> {
            String meaning = String.join(" ", lines(argument.description()));
            assertThat(meaning)
                    .as("the description of %s in %s", usage(argument), command.qualifiedName())
                    .isNotBlank()
                    .doesNotStartWith("Default");
            table.add(code(usage(argument)), plain(meaning));
        });
        return argumentsOf(command).findAny().isEmpty() ? "" : table.toString();
    }

    private static String exitCodeTable(CommandSpec command) {
        MarkdownTable table = new MarkdownTable("exit code", "meaning");
        Map<String, String> codes = command.usageMessage().exitCodeList();
        codes.forEach((code, meaning) -> table.add(code.strip(), plain(meaning)));
        return codes.isEmpty() ? "" : table.toString();
    }
}
