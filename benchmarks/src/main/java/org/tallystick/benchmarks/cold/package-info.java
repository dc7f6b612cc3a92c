/** How fast nodes are while their JVM is still compiling, and how that changes as it gets warm. */
package org.tallystick.benchmarks.cold;
