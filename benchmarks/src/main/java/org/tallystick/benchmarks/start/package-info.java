/** Benchmarks of node startup time and memory footprint. */
package org.tallystick.benchmarks.start;
