/**
 * The faults that can be injected into a simulated cluster. Each is a small class with a name and at most one parameter, as in
 * {@code loss=0.2,crash=1}. {@link org.tallystick.testkit.sim.fault.FaultCatalogue} lists and parses them; to add a fault,
 * write a class and register it there.
 */
@Experimental
@NullMarked
package org.tallystick.testkit.sim.fault;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
