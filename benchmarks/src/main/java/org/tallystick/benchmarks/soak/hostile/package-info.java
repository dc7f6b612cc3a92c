/** The soak in which one member organisation and clients without keys attack a ledger of four. */
package org.tallystick.benchmarks.soak.hostile;
