/** Network namespaces on one machine, between which every packet takes the time that the simulator gives it. */
package org.tallystick.benchmarks.cluster.delay;
