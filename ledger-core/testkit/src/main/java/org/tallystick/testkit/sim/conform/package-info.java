/**
 * The conformance test for consensus engines; start with {@link org.tallystick.testkit.sim.conform.Conformance}. It runs thousands
 * of short attacks on the bare protocol, with a fake ledger, and a few random scenarios on full nodes.
 */
@Experimental
package org.tallystick.testkit.sim.conform;

import org.tallystick.support.Experimental;
