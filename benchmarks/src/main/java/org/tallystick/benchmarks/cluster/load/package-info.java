/** Open-loop and closed-loop load generators, and client-side metrics. */
package org.tallystick.benchmarks.cluster.load;
