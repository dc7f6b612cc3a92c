package org.tallystick.cli.internal.command;

import java.io.Writer;
import org.tallystick.cli.internal.console.CallerFiles;

/** Parses and runs the command lines that arrive at a control socket. The entry point supplies it, since it knows all commands. */
public interface CommandInterpreter {
    /** Runs a command line against a target, and returns its exit code. Blocks, and must be thread-safe. */
    int execute(CommandTarget target, CallerFiles files, Writer out, Writer err, String... args);
}
