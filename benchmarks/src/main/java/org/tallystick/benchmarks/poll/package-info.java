/** The verifier of polls beside the reference program of Belenios. */
package org.tallystick.benchmarks.poll;
