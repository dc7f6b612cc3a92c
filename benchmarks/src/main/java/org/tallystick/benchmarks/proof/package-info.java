/** Benchmarks of proof generation and verification. */
package org.tallystick.benchmarks.proof;
