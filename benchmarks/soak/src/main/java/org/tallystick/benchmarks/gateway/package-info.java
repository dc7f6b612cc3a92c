/** Overhead benchmarks of the gateway and the SQL projection, including attacks and crash recovery. */
package org.tallystick.benchmarks.gateway;
