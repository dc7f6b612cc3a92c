/**
 * The conformance test for consensus engines; start with {@link org.tallystick.testkit.sim.conform.Conformance}. It runs thousands
 * of short attacks on the bare protocol, with a fake ledger, and a few random scenarios on full nodes.
 */
@Experimental
@NullMarked
package org.tallystick.testkit.sim.conform;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
