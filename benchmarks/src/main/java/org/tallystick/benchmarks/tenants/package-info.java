/** Hundreds of ledgers on four hosts: what an idle one costs, and what a hostile one, a crash and a move do to the others. */
package org.tallystick.benchmarks.tenants;
