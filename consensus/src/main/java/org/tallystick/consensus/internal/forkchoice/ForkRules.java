package org.tallystick.consensus.internal.forkchoice;

import java.math.BigInteger;
import java.util.Optional;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The consensus rules of one engine on one chain. Methods are pure functions and never throw on invalid input. */
public interface ForkRules {
    /** The reason why a block may not follow its parent, or empty. */
    Optional<String> violation(BlockHeader parent, BlockHeader header, Hash hash);

    /** Whether to keep a block before its parent is known: it was costly to make, or only a known validator can make it. */
    boolean isPlausible(BlockHeader header, Hash hash, Bytes seal);

    /** Returns the signature check for a seal that passed {@link #isPlausible}; empty if the header is self-authenticating. */
    Optional<SignatureCheck> sealCheck(BlockHeader header, Hash hash, Bytes seal);

    /** What a block adds to the weight of its chain; positive. */
    BigInteger weight(BlockHeader header);

    /** Whether ties between equally heavy chains go to the lower hash, rather than to the chain seen first. */
    boolean lowestHashWins();

    /** The number of blocks on top of a block that make it final. */
    int depth();

    /** Whether a block without transactions may follow, since without it an earlier one would not become final. */
    boolean mayBeEmpty(BlockHeader parent);
}
