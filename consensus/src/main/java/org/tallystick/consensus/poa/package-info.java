/** The round-robin proof-of-authority engine {@code poa}; see {@code ledger-core/docs/reference/consensus-poa-pow.md}. */
@NullMarked
package org.tallystick.consensus.poa;

import org.jspecify.annotations.NullMarked;
