/** Fault injection under load, and the consistency check of nodes against client-observed results. */
package org.tallystick.benchmarks.cluster.chaos;
