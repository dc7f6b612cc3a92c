/** Signature benchmarks: provider baselines, and single and batch verification. */
package org.tallystick.benchmarks.crypto;
