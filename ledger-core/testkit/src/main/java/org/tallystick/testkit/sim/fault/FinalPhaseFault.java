package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;

/** A fault that costs nodes their old blocks. It takes effect at the end of the run, since the audit reads every block. */
record FinalPhaseFault(String name) implements Fault {}
