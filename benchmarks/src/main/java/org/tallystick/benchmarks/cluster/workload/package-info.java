/** What clients call and ask: transfers, Smallbank and a key-value mix, each with a model of the state that must follow. */
package org.tallystick.benchmarks.cluster.workload;
