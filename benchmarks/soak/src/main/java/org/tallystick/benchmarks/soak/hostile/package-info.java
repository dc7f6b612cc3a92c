/** A soak test in which one of four member organisations and unauthenticated clients attack a ledger. */
package org.tallystick.benchmarks.soak.hostile;
