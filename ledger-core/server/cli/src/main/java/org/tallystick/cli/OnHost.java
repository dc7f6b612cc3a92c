package org.tallystick.cli;

/** A command that runs in the host process and does not target a single open ledger. */
interface OnHost {
    Reply run(RunningHost host) throws Exception;
}
