package org.tallystick.attachments.internal;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Hash;

/**
 * The encrypted file of one attachment. Its name encodes all metadata, so startup does not read the files.
 *
 * @param commitment the attachment
 * @param slot of its key in the {@link KeyRing}
 * @param validUntil that of its deposit, in Unix milliseconds
 * @param keyMark tells its key from a later one in the same slot
 * @param payer the {@linkplain VolumeQuotas#tagOf tag} of an organisation
 * @param size of the encrypted bytes
 */
record SealedFile(Hash commitment, int slot, long validUntil, String keyMark, String payer, long size) {

    static final String PREFIX = "data-";

    /** The size of a full chunk in a file. */
    static final int SEALED_CHUNK = Chunk.SIZE + AesGcm.OVERHEAD;

    private static final int KEY_MARK_DIGITS = 16;

    /** Caps a timestamp supplied by another node so that it fits the digits available in a file name. */
    private static final long MAX_MILLIS = 1L << 50;

    private static final Pattern NAME = Pattern.compile(PREFIX
            + "(?<commitment>[0-9a-f]{64})-(?<slot>[0-9]{1,7})-(?<validUntil>[0-9]{1,18})"
            + "-(?<keyMark>[0-9a-f]{16})-(?<payer>[0-9a-f]{16})");

    /** Parses a file name; empty if it is not an attachment file name. */
    static Optional<SealedFile> named(String name, long size) {
        Matcher fields = NAME.matcher(name);
        if (!fields.matches()) {
            return Optional.empty();
        }
        return Optional.of(new SealedFile(
                Hash.fromHex(fields.group("commitment")),
                Integer.parseInt(fields.group("slot")),
                Long.parseLong(fields.group("validUntil")),
                fields.group("keyMark"),
                fields.group("payer"),
                size));
    }

    /** Returns the attachments in a store's listing of names and sizes. */
    static Set<Hash> commitmentsIn(Map<String, Long> listing) {
        return listing.entrySet().stream()
                .flatMap(file -> named(file.getKey(), file.getValue()).stream())
                .map(SealedFile::commitment)
                .collect(Collectors.toSet());
    }

    static String markOf(byte[] key) {
        return Sha256.hash(key).toHex().substring(0, KEY_MARK_DIGITS);
    }

    static long millisOf(Instant validUntil) {
        return Math.max(0, Math.min(validUntil.toEpochMilli(), MAX_MILLIS));
    }

    String name() {
        return PREFIX + commitment + "-" + slot + "-" + validUntil + "-" + keyMark + "-" + payer;
    }

    int chunks() {
        return (int) ((size + SEALED_CHUNK - 1) / SEALED_CHUNK);
    }

    int plainSize() {
        return (int) size - chunks() * AesGcm.OVERHEAD;
    }

    /** Returns the bytes charged to the payer's quota. */
    long chargedBytes() {
        return VolumeQuotas.BLOCK + size;
    }
}
