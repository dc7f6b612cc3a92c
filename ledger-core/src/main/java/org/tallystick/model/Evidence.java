package org.tallystick.model;

import java.util.Objects;
import org.tallystick.internal.common.text.TextBounds;

/**
 * Evidence of equivocation: two signed messages of one validator, of which an honest one signs only one. Anyone can verify
 * it with the epoch's validators.
 *
 * @param chainId the chain
 * @param engine the name of the engine whose messages they are
 * @param epoch the epoch
 * @param validator the voting key that signed both
 * @param kind a stable, machine-readable code for the offence; 1 to 64 bytes
 * @param first a signed message, in the engine's encoding
 * @param second another; as bytes it is above the first, so that two finders of one pair name it alike
 */
public record Evidence(
        Hash chainId, String engine, long epoch, PublicKey validator, String kind, Bytes first, Bytes second) {
    /** The maximum size of each message, in bytes. */
    public static final int MAX_MESSAGE = 16 << 10;

    public Evidence {
        Objects.requireNonNull(chainId, "chainId");
        Objects.requireNonNull(validator, "validator");
        TextBounds.requireUtf8(engine, 1, 32, "an engine's name");
        TextBounds.requireUtf8(kind, 1, 64, "a kind of evidence");
        if (epoch < 0 || first.size() > MAX_MESSAGE || second.size() > MAX_MESSAGE) {
            throw new IllegalArgumentException("evidence is of an epoch from 0, with messages of at most 16 KiB");
        }
        if (first.compareTo(second) >= 0) {
            throw new IllegalArgumentException("the two messages of evidence must differ and be in ascending order");
        }
    }

    /** Creates evidence from two messages, given in either order. */
    public static Evidence of(
            Hash chainId,
            String engine,
            long epoch,
            PublicKey validator,
            String kind,
            Bytes message,
            Bytes conflicting) {
        return message.compareTo(conflicting) < 0
                ? new Evidence(chainId, engine, epoch, validator, kind, message, conflicting)
                : new Evidence(chainId, engine, epoch, validator, kind, conflicting, message);
    }
}
