package org.tallystick.cli;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.cli.TallystickCli.Remote;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Commands run in the node's process, and an application that embeds the node may lack the extensions that some of them use. */
final class OptionalCommands {
    private static final Pattern EXTENSION_CLASS = Pattern.compile("org[./]tallystick[./](anchor|ballot)[./]");

    private OptionalCommands() {}

    /** Adds a command or, if it cannot be loaded, one of the same name that fails with the reason. */
    static void add(CommandLine parser, Class<?> command) {
        try {
            parser.addSubcommand(new CommandLine(command));
        } catch (NoClassDefFoundError | CommandLine.InitializationException e) {
            NoClassDefFoundError missing = missingClassIn(e);
            if (String.valueOf(missing.getMessage()).startsWith("java")) {
                throw missing; // a module of the JDK, which the user must add before any node can run the command
            }
            Remote failing = node -> {
                throw missing;
            };
            CommandSpec substitute = CommandSpec.wrapWithoutInspection(failing);
            substitute.parser().unmatchedArgumentsAllowed(true);
            parser.addSubcommand(command.getAnnotation(Command.class).name(), substitute);
        }
    }

    /** picocli wraps what the constructor of a command throws. */
    private static NoClassDefFoundError missingClassIn(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(NoClassDefFoundError.class::isInstance)
                .map(NoClassDefFoundError.class::cast)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a command is declared wrongly", failure));
    }

    /** Whether {@code tallystick-ballot} is on the class path. */
    static boolean hasBallot() {
        try {
            Class.forName("org.tallystick.ballot.contract.Poll", false, OptionalCommands.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Returns the remedy if the missing class belongs to an extension. */
    static Optional<String> remedyFor(NoClassDefFoundError error) {
        Matcher extension = EXTENSION_CLASS.matcher(String.valueOf(error.getMessage()));
        return extension.find()
                ? Optional.of("this command runs in the node's application, which lacks its extension; add the"
                        + " dependency org.tallystick:tallystick-" + extension.group(1) + " there")
                : Optional.empty();
    }
}
