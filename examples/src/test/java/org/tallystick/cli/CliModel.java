package org.tallystick.cli;

import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.tallystick.cli.internal.console.CallerFiles;
import picocli.CommandLine.Model.CommandSpec;

/** Gives the generator of the CLI reference the parser's model, which is not public. */
public final class CliModel {
    private CliModel() {}

    /** Returns the program with all its commands. */
    public static CommandSpec root() {
        CallerFiles files = CallerFiles.in(Path.of("").toAbsolutePath());
        return new TallystickCli(files, Map.of(), Writer.nullWriter(), Writer.nullWriter(), Optional.empty())
                .parser()
                .getCommandSpec();
    }
}
