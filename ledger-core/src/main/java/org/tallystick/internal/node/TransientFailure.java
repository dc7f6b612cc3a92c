package org.tallystick.internal.node;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.api.Health.Finding;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.PublicKey;

/**
 * A transient failure of a node's disk, memory or voting key.
 *
 * @param key the voting key, if it fails to sign
 */
record TransientFailure(String message, Optional<PublicKey> key) {
    /** Starts with none of the ledger's signing domains, so its signature authorises nothing. */
    private static final String PROBE_MESSAGE = "a trial of a voting key";

    TransientFailure(String message) {
        this(message, Optional.empty());
    }

    /**
     * Returns empty for a permanent failure. Running out of memory is transient: whatever has filled the heap may release it.
     */
    static Optional<TransientFailure> of(Finding failure) {
        Optional<TransientFailure> any = failure.detail(Findings.ERROR)
                .map(error -> new TransientFailure(error, failure.detail("key").map(PublicKey::parse)));
        return switch (failure.cause()) {
            case DISK_FULL, KEY_UNAVAILABLE, OUT_OF_MEMORY -> any;
            case INTERNAL_ERROR, CONTRACT_ERROR -> any.filter(TransientFailure::isOutOfMemory);
            default -> Optional.empty();
        };
    }

    private boolean isOutOfMemory() {
        return message.contains(OutOfMemoryError.class.getName());
    }

    /** Probes the failed key, if any. Returns its current failure, or empty if it signs. May block. */
    Optional<TransientFailure> probeKey(List<Signer> keys) {
        try {
            keys.stream()
                    .filter(signer -> key.equals(Optional.of(signer.publicKey())))
                    .forEach(signer -> signer.sign(PROBE_MESSAGE.getBytes(StandardCharsets.US_ASCII)));
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(new TransientFailure(Objects.toString(e.getMessage(), e.toString()), key));
        }
    }

    /**
     * Returns the finding.
     *
     * @param unrecorded a later failure, which takes precedence; a node shows its failure slightly before its listeners get it
     */
    Finding report(Optional<Finding> unrecorded) {
        TransientFailure latest = unrecorded.flatMap(TransientFailure::of).orElse(this);
        if (latest.key.isPresent()) {
            return Findings.keyUnavailable(latest.key.get(), latest.message);
        }
        return latest.isOutOfMemory() ? Findings.outOfMemory(latest.message) : Findings.diskFull(latest.message);
    }
}
