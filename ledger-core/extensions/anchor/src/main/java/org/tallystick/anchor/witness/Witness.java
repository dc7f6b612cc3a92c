package org.tallystick.anchor.witness;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * An external anchoring service that time-stamps digests, such as a time-stamp authority or a public blockchain. The
 * {@link org.tallystick.anchor.service.AnchorService} calls each witness on a dedicated thread, with one digest at a time.
 */
public interface Witness extends AutoCloseable {
    /** The maximum size of a witness's state between steps, in bytes. */
    int MAX_STATE = 256 << 10;

    /** Returns the evidence format, such as {@code rfc3161}, which selects the verification method; at most 64 bytes. */
    String kind();

    /**
     * Returns the operator's name for it, shown on the ledger and in health reports: 1 to 64 of a-z, A-Z, 0-9, space, '.', '_'
     * and '-'.
     */
    String name();

    /**
     * Performs the next step of time-stamping a digest. May block, subject to its own timeout, and must respond to
     * interruption.
     *
     * <p>After a crash, any step can be repeated with the same state. Data that must be durable before it is sent, such as a
     * signed transaction, is therefore first returned as {@link Progress.Pending}, and sent in the next step.
     *
     * @param digest a SHA-256 hash; unchanged until the result is {@link Progress.Stamped}
     * @param state the persisted state of the last {@link Progress.Pending}; initially empty
     * @throws IOException if the witness is unreachable; this and any unchecked exception count as {@link Progress.Failed}
     */
    @Experimental
    Progress advance(Hash digest, Bytes state) throws IOException;

    /** Releases the witness's resources after its last step. Idempotent. */
    @Override
    default void close() {}

    /** The result of a step. */
    @Experimental
    sealed interface Progress {
        /**
         * More steps are needed.
         *
         * @param state for the next step, at most {@link #MAX_STATE} bytes
         * @param pause the delay before the next step; may be zero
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
         * The time stamp is final, and the witness has verified the evidence as a verifier would.
         *
         * @param time when the digest existed, according to the evidence
         * @param expires the earliest expiry of a certificate that the evidence depends on; empty if there is none
         * @param evidence 1 to {@link Anchors#MAX_EVIDENCE} bytes
         */
        record Stamped(Instant time, Optional<Instant> expires, Bytes evidence) implements Progress {
            /** Checks the bounds. */
            public Stamped {
                Objects.requireNonNull(time, "time");
                Objects.requireNonNull(expires, "expires");
                if (evidence.size() < 1 || evidence.size() > Anchors.MAX_EVIDENCE) {
                    throw new IllegalArgumentException(
                            "evidence has 1 to " + Anchors.MAX_EVIDENCE + " bytes, not " + evidence.size());
                }
            }
        }

        /**
         * The witness rejected the request or returned an invalid response. The step is retried later with the same state.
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
