/** Compares the poll verifier with the Belenios reference implementation. */
package org.tallystick.benchmarks.poll;
