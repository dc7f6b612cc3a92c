package org.tallystick.spi.consensus;

import java.util.List;
import java.util.Optional;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;

/**
 * Verifies evidence of equivocation. Depends on its arguments alone, so it needs no node. May be called from any thread.
 */
@FunctionalInterface
public interface EvidenceVerifier {
    /** Rejects all evidence; for engines without equivocation. */
    EvidenceVerifier NONE = (evidence, validators, signatures) -> false;

    /**
     * Whether the validator that the evidence names signed both messages, and no honest validator signs both. Never
     * throws on bad input. The caller has seen to it that the chain and the engine are the right ones.
     *
     * @param validators those of the epoch that the evidence names
     */
    boolean proves(Evidence evidence, ValidatorSet validators, SignatureVerifier signatures);

    /**
     * The attempt at agreement that a certificate is about. Along a chain, the rounds of the blocks' certificates ascend.
     *
     * @param epoch from 0
     * @param number within the epoch, such as a view
     */
    record Round(long epoch, long number) implements Comparable<Round> {
        @Override
        public int compareTo(Round other) {
            return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(number, other.number);
        }
    }

    /**
     * The round that a block's certificate or one of {@link Effect.KeepCertificate} names, unverified. Empty for other bytes,
     * and by default, for an engine that does not name those who caused a fork. Never throws on bad input.
     */
    default Optional<Round> roundOf(Bytes certificate) {
        return Optional.empty();
    }

    /**
     * The evidence that two certificates of one round give if their signatures are good; {@link #proves} tells that. Never
     * throws on bad input.
     *
     * @param validators those of the round's epoch
     */
    default List<Evidence> conflicts(Hash chainId, ValidatorSet validators, Bytes one, Bytes other) {
        return List.of();
    }
}
