/** Runs JMH microbenchmarks and compares their scores with baselines from the same run. */
package org.tallystick.benchmarks.jmh;
