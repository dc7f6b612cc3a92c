package org.tallystick.examples.municipality.holder;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * Encrypts a letter's code under a phone's recovery code, as {@code holder/sealed-letter.js} does. The town never has either code.
 * A recovery code serves one letter, so its hash can be a one-time pad.
 */
public final class SealedLetter {
    private SealedLetter() {}

    /** What the town keeps for the phone. */
    public static Bytes seal(PrintedCode letter, PrintedCode recoveryCode) {
        return padded(Bytes.utf8(letter.text()), recoveryCode);
    }

    /** Empty if it was sealed under another code. */
    public static Optional<PrintedCode> open(Bytes sealed, PrintedCode recoveryCode) {
        return PrintedCode.parse(new String(padded(sealed, recoveryCode).toArray(), StandardCharsets.US_ASCII));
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
