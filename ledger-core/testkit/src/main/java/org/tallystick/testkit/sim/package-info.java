/**
 * Deterministic simulation testing. An entire cluster of real nodes runs in one thread on simulated time, network and disks,
 * with fault injection and continuous safety and liveness checks. The same seed gives the same run, bit for bit.
 *
 * <p>Start with {@link org.tallystick.testkit.sim.scenario.Scenario} for random runs, and with
 * {@link org.tallystick.testkit.sim.SimCluster} for scripted faults.
 */
@Experimental
@NullMarked
package org.tallystick.testkit.sim;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
