package org.tallystick.signers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.Bytes;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * Prevents token lockout by never retrying a rejected version of the PIN file.
 *
 * <p>Rejections are recorded in a marker file, for other signers and for restarts. The marker contains only the PIN file's
 * modification times and nothing derived from the PIN, because a wrong PIN is often close to the correct one.
 *
 * <p>Consecutive rejections are also limited, because a service manager can rewrite the PIN file at each start, as systemd does
 * for credentials.
 */
final class PinGuard {
    private static final ThrottledLogger LOG = ThrottledLogger.of(PinGuard.class);
    private static final int NAME_DIGITS = 16;
    private static final int MAX_REJECTIONS = 2; // the strictest tokens lock on the third attempt

    private final Path pinFile;
    private final Path directory;
    private String rejectedVersion = ""; // in case the marker cannot be written

    PinGuard(Path pinFile, Path directory) {
        this.pinFile = pinFile;
        this.directory = directory;
    }

    /** Hands the PIN to a login, which throws {@link Cryptoki.Pkcs11Exception}. */
    void login(Cryptoki.Token token, Consumer<byte[]> login) {
        String version = version(); // read before the PIN, so a concurrent correction is not marked as rejected
        byte[] pin = SecretFile.firstLine(pinFile, Pkcs11Uri.PIN_SOURCE);
        Path marker = markerFor(token);
        List<String> rejections = read(marker);
        try {
            if (version.equals(rejectedVersion)
                    || rejections.contains(version)
                    || rejections.size() >= MAX_REJECTIONS) {
                throw rejected("the token has rejected the PIN", marker, rejections);
            } else if (token.isNearlyLocked()) {
                throw new DeviceException(
                        "one more wrong PIN locks the token, so none is tried; log in once with the vendor's tool");
            }
            login.accept(pin);
            if (!rejections.isEmpty()) {
                remove(marker);
            }
        } catch (Cryptoki.Pkcs11Exception fault) {
            if (!fault.isPinRejected()) {
                throw fault;
            }
            rejectedVersion = version;
            List<String> all =
                    Stream.concat(rejections.stream(), Stream.of(version)).toList();
            add(marker, version);
            throw rejected("the token has rejected the PIN (" + fault.getMessage() + ")", marker, all);
        } finally {
            Arrays.fill(pin, (byte) 0);
        }
    }

    private DeviceException rejected(String reason, Path marker, List<String> rejections) {
        String further = rejections.size() >= MAX_REJECTIONS ? " and " + marker + " is deleted" : "";
        return new DeviceException(reason + "; it is not tried again until " + pinFile + " is rewritten" + further);
    }

    private String version() {
        try {
            return Files.getLastModifiedTime(pinFile).toString();
        } catch (IOException e) {
            return "absent";
        }
    }

    private Path markerFor(Cryptoki.Token token) {
        String subject = token.attributes().get("serial") + " "
                + pinFile.toAbsolutePath().normalize();
        return directory.resolve(
                "rejected-pin-" + Sha256.hash(Bytes.utf8(subject)).toHex().substring(0, NAME_DIGITS));
    }

    private static List<String> read(Path marker) {
        try {
            return InputFiles.readText(marker, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static void remove(Path marker) {
        try {
            Files.deleteIfExists(marker);
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted, so its rejections still count", marker);
        }
    }

    private static void add(Path marker, String version) {
        try {
            AtomicFiles.appendLine(marker, version);
        } catch (IOException e) {
            LOG.warn("{} cannot be written, so the next start will try the rejected PIN again", marker);
        }
    }
}
