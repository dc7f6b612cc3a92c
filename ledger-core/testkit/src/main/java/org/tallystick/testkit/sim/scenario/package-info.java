/** Scenarios for the simulator, and the runs that execute and audit them. */
@Experimental
@NullMarked
package org.tallystick.testkit.sim.scenario;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
