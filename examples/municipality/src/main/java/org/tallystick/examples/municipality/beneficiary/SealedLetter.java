package org.tallystick.examples.municipality.beneficiary;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Encrypts a letter's code under a phone's recovery code, as {@code holder/sealed-letter.js} does. The town never has either code.
 * A recovery code serves one letter, so its hash can be a one-time pad. A tag follows the encrypted code: without it the town could
 * change a seal, and learn the code from which changes the phone accepts.
 */
public final class SealedLetter {
    private static final int CODE_BYTES = 20;
    private static final int TAG_BYTES = 16;

    /** The size of a seal. */
    static final int BYTES = CODE_BYTES + TAG_BYTES;

    private SealedLetter() {}

    /** What the town keeps for the phone. */
    public static Bytes seal(PrintedCode letter, PrintedCode recoveryCode) {
        return withTag(padded(Bytes.utf8(letter.text()), recoveryCode), recoveryCode);
    }

    /** Empty if it was sealed under another code, or has been changed. */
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
