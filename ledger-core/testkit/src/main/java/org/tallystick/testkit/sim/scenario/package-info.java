/** Scenarios for the simulator, and the runs that execute and audit them. */
@Experimental
package org.tallystick.testkit.sim.scenario;

import org.tallystick.support.Experimental;
