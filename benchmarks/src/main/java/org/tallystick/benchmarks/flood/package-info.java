/** Measures what a flood by accounts without funds costs the paying accounts of an open network. */
package org.tallystick.benchmarks.flood;
