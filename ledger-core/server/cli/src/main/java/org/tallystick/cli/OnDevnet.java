package org.tallystick.cli;

/** A command that runs in the process of {@code tallystick devnet}. */
interface OnDevnet {
    Reply run(RunningDevnet devnet) throws Exception;
}
