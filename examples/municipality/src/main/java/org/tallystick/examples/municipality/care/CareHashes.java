package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.stream.Collectors;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.care.VisitLog.Answer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The commitments of the care log. Each has a random salt of 32 bytes, so trying hours or numbers finds nothing. The pages compute
 * those that a person signs in {@code care/hashes.js}.
 */
public final class CareHashes {
    /** The expiry of every consent. It is on-chain, so a value relative to the signing date would reveal that date. */
    public static final Instant CONSENT_END = Instant.parse("2200-01-01T00:00:00Z");

    private static final int NUMBER_DIGITS = 15;

    private CareHashes() {}

    /** The lines that the mother has answered herself. The insurer never gets the secret. */
    static Hash visits(Hash secret, VisitLog log) {
        return of(log.lines().stream()
                .filter(line -> line.answer() == Answer.ACCEPTED || line.answer() == Answer.REJECTED)
                .map(line -> "\n" + line.id().toHex() + " " + line.start().toEpochMilli() + " " + line.quarters() + " "
                        + line.answer())
                .collect(Collectors.joining("", "care visits " + secret.toHex(), "")));
    }

    /** The number of a consent. It follows from the log, so no two consents that the ledger needs can have the same. */
    public static long numberOf(Hash log) {
        return Long.parseLong(log.toHex().substring(0, NUMBER_DIGITS), 16);
    }

    /** Returns the commitment that a midwife signs for extra hours. */
    public static Hash word(Hash salt, Hash careCase, int quarters) {
        return of("care word " + salt.toHex() + " " + careCase.toHex() + " " + quarters);
    }

    /** Returns the on-chain commitment to a reminder. */
    static Hash notice(Hash salt, Hash careCase, int quarters) {
        return of("care notice " + salt.toHex() + " " + careCase.toHex() + " " + quarters);
    }

    static Hash of(String text) {
        return Sha256.hash(Bytes.utf8(text));
    }
}
