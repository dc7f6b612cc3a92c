/** Load-tests a local cluster of node processes and produces the {@code cluster.sh} report. */
package org.tallystick.benchmarks.cluster;
