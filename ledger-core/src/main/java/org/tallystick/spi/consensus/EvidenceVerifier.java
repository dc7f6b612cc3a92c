package org.tallystick.spi.consensus;

import java.util.List;
import java.util.Optional;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/** Verifies equivocation evidence without a node. Stateless and thread-safe. */
@FunctionalInterface
@Experimental
public interface EvidenceVerifier {
    /** Rejects all evidence; for engines without equivocation. */
    EvidenceVerifier NONE = (evidence, validators, signatures) -> false;

    /**
     * Returns whether the accused validator signed both messages and they conflict. Never throws on bad input. The caller has
     * already checked the chain and engine.
     *
     * @param validators those of the epoch that the evidence names
     */
    boolean proves(Evidence evidence, ValidatorSet validators, SignatureVerifier signatures);

    /**
     * The consensus round of a certificate. Rounds increase along a chain.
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
     * Returns the unverified round of a block certificate or an {@link Effect.KeepCertificate}. Returns empty for other bytes,
     * and by default for engines without fork accountability. Never throws on bad input.
     */
    default Optional<Round> roundOf(Bytes certificate) {
        return Optional.empty();
    }

    /**
     * Extracts candidate evidence from two certificates of one round; verify it with {@link #proves}. Never throws on bad
     * input.
     *
     * @param validators those of the round's epoch
     */
    default List<Evidence> conflicts(Hash chainId, ValidatorSet validators, Bytes one, Bytes other) {
        return List.of();
    }
}
