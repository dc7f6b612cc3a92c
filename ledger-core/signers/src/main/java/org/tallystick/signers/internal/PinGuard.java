package org.tallystick.signers.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.signers.DeviceException;

/**
 * Gives a token each version of a PIN's file until it has rejected it once, since a few wrong PINs lock a token.
 *
 * <p>A rejection is noted in a file, for other signers and for the process that a service manager starts next. The note has the
 * time at which the PIN's file was written, and nothing of the PIN: a wrong one is often nearly the right one.
 */
final class PinGuard {
    private static final Logger LOG = LoggerFactory.getLogger(PinGuard.class);
    private static final int NAME_DIGITS = 16;

    private final Path pinFile;
    private final Path directory;
    private String rejectedVersion = ""; // in case the note cannot be written

    PinGuard(Path pinFile, Path directory) {
        this.pinFile = pinFile;
        this.directory = directory;
    }

    /** Hands the PIN to a login, which throws {@link Cryptoki.Fault}. */
    void login(Cryptoki.Token token, Consumer<byte[]> login) {
        String version = version(); // before the PIN, so that a correction in between is not taken for rejected
        byte[] pin = SecretFile.firstLine(pinFile, Pkcs11Uri.PIN_SOURCE);
        Path note = noteFor(token);
        try {
            if (version.equals(rejectedVersion) || version.equals(read(note))) {
                throw rejected("the token has rejected the PIN");
            } else if (token.isNearlyLocked()) {
                throw new DeviceException(
                        "one more wrong PIN locks the token, so none is tried; log in once with the vendor's tool");
            }
            login.accept(pin);
        } catch (Cryptoki.Fault fault) {
            if (!fault.isAboutPin()) {
                throw fault;
            }
            rejectedVersion = version;
            write(note, version);
            throw rejected("the token has rejected the PIN (" + fault.getMessage() + ")");
        } finally {
            Arrays.fill(pin, (byte) 0);
        }
    }

    private DeviceException rejected(String reason) {
        return new DeviceException(reason + "; it is not tried again until " + pinFile + " is written anew");
    }

    private String version() {
        try {
            return Files.getLastModifiedTime(pinFile).toString();
        } catch (IOException e) {
            return "absent";
        }
    }

    private Path noteFor(Cryptoki.Token token) {
        String subject = token.attributes().get("serial") + " "
                + pinFile.toAbsolutePath().normalize();
        return directory.resolve(
                "rejected-pin-" + Sha256.hash(Bytes.utf8(subject)).toHex().substring(0, NAME_DIGITS));
    }

    private static String read(Path note) {
        try {
            return Files.readString(note);
        } catch (IOException e) {
            return "";
        }
    }

    private static void write(Path note, String version) {
        try {
            Files.writeString(note, version);
        } catch (IOException e) {
            LOG.warn("{} cannot be written, so the next start will try the rejected PIN again", note);
        }
    }
}
