/** Benchmarks for messaging between two nodes. */
package org.tallystick.benchmarks.network;
