/** The entry point of the benchmark CLI. */
package org.tallystick.benchmarks.cli;
