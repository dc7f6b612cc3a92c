/** Soak tests that run outside the regular build: kills, bit flips, disk usage, block import and initial sync. */
package org.tallystick.benchmarks.soak;
