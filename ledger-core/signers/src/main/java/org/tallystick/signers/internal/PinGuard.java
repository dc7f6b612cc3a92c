package org.tallystick.signers.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.files.DurableFile;
import org.tallystick.model.Bytes;
import org.tallystick.signers.DeviceException;

/**
 * Gives a token each version of a PIN's file until it has rejected it once, since a few wrong PINs lock a token.
 *
 * <p>A rejection is noted in a file, for other signers and for the process that a service manager starts next. The note has the
 * times at which the PIN's file was written, and nothing of the PIN: a wrong one is often nearly the right one.
 *
 * <p>A service manager can write that file at each start, as systemd does for a credential. So the rejections in a row are bounded too.
 */
final class PinGuard {
    private static final Logger LOG = LoggerFactory.getLogger(PinGuard.class);
    private static final int NAME_DIGITS = 16;
    private static final int MAX_REJECTIONS = 2; // the strictest tokens lock at the third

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
        List<String> noted = read(note);
        try {
            if (version.equals(rejectedVersion) || noted.contains(version) || noted.size() >= MAX_REJECTIONS) {
                throw rejected("the token has rejected the PIN", note, noted);
            } else if (token.isNearlyLocked()) {
                throw new DeviceException(
                        "one more wrong PIN locks the token, so none is tried; log in once with the vendor's tool");
            }
            login.accept(pin);
            if (!noted.isEmpty()) {
                remove(note);
            }
        } catch (Cryptoki.Fault fault) {
            if (!fault.isAboutPin()) {
                throw fault;
            }
            rejectedVersion = version;
            List<String> all = Stream.concat(noted.stream(), Stream.of(version)).toList();
            add(note, version);
            throw rejected("the token has rejected the PIN (" + fault.getMessage() + ")", note, all);
        } finally {
            Arrays.fill(pin, (byte) 0);
        }
    }

    private DeviceException rejected(String reason, Path note, List<String> noted) {
        String further = noted.size() >= MAX_REJECTIONS ? " and " + note + " is deleted" : "";
        return new DeviceException(reason + "; it is not tried again until " + pinFile + " is rewritten" + further);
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

    private static List<String> read(Path note) {
        try {
            return Files.readAllLines(note);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static void remove(Path note) {
        try {
            Files.deleteIfExists(note);
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted, so its rejections still count", note);
        }
    }

    private static void add(Path note, String version) {
        try {
            DurableFile.appendLine(note, version);
        } catch (IOException e) {
            LOG.warn("{} cannot be written, so the next start will try the rejected PIN again", note);
        }
    }
}
