/** Conformance tests for transports, and a recording listener. */
@Experimental
package org.tallystick.testkit.net;

import org.tallystick.support.Experimental;
