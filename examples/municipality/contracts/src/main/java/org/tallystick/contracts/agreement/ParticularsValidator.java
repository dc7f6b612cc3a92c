package org.tallystick.contracts.agreement;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Reason;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.WrongAddress;
import org.tallystick.contracts.agreement.TermsRecords.WrongIban;
import org.tallystick.contracts.agreement.TermsRecords.WrongKvk;
import org.tallystick.contracts.agreement.TermsRecords.WrongOin;
import org.tallystick.contracts.agreement.TermsRecords.WrongVatNumber;
import org.tallystick.model.Bytes;

/** Validates a party's name and company details. Details that pass yield a valid invoice. */
final class ParticularsValidator {
    private static final int MAX_HOST_BYTES = 64;
    private static final int MAX_SUPPLIER_DIGITS = 19;
    private static final int OIN_DIGITS = 20;
    private static final int KVK_DIGITS = 8;

    /** The SEPA countries, each with the length of its IBAN. */
    private static final String IBAN_LENGTHS = " AD24 AL28 AT20 BE16 BG22 CH21 CY28 CZ24 DE22 DK18 EE20 ES24 FI18 FR27"
            + " GB22 GI23 GR27 HR21 HU28 IE22 IS26 IT27 LI21 LT20 LU20 LV21 MC27 MD24 ME22 MK19 MT31 NL18 NO15 PL28"
            + " PT25 RO24 RS22 SE24 SI19 SK24 SM27 VA22 ";

    private ParticularsValidator() {}

    /** Throws {@link IllegalArgumentException} for an invalid party name. */
    static void requireParty(String name) {
        int slash = name.indexOf('/');
        String host = slash < 0 ? name : name.substring(0, slash);
        String number = slash < 0 ? "0" : name.substring(slash + 1);
        boolean isHost = isReadable(host) && Bytes.utf8(host).size() <= MAX_HOST_BYTES;
        if (!isHost || !isDigits(number) || number.length() > MAX_SUPPLIER_DIGITS) {
            throw new IllegalArgumentException("a party is a member's name, which '/' and a number may follow");
        }
    }

    static Optional<Reason> validate(Particulars particulars) {
        String number = particulars.number();
        List<String> words =
                List.of(particulars.name(), particulars.street(), particulars.postcode(), particulars.city());
        if (!words.stream().allMatch(ParticularsValidator::isReadable)) {
            return Optional.of(new WrongAddress());
        } else if (particulars.kind() == NumberKind.OIN && !(number.length() == OIN_DIGITS && isDigits(number))) {
            return Optional.of(new WrongOin());
        } else if (particulars.kind() == NumberKind.KVK && !(number.length() == KVK_DIGITS && isDigits(number))) {
            return Optional.of(new WrongKvk());
        } else if (!particulars.vatNumber().isEmpty() && !isVatNumber(particulars.vatNumber())) {
            return Optional.of(new WrongVatNumber());
        }
        return isIban(particulars.iban()) ? Optional.empty() : Optional.of(new WrongIban());
    }

    /** Whether a text is non-blank, and has no characters that are illegal in XML, invisible, or bidirectional controls. */
    private static boolean isReadable(String text) {
        boolean showsSomething = false;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (isHidden(character)) {
                return false;
            }
            showsSomething |= !isSpace(character);
        }
        return showsSomething;
    }

    private static boolean isHidden(char character) {
        boolean isControl = character < 0x20 || (character >= 0x7f && character <= 0x9f);
        boolean isFormat = (character >= 0x200b && character <= 0x200f)
                || (character >= 0x2028 && character <= 0x202e)
                || (character >= 0x2060 && character <= 0x206f);
        return isControl || isFormat || character == 0xfeff || character >= 0xfffe;
    }

    private static boolean isSpace(char character) {
        boolean isTypographic = (character >= 0x2000 && character <= 0x200a) || character == 0x202f;
        boolean isRare = character == 0x1680 || character == 0x205f || character == 0x3000;
        return character == ' ' || character == 0xa0 || isTypographic || isRare;
    }

    private static boolean isVatNumber(String text) {
        return text.length() == 14
                && text.startsWith("NL")
                && isDigits(text.substring(2, 11))
                && text.charAt(11) == 'B'
                && isDigits(text.substring(12));
    }

    /** ISO 13616: with the first four characters moved to the end and letters as 10 to 35, the number is 1 modulo 97. */
    private static boolean isIban(String text) {
        if (text.length() < 4 || !IBAN_LENGTHS.contains(" " + text.substring(0, 2) + text.length() + " ")) {
            return false;
        }
        String moved = text.substring(4) + text.substring(0, 4);
        int remainder = 0;
        for (int i = 0; i < moved.length(); i++) {
            char character = moved.charAt(i);
            if (isDigit(character)) {
                remainder = (remainder * 10 + character - '0') % 97;
            } else if (character >= 'A' && character <= 'Z') {
                remainder = (remainder * 100 + character - 'A' + 10) % 97;
            } else {
                return false;
            }
        }
        return remainder == 1 && isDigits(text.substring(2, 4));
    }

    private static boolean isDigits(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isDigit(text.charAt(i))) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
