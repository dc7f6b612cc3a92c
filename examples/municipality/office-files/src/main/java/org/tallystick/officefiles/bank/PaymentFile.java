package org.tallystick.officefiles.bank;

import com.anyascii.AnyAscii;
import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.tallystick.officefiles.UnreadableFileException;

/**
 * A batch of SEPA credit transfers (pain.001). The constructors throw {@link IllegalArgumentException} for values that violate
 * the SEPA rules; names and texts are transliterated and truncated instead.
 *
 * @param id 1 to 35 letters, digits and hyphens; a file that is regenerated after a rejection needs a new one
 * @param execution a business day, see {@link #businessDayFrom}
 * @param transfers 1 to 100,000, with distinct references
 */
public record PaymentFile(String id, Instant created, LocalDate execution, Debtor debtor, List<Credit> transfers) {
    /** The maximum amount of one transfer, in cents. */
    public static final long MAX_CENTS = 99_999_999_999L;

    private static final int MAX_TRANSFERS = 100_000;

    /** The supported pain.001 versions. */
    public enum PainVersion {
        /** pain.001.001.03, of 2009. */
        V03,
        /** pain.001.001.09, of 2019. */
        V09
    }

    /**
     * The paying party. The address is written only if an account is outside the EEA, where banks require it.
     *
     * @param bic may be empty
     * @param country two capitals, such as NL
     */
    public record Debtor(
            String name, Iban iban, String bic, String street, String postcode, String town, String country) {
        /** Checks the BIC and the country. */
        public Debtor {
            Objects.requireNonNull(iban, "iban");
            require(
                    bic.matches("([A-Z]{6}[A-Z2-9][A-NP-Z0-9]([A-Z0-9]{3})?)?"),
                    "A BIC must have 8 or 11 upper-case letters and digits");
            require(country.matches("[A-Z]{2}"), "A country code must be two upper-case letters");
        }
    }

    /**
     * One transfer.
     *
     * @param reference its EndToEndId: 1 to 35 letters, digits and hyphens, never used for another transfer
     * @param cents 1 to 99,999,999,999
     * @param text what the creditor reads on the statement; may be empty
     */
    public record Credit(String reference, String name, Iban iban, long cents, String text) {
        /** Checks the reference and the amount. */
        public Credit {
            Objects.requireNonNull(iban, "iban");
            requireId(reference);
            require(cents > 0 && cents <= MAX_CENTS, "A transfer must be 0.01 to 999,999,999.99 euros");
        }
    }

    /**
     * The bank's rejection of a transfer, or of the entire file if the reference is empty.
     *
     * @param reason a code such as AC01 (wrong account); may be empty. If there are several, a duplicate code takes precedence
     */
    public record Rejected(String fileId, String reference, String reason) {
        /** Returns whether a reason code indicates a duplicate file or transfer, which must not be paid again. */
        public static boolean meansDuplicate(String reason) {
            return reason.matches("AM05|DU0\\d|DUPL|RF01");
        }
    }

    /** Checks the bounds, and copies the list. */
    public PaymentFile {
        requireId(id);
        transfers = List.copyOf(transfers);
        require(!transfers.isEmpty() && transfers.size() <= MAX_TRANSFERS, "A file must have 1 to 100,000 transfers");
        long references = transfers.stream()
                .map(transfer -> transfer.reference().toUpperCase(Locale.ROOT))
                .distinct()
                .count();
        require(references == transfers.size(), "Two transfers have the same reference");
        require(TargetCalendar.isOpen(execution), "The execution date is not a business day");
    }

    /** Returns the XML. The output is deterministic, so a bank can detect a duplicate file. */
    public byte[] toXml(PainVersion version) {
        return PainWriter.write(this, version);
    }

    /** The sum of all transfers. */
    public long cents() {
        return transfers.stream().mapToLong(Credit::cents).sum();
    }

    /** The first day on or after the given one on which TARGET settles payments. */
    public static LocalDate businessDayFrom(LocalDate earliest) {
        LocalDate day = earliest;
        while (!TargetCalendar.isOpen(day)) {
            day = day.plusDays(1);
        }
        return day;
    }

    /** Converts a text to the SEPA character set, as written to the file: 1 to {@code maxLength} characters. */
    public static String transliterate(String text, int maxLength) {
        require(maxLength > 0, "The length must be positive");
        String latin = AnyAscii.transliterate(Normalizer.normalize(text, Normalizer.Form.NFC))
                .replace('&', '+')
                .replaceAll("[`\"]", "'")
                .replaceAll("[^A-Za-z0-9/?:().,'+-]+", " ")
                .replaceAll("/+", "/")
                .replaceFirst("^[ /]+", "");
        String cut = latin.substring(0, Math.min(maxLength, latin.length())).replaceFirst("[ /]+$", "");
        return cut.isEmpty() ? "?" : cut;
    }

    /**
     * Reads the rejections in a payment status report (pain.002), or a ZIP of reports. Other statuses are ignored.
     *
     * @throws UnreadableFileException if the file is invalid or holds no report
     */
    public static List<Rejected> readRejections(byte[] file) throws UnreadableFileException {
        return StatusReportReader.read(file);
    }

    private static void requireId(String id) {
        require(id.matches("[A-Za-z0-9-]{1,35}"), "An id must have 1 to 35 letters, digits and hyphens");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
