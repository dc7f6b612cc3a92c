package org.tallystick.examples.municipality.beneficiary;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Encrypts a letter's code with a phone's recovery code, matching {@code holder/sealed-letter.js}. The town never sees either
 * code. Each recovery code is used for a single letter, so its hash can act as a one-time pad. An authentication tag follows
 * the ciphertext; without it, the town could tamper with the ciphertext and recover the code by observing which changes the
 * phone accepts.
 */
public final class SealedLetter {
    private static final int CODE_BYTES = 20;
    private static final int TAG_BYTES = 16;

    /** The size of a sealed letter in bytes. */
    static final int BYTES = CODE_BYTES + TAG_BYTES;

    private SealedLetter() {}

    /** Returns the sealed code that the town stores for the phone. */
    public static Bytes seal(PrintedCode letter, PrintedCode recoveryCode) {
        return withTag(padded(Bytes.utf8(letter.text()), recoveryCode), recoveryCode);
    }

    /** Returns empty if the data was sealed with a different code or has been tampered with. */
    public static Optional<PrintedCode> open(Bytes sealed, PrintedCode recoveryCode) {
        Bytes encrypted = sealed.view(0, Math.min(CODE_BYTES, sealed.size()));
        if (!sealed.equals(withTag(encrypted, recoveryCode))) {
            return Optional.empty();
        }
        return PrintedCode.parse(new String(padded(encrypted, recoveryCode).toArray(), StandardCharsets.US_ASCII));
    }

    private static Bytes withTag(Bytes encrypted, PrintedCode recoveryCode) {
        Hash tag = Sha256.hash(Bytes.utf8("tag of a letter " + recoveryCode.text() + " " + encrypted.toHex()));
        return Bytes.fromHex(encrypted.toHex() + tag.toHex().substring(0, 2 * TAG_BYTES));
    }

    private static Bytes padded(Bytes text, PrintedCode recoveryCode) {
        byte[] pad =
                Sha256.hash(Bytes.utf8("sealed letter " + recoveryCode.text())).toArray();
        byte[] result = text.toArray();
        for (int i = 0; i < result.length; i++) {
            result[i] ^= pad[i];
        }
        return Bytes.wrap(result);
    }
}
