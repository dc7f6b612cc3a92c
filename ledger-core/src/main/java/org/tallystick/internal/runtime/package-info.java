/** The runtime of a real node: the system clock, threads and randomness. */
package org.tallystick.internal.runtime;
