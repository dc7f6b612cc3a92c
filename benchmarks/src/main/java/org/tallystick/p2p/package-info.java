/** Measures package-private parts of the transport. It shares their package, so that they need not become public. */
package org.tallystick.p2p;
