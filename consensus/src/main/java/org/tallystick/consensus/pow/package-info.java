/** The engine {@code pow}: the chain with the most work; see {@code ledger-core/docs/reference/consensus-pow.md}. */
package org.tallystick.consensus.pow;
