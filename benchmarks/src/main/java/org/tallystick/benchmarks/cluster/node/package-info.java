/** A local cluster with one process per node. */
package org.tallystick.benchmarks.cluster.node;
