/** A long run of standalone nodes under mixed load, which checks that their use of resources levels off. */
package org.tallystick.benchmarks.soak.mixed;
