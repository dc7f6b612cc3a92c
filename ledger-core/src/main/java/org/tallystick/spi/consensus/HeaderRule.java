package org.tallystick.spi.consensus;

import java.util.Optional;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/**
 * An engine's validation rule for a header and its parent, such as the proposer schedule or required work. The node applies it
 * to every block before execution, including during sync. It must be pure and thread-safe, and never throw on bad input.
 */
@Experimental
public interface HeaderRule {
    /** Accepts every header. */
    HeaderRule NONE = (validators, parent, header, hash) -> Optional.empty();

    /**
     * The reason why a block may not follow its parent, or empty.
     *
     * @param validators the validators active at the block
     * @param parent the validated parent header
     * @param hash the header's hash, which the caller has computed
     */
    Optional<String> violation(ValidatorSet validators, BlockHeader parent, BlockHeader header, Hash hash);

    /**
     * Returns whether a certificate's signers have executed the block and checked its timestamp. If so, certified blocks skip
     * the timestamp check, and a node that computes a different result becomes FAILED. If not, as with proof of work, such a
     * block is simply rejected.
     */
    default boolean certificatesAttestExecution() {
        return true;
    }
}
