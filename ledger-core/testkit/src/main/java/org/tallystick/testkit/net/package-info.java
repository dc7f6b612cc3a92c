/** Conformance tests for transports, and a recording listener. */
@Experimental
@NullMarked
package org.tallystick.testkit.net;

import org.jspecify.annotations.NullMarked;
import org.tallystick.support.Experimental;
