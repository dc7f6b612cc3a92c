package org.tallystick.cli.internal.devnet;

import org.tallystick.cli.internal.console.Reply;

/** A command that runs in the process of {@code tallystick devnet}. */
public interface OnDevnet {
    Reply run(RunningDevnet devnet) throws Exception;
}
