/** Runs several nodes on one machine for tests, demos and benchmarks. Start with {@link LocalCluster}. */
@NullMarked
package org.tallystick.node.cluster;

import org.jspecify.annotations.NullMarked;
