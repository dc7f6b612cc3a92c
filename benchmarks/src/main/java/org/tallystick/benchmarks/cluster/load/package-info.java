/** The requests of a workload, in open and closed loops, and what their clients see. */
package org.tallystick.benchmarks.cluster.load;
