/** Mempool benchmarks. */
package org.tallystick.benchmarks.mempool;
