package org.tallystick.internal.node;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport;
import org.tallystick.crypto.Signer;
import org.tallystick.model.PublicKey;

/**
 * What keeps a node from running and may pass: its disk, its memory, or its voting key.
 *
 * @param key present if the trouble is that this key does not sign
 */
record Trouble(String message, Optional<PublicKey> key) {
    /** Begins with no signing domain of the ledger, so its signature authorises nothing. */
    private static final String TRIAL = "a trial of a voting key";

    Trouble(String message) {
        this(message, Optional.empty());
    }

    /**
     * Empty for a failure that does not pass. Memory is short for all threads while one query or call of a contract takes the
     * whole heap, and is free again when that has ended with its own error.
     */
    static Optional<Trouble> of(Failure failure) {
        if (failure instanceof Failure.StorageFailed storage) {
            return Optional.of(new Trouble(storage.message()));
        } else if (failure instanceof Failure.KeyFailed failed) {
            return Optional.of(new Trouble(failed.message(), Optional.of(failed.key())));
        } else if (failure instanceof Failure.Internal internal) {
            return Optional.of(new Trouble(internal.message())).filter(Trouble::isOfMemory);
        } else if (failure instanceof Failure.ContractError error) {
            return Optional.of(new Trouble(error.message())).filter(Trouble::isOfMemory);
        }
        return Optional.empty();
    }

    private boolean isOfMemory() {
        return message.contains(OutOfMemoryError.class.getName());
    }

    /** Tries the key that has failed, if one has; returns its present trouble, or nothing if it signs. May block. */
    Optional<Trouble> ofKeyNow(List<Signer> keys) {
        try {
            keys.stream()
                    .filter(signer -> key.equals(Optional.of(signer.publicKey())))
                    .forEach(signer -> signer.sign(TRIAL.getBytes(StandardCharsets.US_ASCII)));
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(new Trouble(Objects.toString(e.getMessage(), e.toString()), key));
        }
    }

    /** The report for the health. A node's failure is visible a moment before its trouble is noted, and then decides. */
    StallReport report(Optional<Failure> ofNode) {
        Trouble latest = ofNode.flatMap(Trouble::of)
                .filter(newer -> !newer.key.equals(key))
                .orElse(this);
        if (latest.key.isPresent()) {
            return new StallReport.KeyUnavailable(latest.message);
        }
        return latest.isOfMemory()
                ? new StallReport.OutOfMemory(latest.message)
                : new StallReport.StorageUnavailable(latest.message);
    }
}
