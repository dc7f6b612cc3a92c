/** Cold-start and JIT warm-up benchmarks. */
package org.tallystick.benchmarks.cold;
