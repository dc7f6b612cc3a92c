package org.tallystick.proof;

import java.util.List;
import org.tallystick.support.Experimental;

/**
 * Proofs of two different final blocks at one height. Each is an ordinary proof, which a {@link LightClient} verifies from a
 * checkpoint of the epoch; this record checks only that they conflict.
 *
 * @param epoch the epoch in which both proofs start
 * @param first the proof of one block
 * @param second the proof of the other
 */
@Experimental
public record ForkEvidence(long epoch, Proof first, Proof second) {
    /** Throws {@link IllegalArgumentException} unless the proofs are about different blocks of one height. */
    public ForkEvidence {
        if (first.subject().height() != second.subject().height()
                || first.subject().equals(second.subject())) {
            throw new IllegalArgumentException("fork evidence needs two different blocks of one height");
        }
    }

    /** Returns the height of the two blocks. The branches may have separated below it. */
    public long height() {
        return first.subject().height();
    }

    /** Returns both proofs. */
    public List<Proof> proofs() {
        return List.of(first, second);
    }
}
