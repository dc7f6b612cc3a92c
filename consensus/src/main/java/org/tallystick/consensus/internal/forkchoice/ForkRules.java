package org.tallystick.consensus.internal.forkchoice;

import java.math.BigInteger;
import java.util.Optional;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The consensus rules of one engine on one chain. Methods are pure functions and never throw on invalid input. */
public interface ForkRules {
    /** The reason why a block is not a valid child of its parent, or empty. */
    Optional<String> violation(BlockHeader parent, BlockHeader header, Hash hash);

    /** Whether to retain a block whose parent is unknown: it was costly to produce, or only a known validator can produce it. */
    boolean isPlausible(BlockHeader header, Hash hash, Bytes seal);

    /** Returns the signature check for a seal that passed {@link #isPlausible}; empty if the header is self-authenticating. */
    Optional<SignatureCheck> sealCheck(BlockHeader header, Hash hash, Bytes seal);

    /** The weight that a block adds to its chain; positive. */
    BigInteger weight(BlockHeader header);

    /** Whether ties between equally heavy chains go to the lower hash, rather than to the chain seen first. */
    boolean lowestHashWins();

    /** The number of blocks on top of a block that make it final. */
    int depth();

    /** Whether the next block may be empty because it is needed to finalize an earlier block. */
    boolean mayBeEmpty(BlockHeader parent);
}
