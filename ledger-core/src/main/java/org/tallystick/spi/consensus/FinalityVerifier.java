package org.tallystick.spi.consensus;

import java.util.List;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;

/**
 * Verifies finality certificates. Stateless and thread-safe.
 *
 * <p>The contract {@code bridge} uses it for other ledgers, and charges for each signature that it checks. So its verdicts, and
 * the number of those checks, are part of receipts: they must be the same in every version of the engine.
 */
public interface FinalityVerifier {
    /**
     * Whether the certificate proves, to anyone who knows the validators, that exactly this block is final. Never
     * throws on bad input.
     *
     * @param hash the header's hash, which the caller has computed
     */
    boolean isFinal(
            Hash chainId,
            ValidatorSet validators,
            BlockHeader header,
            Hash hash,
            Bytes certificate,
            SignatureVerifier signatures);

    /**
     * Whether a certificate proves finality to a client that does not have the chain. If not, as with proof of work, the
     * engine supports neither light clients nor snapshot sync.
     */
    default boolean supportsLightClients() {
        return true;
    }

    /**
     * Returns a certificate's signers, for display. Does not verify signatures, so call it only after {@link #isFinal}. Never
     * throws on bad input.
     *
     * @return validator indices in ascending order; empty if the certificate is malformed or the engine's certificates do not
     *     identify signers
     */
    default List<Integer> signers(Hash chainId, ValidatorSet validators, Bytes certificate) {
        return List.of();
    }
}
