/** Multi-tenancy benchmark with hundreds of ledgers on four hosts: idle footprint, noisy neighbour, crash and migration. */
package org.tallystick.benchmarks.tenants;
