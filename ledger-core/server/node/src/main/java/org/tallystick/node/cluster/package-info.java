/** Runs several nodes on one machine for tests, demos and benchmarks. Start with {@link LocalCluster}. */
package org.tallystick.node.cluster;
