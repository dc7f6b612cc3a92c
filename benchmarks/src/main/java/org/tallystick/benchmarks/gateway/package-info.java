/** What the gateway and the projection cost, also under attack, and whether rows survive kills. */
package org.tallystick.benchmarks.gateway;
