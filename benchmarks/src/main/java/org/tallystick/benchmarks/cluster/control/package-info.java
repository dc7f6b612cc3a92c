/** The control protocol between load generator and node: frames over the node's standard input and output. */
package org.tallystick.benchmarks.cluster.control;
