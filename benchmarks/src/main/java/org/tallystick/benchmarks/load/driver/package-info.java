/**
 * The process that generates the load. It also runs on the libraries of other commits, so it may use only the API that they
 * share, and {@link org.tallystick.benchmarks.fixture.PortableCalls}.
 */
package org.tallystick.benchmarks.load.driver;
