/** Single-node test fixtures: a transport without peers and a simple sequencer engine. */
@Experimental
package org.tallystick.testkit.node;

import org.tallystick.support.Experimental;
