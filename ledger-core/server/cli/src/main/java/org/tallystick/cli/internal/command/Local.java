package org.tallystick.cli.internal.command;

import org.tallystick.cli.internal.console.Reply;

/** A command that runs in the CLI process. */
public interface Local {
    Reply run(CommandContext program) throws Exception;
}
