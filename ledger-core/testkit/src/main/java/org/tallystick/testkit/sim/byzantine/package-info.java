/**
 * Byzantine validators, built by altering an honest engine's input and output. These treat messages as bytes and work with any
 * engine; protocol-aware behaviours are defined next to their engine.
 */
@Experimental
@NullMarked
package org.tallystick.testkit.sim.byzantine;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
