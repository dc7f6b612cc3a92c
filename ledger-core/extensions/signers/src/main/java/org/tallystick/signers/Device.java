package org.tallystick.signers;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/**
 * The driver for one key in an HSM or Vault. All methods except {@link #name()} and {@link #warning()} are called on a single thread, may block, and
 * throw {@link org.tallystick.signers.DeviceException} on failure. Their results are untrusted.
 */
interface Device {
    /** The maximum interval between calls of {@link #keepAlive()}. */
    Duration CHECK_INTERVAL = Duration.ofSeconds(30);

    /** Describes the key and its location for messages, such as "the key validator in Vault at …". */
    String name();

    /** Discards any previous connection, reconnects, and returns the device's public key. */
    PublicKey connect();

    /** Signs a whole message with pure Ed25519. */
    Bytes sign(byte[] message);

    /** Checks that the key exists and renews anything that would expire; returns the delay until the next call. */
    Duration keepAlive();

    /** Returns why the key will stop signing, with the remedy, as of the last {@link #keepAlive()}. Never blocks. */
    default Optional<String> warning() {
        return Optional.empty();
    }

    /** Releases all resources; never throws. */
    void close();
}
