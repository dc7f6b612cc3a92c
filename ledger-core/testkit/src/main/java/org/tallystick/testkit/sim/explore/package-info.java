/**
 * Searches many random scenarios for failures, and shrinks each failure to a minimal case. Runs are independent, so they can
 * execute in parallel and be reproduced individually.
 */
@Experimental
@NullMarked
package org.tallystick.testkit.sim.explore;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
