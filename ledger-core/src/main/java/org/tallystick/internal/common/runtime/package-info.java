/** The production runtime: system clock, threads and randomness. */
package org.tallystick.internal.common.runtime;
