package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.stream.Collectors;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.care.VisitLog.Answer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Hash commitments for the care log. Each uses a random 32-byte salt, so hours and numbers cannot be brute-forced. The web UI
 * computes the ones that users sign in {@code care/hashes.js}.
 */
public final class CareHashes {
    /** The expiry of every consent. It is on-chain, so a value relative to the signing date would reveal that date. */
    public static final Instant CONSENT_END = Instant.parse("2200-01-01T00:00:00Z");

    /** The first digits of every {@link #contest} notice, by which the parties find them among the reminders. */
    static final String CONTEST_PREFIX = Bytes.utf8("contest:").toHex();

    private static final int NUMBER_DIGITS = 15;

    private CareHashes() {}

    /** Commits to the lines the mother answered herself. The secret is never shared with the insurer. */
    static Hash visits(Hash secret, VisitLog log) {
        return of(log.lines().stream()
                .filter(line -> line.answer() == Answer.ACCEPTED || line.answer() == Answer.REJECTED)
                .map(line -> "\n" + line.id().toHex() + " " + line.start().toEpochMilli() + " " + line.quarters() + " "
                        + line.answer())
                .collect(Collectors.joining("", "care visits " + secret.toHex(), "")));
    }

    /** Derives a consent number from the log, so consents needed on the ledger never collide. */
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

    /** Returns the on-chain notice that a mother has contested a phone of a case. */
    static Hash contest(Hash salt, Hash careCase) {
        String digits =
                of("care contest " + salt.toHex() + " " + careCase.toHex()).toHex();
        return Hash.fromHex(CONTEST_PREFIX + digits.substring(CONTEST_PREFIX.length()));
    }

    /** Returns the hash of a letter's address, which the insurer compares with the policy. It is never on-chain. */
    static Hash address(Hash salt, String addressKey) {
        return of("care address " + salt.toHex() + " " + addressKey);
    }

    static Hash of(String text) {
        return Sha256.hash(Bytes.utf8(text));
    }
}
