package org.tallystick.certificates.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.certificates.contract.CertificateRecords.Age;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.Flaw;
import org.tallystick.certificates.contract.CertificateRecords.Flawed;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;

/** Validates that a definition, or a key's terms, can be used in both certificate formats. */
final class CertificateTermsValidator {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz";
    private static final String DIGITS = "0123456789";
    private static final String IN_ADDRESS = LETTERS + DIGITS + "ABCDEFGHIJKLMNOPQRSTUVWXYZ-._:/";

    /** Reserved JWT and SD-JWT VC claims, which fields must not override. */
    private static final List<String> RESERVED =
            List.of("iss", "sub", "aud", "exp", "nbf", "iat", "jti", "cnf", "vct", "status");

    private static final int MAX_YEARS = 150;
    private static final int MAX_DAYS = 36_600;
    private static final int POINT_BYTES = 33;
    private static final long END_OF_9999 = 253_402_300_799L;

    private CertificateTermsValidator() {}

    static void check(Definition definition) throws ContractRevert {
        require(!definition.issuer().isEmpty(), Flaw.ISSUER);
        require(isName(definition.name()), Flaw.NAME);
        require(isReadable(definition.issuerName()) && isReadable(definition.title()), Flaw.WORDING);
        Duration longest = definition.longest();
        require(
                longest.compareTo(Duration.ofMinutes(1)) >= 0 && longest.compareTo(Duration.ofDays(MAX_DAYS)) <= 0,
                Flaw.VALIDITY);
        require(definition.fields().size() >= 2, Flaw.FIELDS);
        List<String> taken = new ArrayList<>(RESERVED);
        for (Field field : definition.fields()) {
            require(isName(field.name()) && !taken.contains(field.name()), Flaw.NAME);
            taken.add(field.name());
            require(isReadable(field.label()), Flaw.WORDING);
            require(field.age().isEmpty() || isDerivedField(field, definition.fields()), Flaw.AGE);
        }
    }

    static void check(KeyTerms terms, Instant now) throws ContractRevert {
        require(!terms.issuer().isEmpty(), Flaw.ISSUER);
        Bytes key = terms.publicKey();
        require(key.size() == POINT_BYTES && (key.get(0) == 2 || key.get(0) == 3), Flaw.PUBLIC_KEY);
        require(terms.from().getEpochSecond() >= 0 && terms.from().isBefore(terms.until()), Flaw.TIMES);
        require(now.isBefore(terms.until()) && terms.until().isBefore(terms.expires()), Flaw.TIMES);
        require(terms.expires().getEpochSecond() <= END_OF_9999, Flaw.TIMES);
        require(isAddress(terms.address()), Flaw.ADDRESS);
    }

    private static boolean isDerivedField(Field answer, List<Field> fields) {
        Age age = answer.age().orElseThrow();
        boolean hasDate = false;
        for (Field field : fields) {
            hasDate |= field.name().equals(age.field()) && field.type() == ValueType.DATE;
        }
        boolean hasYears = age.years() >= 1 && age.years() <= MAX_YEARS;
        return hasDate && hasYears && answer.type() == ValueType.YES_NO && !answer.identifies();
    }

    private static boolean isName(String name) {
        return !name.isEmpty() && LETTERS.indexOf(name.charAt(0)) >= 0 && consistsOf(name, LETTERS + DIGITS + "_");
    }

    private static boolean isAddress(String address) {
        boolean isSecure = address.startsWith("https://") && !address.startsWith("https:///");
        boolean isLocal = isOnPort(address, "http://127.0.0.1:") || isOnPort(address, "http://localhost:");
        return (isSecure || isLocal) && !address.endsWith("/") && consistsOf(address, IN_ADDRESS);
    }

    private static boolean isOnPort(String address, String host) {
        return address.startsWith(host) && address.length() > host.length();
    }

    private static boolean consistsOf(String text, String alphabet) {
        for (int i = 0; i < text.length(); i++) {
            if (alphabet.indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isReadable(Wording wording) {
        return isLine(wording.nl()) && isLine(wording.en());
    }

    /** Verifiers display this text, so it must not contain line breaks or bidirectional controls. */
    private static boolean isLine(String text) {
        boolean hasWord = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean isControl = c < ' ' || (c >= 0x7f && c <= 0x9f);
            boolean steersLayout =
                    (c >= 0x200b && c <= 0x200f) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x206f);
            if (isControl || steersLayout) {
                return false;
            }
            hasWord |= c != ' ';
        }
        return hasWord;
    }

    private static void require(boolean condition, Flaw flaw) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(new Flawed(flaw));
        }
    }
}
