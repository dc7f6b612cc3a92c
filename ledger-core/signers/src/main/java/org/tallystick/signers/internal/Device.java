package org.tallystick.signers.internal;

import java.time.Duration;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/**
 * The protocol of one key in a device. All methods but {@link #name()} are called on one thread, may block, and throw {@link
 * org.tallystick.signers.DeviceException}. Nothing that they return is trusted.
 */
public interface Device {
    /** The maximum interval between calls of {@link #keepAlive()}. */
    Duration CHECK_INTERVAL = Duration.ofSeconds(30);

    /** The key and its place for messages, such as "the key validator in Vault at …". */
    String name();

    /** Discards any previous connection, reconnects, and returns the device's public key. */
    PublicKey connect();

    /** Signs a whole message with pure Ed25519. */
    Bytes sign(byte[] message);

    /** Checks that the key is there and extends what would expire; returns the time until the next call. */
    Duration keepAlive();

    /** Releases everything; never throws. */
    void close();
}
