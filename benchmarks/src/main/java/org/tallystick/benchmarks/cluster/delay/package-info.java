/** Latency emulation with Linux network namespaces, using the simulator's network profiles. */
package org.tallystick.benchmarks.cluster.delay;
