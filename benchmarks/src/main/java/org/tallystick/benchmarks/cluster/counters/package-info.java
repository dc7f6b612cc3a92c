/** Counts what a node does for a block: syncs, writes, messages, signatures, context switches and allocation. */
package org.tallystick.benchmarks.cluster.counters;
