/** Measures writes through the public API, and compares commits. Each measurement runs in a driver process. */
package org.tallystick.benchmarks.load;
