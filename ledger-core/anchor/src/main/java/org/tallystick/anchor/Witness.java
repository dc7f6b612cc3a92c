package org.tallystick.anchor;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.contracts.anchors.Anchors;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A party outside the ledger that fixes a digest in time, such as a time-stamping authority or a public chain. The
 * {@link AnchorService} gives each witness a thread of its own, and one digest at a time.
 */
public interface Witness extends AutoCloseable {
    /** The most bytes that a witness keeps between two steps. */
    int MAX_STATE = 256 << 10;

    /** The form of its evidence, by which a verifier chooses its check, such as {@code rfc3161}; at most 64 bytes. */
    String kind();

    /** The operator's name for it, which stands on the ledger and in health: 1 to 64 of a-z, A-Z, 0-9, space, '.', '_' and '-'. */
    String name();

    /**
     * Takes the next step towards fixing a digest. May block, with a time limit of its own, and must end when its thread is
     * interrupted.
     *
     * <p>A crash can repeat any step with the same state. So what must not be forgotten once it is sent, such as a signed
     * transaction, is first returned as {@link Progress.Pending}, and sent in the next step.
     *
     * @param digest a SHA-256 hash; the same until it is {@link Progress.Fixed}
     * @param state that of the last {@link Progress.Pending}, which is on the disk by now; no bytes at first
     * @throws IOException when the witness is away; this and any unchecked exception count as {@link Progress.Failed}
     */
    Progress advance(Hash digest, Bytes state) throws IOException;

    /** Releases what the witness holds, after its last step. Idempotent. */
    @Override
    default void close() {}

    /** The result of a step. */
    sealed interface Progress {
        /**
         * More steps are needed.
         *
         * @param state for the next step, at most {@link #MAX_STATE} bytes
         * @param pause before it; zero for at once
         */
        record Pending(Bytes state, Duration pause) implements Progress {
            /** Checks the bounds. */
            public Pending {
                if (state.size() > MAX_STATE || pause.isNegative()) {
                    throw new IllegalArgumentException(
                            "a state has at most " + MAX_STATE + " bytes, and a pause is not negative");
                }
            }
        }

        /**
         * The digest is fixed for good, and the witness has checked the evidence as a verifier would.
         *
         * @param time at which the digest existed, by the evidence
         * @param expires when the first certificate ends on which the evidence rests; empty if it rests on none
         * @param evidence 1 to {@link Anchors#MAX_EVIDENCE} bytes
         */
        record Fixed(Instant time, Optional<Instant> expires, Bytes evidence) implements Progress {
            /** Checks the bounds. */
            public Fixed {
                Objects.requireNonNull(time, "time");
                Objects.requireNonNull(expires, "expires");
                if (evidence.size() < 1 || evidence.size() > Anchors.MAX_EVIDENCE) {
                    throw new IllegalArgumentException(
                            "evidence has 1 to " + Anchors.MAX_EVIDENCE + " bytes, not " + evidence.size());
                }
            }
        }

        /**
         * The witness has refused or lied. The step is repeated later, with the same state.
         *
         * @param reason for the operator, without secrets
         */
        record Failed(String reason) implements Progress {
            /** Rejects null. */
            public Failed {
                Objects.requireNonNull(reason, "reason");
            }
        }
    }
}
