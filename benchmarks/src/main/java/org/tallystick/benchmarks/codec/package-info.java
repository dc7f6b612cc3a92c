/** Benchmarks for encoding, decoding and rejecting malformed input. */
package org.tallystick.benchmarks.codec;
