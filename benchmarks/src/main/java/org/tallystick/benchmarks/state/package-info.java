/** Measures the cost of committing the authenticated state in isolation, without consensus, signatures or contracts. */
package org.tallystick.benchmarks.state;
