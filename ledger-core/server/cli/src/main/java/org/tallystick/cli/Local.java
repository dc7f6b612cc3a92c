package org.tallystick.cli;

/** A command that runs in the CLI process. */
interface Local {
    Reply run(CommandContext program) throws Exception;
}
