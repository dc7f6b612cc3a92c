/** Benchmarks of block execution, validation and import. */
package org.tallystick.benchmarks.chain;
