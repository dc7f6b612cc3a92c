/** The round-robin proof-of-authority engine {@code poa}; see {@code ledger-core/docs/reference/consensus-poa.md}. */
package org.tallystick.consensus.poa;
