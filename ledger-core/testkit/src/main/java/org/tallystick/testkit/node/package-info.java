/** Single-node test fixtures: a transport without peers and a simple sequencer engine. */
@Experimental
@NullMarked
package org.tallystick.testkit.node;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
