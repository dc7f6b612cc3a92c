/** The transfer, Smallbank and key-value workloads, each with a reference model. */
package org.tallystick.benchmarks.cluster.workload;
