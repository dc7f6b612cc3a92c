/** Judges a recorded history of clients by the guarantees that they may assume. Uses no code of the ledger or its clients. */
package org.tallystick.benchmarks.soak.clients.checker;
