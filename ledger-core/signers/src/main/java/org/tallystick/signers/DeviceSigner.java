package org.tallystick.signers;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.signers.internal.Device;
import org.tallystick.signers.internal.DeviceWorker;
import org.tallystick.signers.internal.Pkcs11Device;
import org.tallystick.signers.internal.Pkcs11Uri;
import org.tallystick.signers.internal.VaultAddress;
import org.tallystick.signers.internal.VaultDevice;

/**
 * An Ed25519 key that stays in a PKCS #11 device or in Vault's transit engine. Safe for use by several threads.
 *
 * <p>An address names the key, and the file with the PIN or the token:
 *
 * <pre>{@code
 * pkcs11:token=ledger;object=validator?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=file:pin
 * vault:https://vault.example:8200/transit/keys/validator?version=1&token-file=vault.token
 * }</pre>
 *
 * <p>The signer has one thread, which talks to the device and checks it twice a minute. Each signature is verified before it is
 * returned. While the device is away {@link #sign} throws at once, and the signer connects again by itself.
 */
public final class DeviceSigner implements Signer, AutoCloseable {
    /** How long a caller waits for a signature, unless {@link #open(String, Path, Duration)} says otherwise. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z][A-Za-z0-9]+:.*", Pattern.DOTALL);

    private final DeviceWorker worker;

    private DeviceSigner(DeviceWorker worker) {
        this.worker = worker;
    }

    /** Whether a text begins with a scheme, and so is meant as an address and not as the name of a file. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** As {@link #open(String, Path, Duration)} with {@link #DEFAULT_TIMEOUT}. */
    public static DeviceSigner open(String address, Path directory) {
        return open(address, directory, DEFAULT_TIMEOUT);
    }

    /**
     * Connects to a key that exists, and tries it. Blocks for at most five times the timeout.
     *
     * @param directory where relative file names in the address start. A rejected PIN is noted there, so that no later process
     *     tries it again.
     * @param timeout the longest wait for one signature, from 1 ms to a minute
     * @throws IllegalArgumentException for a wrong address; the message does not repeat it
     * @throws DeviceException if the key cannot be used now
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

    /** The key that the device had when it was opened. Never blocks, and never changes. */
    @Override
    public PublicKey publicKey() {
        return worker.publicKey();
    }

    /**
     * Has the device sign; blocks for at most the timeout.
     *
     * @throws DeviceException if the device is away, slow or wrong, or this signer is closed. The call may be repeated.
     */
    @Override
    public Bytes sign(byte[] message) {
        return worker.sign(message.clone());
    }

    /** Why the key cannot sign now, for operators; empty while it can. Never blocks. */
    public Optional<String> problem() {
        return worker.problem();
    }

    /** Ends the session and the thread. Waits at most twice the timeout for a device that hangs. Idempotent. */
    @Override
    public void close() {
        worker.close();
    }

    /** Names the key and its device, and no secret. */
    @Override
    public String toString() {
        return worker.toString();
    }
}
