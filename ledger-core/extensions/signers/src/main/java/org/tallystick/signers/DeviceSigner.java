package org.tallystick.signers;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/**
 * Ed25519 signer backed by a PKCS #11 hardware security module (HSM) or Vault's transit engine. Thread-safe.
 *
 * <p>An address names the key, and the file with the PIN or the token:
 *
 * <pre>{@code
 * pkcs11:token=ledger;object=validator?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=file:pin
 * vault:https://vault.example:8200/transit/keys/validator?version=1&token-file=vault.token
 * }</pre>
 *
 * <p>The signer has one thread, which talks to the device and checks it twice a minute. Each signature is verified before it is
 * returned. While the device is unavailable, {@link #sign} fails fast and the signer reconnects automatically.
 */
public final class DeviceSigner implements Signer, AutoCloseable {
    /** The signing timeout, unless overridden with {@link #open(String, Path, Duration)}. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z][A-Za-z0-9]+:.*", Pattern.DOTALL);

    private final DeviceWorker worker;

    private DeviceSigner(DeviceWorker worker) {
        this.worker = worker;
    }

    /** Returns whether the text starts with a scheme, and is therefore a key URI rather than a file name. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Calls {@link #open(String, Path, Duration)} with {@link #DEFAULT_TIMEOUT}. */
    public static DeviceSigner open(String address, Path directory) {
        return open(address, directory, DEFAULT_TIMEOUT);
    }

    /**
     * Connects to an existing key and runs a self-test. Blocks for at most five times the timeout.
     *
     * @param directory the base for relative paths in the URI. A rejected PIN is recorded there, so that no later process
     *     retries it
     * @param timeout the timeout per signature, from 1 ms to one minute
     * @throws IllegalArgumentException for an invalid URI; the message does not include it
     * @throws DeviceException if the key is currently unusable
     */
    public static DeviceSigner open(String address, Path directory, Duration timeout) {
        if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofMinutes(1)) > 0) {
            throw new IllegalArgumentException("the timeout of a device is from 1 ms to a minute, not " + timeout);
        }
        return new DeviceSigner(DeviceWorker.start(deviceAt(address, directory, timeout), timeout));
    }

    private static Device deviceAt(String address, Path directory, Duration timeout) {
        if (address.startsWith(Pkcs11Uri.SCHEME)) {
            return new Pkcs11Device(Pkcs11Uri.parse(address, directory), directory);
        } else if (address.startsWith(VaultAddress.SCHEME)) {
            return new VaultDevice(VaultAddress.parse(address, directory), timeout);
        }
        throw new IllegalArgumentException("the address of a key begins with pkcs11: or vault:");
    }

    /** Returns the public key read when the device was opened. Never blocks, and the key never changes. */
    @Override
    public PublicKey publicKey() {
        return worker.publicKey();
    }

    /**
     * Signs on the device, blocking for at most the timeout.
     *
     * @throws DeviceException if the device is unavailable, slow or faulty, or this signer is closed. The call can be retried.
     */
    @Override
    public Bytes sign(byte[] message) {
        return worker.sign(message.clone());
    }

    /** Returns an operator-facing reason why signing is unavailable, or empty if it is available. Never blocks. */
    public Optional<String> problem() {
        return worker.problem();
    }

    /**
     * Returns why signing will become unavailable, with the remedy: a Vault token ends within seven days, or cannot be renewed.
     * Empty while there is a {@link #problem()}. Never blocks.
     */
    public Optional<String> warning() {
        return worker.warning();
    }

    /** Closes the session and stops the thread. Waits at most twice the timeout for a hung device. Idempotent. */
    @Override
    public void close() {
        worker.close();
    }

    /** Describes the key and its device without revealing secrets. */
    @Override
    public String toString() {
        return worker.toString();
    }
}
