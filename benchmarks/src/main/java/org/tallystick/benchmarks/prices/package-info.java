/** Compares the execution limiter's prices for the JDK's members with their time and allocation. */
package org.tallystick.benchmarks.prices;
