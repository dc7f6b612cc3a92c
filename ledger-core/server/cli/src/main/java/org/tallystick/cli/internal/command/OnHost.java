package org.tallystick.cli.internal.command;

import org.tallystick.cli.internal.console.Reply;

/** A command that runs in the host process and does not target a single open ledger. */
public interface OnHost {
    Reply run(RunningHost host) throws Exception;
}
