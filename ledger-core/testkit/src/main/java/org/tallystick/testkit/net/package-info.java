/** Conformance tests for transports, and a recording listener. */
package org.tallystick.testkit.net;
