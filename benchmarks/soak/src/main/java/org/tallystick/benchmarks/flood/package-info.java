/** Measures how a flood from unfunded accounts affects the fee-paying accounts of an open network. */
package org.tallystick.benchmarks.flood;
