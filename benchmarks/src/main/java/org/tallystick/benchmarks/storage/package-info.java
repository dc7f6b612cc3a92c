/** Benchmarks of block commits and the vote journal. */
package org.tallystick.benchmarks.storage;
