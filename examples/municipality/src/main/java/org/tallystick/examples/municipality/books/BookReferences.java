package org.tallystick.examples.municipality.books;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.invoices.Invoices;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Generates and parses the references that identify documents to banks and financial systems. They are derived from the ledger
 * alone, so they are stable when a node is restored or replaced.
 */
record BookReferences(Hash chainId, Party own) {
    private static final String NUMBER = "(2\\d{3})-(\\d{5,9})(?:-(\\p{XDigit}{" + Invoices.CODE_DIGITS + "}))?";
    private static final Pattern NUMBER_IN_TEXT = Pattern.compile("(?<!\\d)" + NUMBER + "(?!\\d)");
    private static final Pattern INVOICE = Pattern.compile("(?:([^:]{1,84}):)?" + NUMBER);
    private static final String GAP = "[\\s-]{0,3}";
    private static final Pattern BROKEN_REFERENCE = Pattern.compile(
            "2" + GAP + "0(?:" + GAP + "\\d){7}(?:" + GAP + "\\p{XDigit}){" + Invoices.CODE_DIGITS + "}");

    /** The text is untrusted, and each candidate reference costs a query. */
    private static final int MAX_CANDIDATES = 50;

    private static final Pattern FILE = Pattern.compile("(?i)\\bTF([0-9A-F]{24})\\b");
    private static final int FILE_DIGITS = 24;
    private static final int DEBT_DIGITS = 8;

    /**
     * The year and number printed on an invoice. Not unique across suppliers.
     *
     * @param code the suffix in a payment reference, in upper case; empty if absent
     */
    record PrintedNumber(int year, int number, String code) {
        /** Whether the code is absent or matches the given invoice with this number. */
        boolean fits(Due due) {
            return code.isEmpty() || of(due).endsWith("-" + code);
        }

        private PrintedNumber withoutCode() {
            return new PrintedNumber(year, number, "");
        }
    }

    /**
     * A settlement reference parsed from text.
     *
     * @param reference in upper case, without the attempt number
     * @param attempt the payment attempt number; 0 if absent
     */
    record TransferNumber(String reference, long settlement, int attempt) {}

    /** For example {@code delft:2027-00012}. */
    static String of(InvoiceId id) {
        return id.supplier().name() + ":" + id.printed();
    }

    /** For example {@code delft:2027-00012-7C2E55}. Unlike the number, it is never reused for another debt after blocks are lost. */
    static String of(Due due) {
        return due.id().supplier().name() + ":" + Invoices.paymentReference(due.id(), due.row());
    }

    /**
     * For example {@code TS4F09A17C2E55D0-12}; identical for both parties and all attempts. It is derived from the debt, so a
     * settlement that reuses the number of one lost in a recovery is not mistaken for it.
     */
    String ofSettlement(Settled settled) {
        SettlementPlan plan = settled.plan();
        String invoices = plan.invoices().stream().map(BookReferences::of).collect(Collectors.joining(" "));
        Hash debt = new BookReferences(chainId, plan.payer())
                .hash("settlement", plan.payee().name(), plan.amount().units(), invoices);
        return prefix() + debt.toHex().substring(0, DEBT_DIGITS).toUpperCase(Locale.ROOT) + "-" + settled.number();
    }

    /** Returns the EndToEndId, which a bank accepts only once. */
    String ofTransfer(Settled settled) {
        return ofSettlement(settled) + "-" + settled.row().attempt();
    }

    static String ofFile(Hash order) {
        return "TF" + order.toHex().substring(0, FILE_DIGITS).toUpperCase(Locale.ROOT);
    }

    /** The suffix is derived from the content, so an entry that reuses a number lost in a recovery is not treated as a duplicate. */
    String keyOf(long number, String content) {
        String series = hash("series").toHex().substring(0, 12);
        return String.format(
                Locale.ROOT,
                "%s-%010d-%s",
                series,
                number,
                hash(content).toHex().substring(0, 8));
    }

    /** Hashes the values, scoped to this ledger and organisation. */
    Hash hash(Object... values) {
        StringBuilder text = new StringBuilder(chainId.toHex() + own.name());
        Stream.of(values)
                .map(String::valueOf)
                .forEach(value ->
                        text.append('\n').append(value.length()).append(':').append(value));
        return Sha256.hash(Bytes.utf8(text.toString()));
    }

    /** A number without a supplier refers to the organisation's own invoice. Any code is ignored. */
    Optional<InvoiceId> invoice(String reference) {
        Matcher parts = INVOICE.matcher(reference);
        try {
            return parts.matches()
                    ? Optional.of(new InvoiceId(
                            parts.group(1) == null ? own : new Party(parts.group(1)),
                            Integer.parseInt(parts.group(2)),
                            Integer.parseInt(parts.group(3))))
                    : Optional.empty();
        } catch (IllegalArgumentException noParty) {
            return Optional.empty();
        }
    }

    List<TransferNumber> transfersIn(String text) {
        return Pattern.compile(
                        "(?i)\\b(" + prefix() + "\\p{XDigit}{" + DEBT_DIGITS + "}-(\\d{1,15}))(?:-(\\d{1,3}))?\\b")
                .matcher(text)
                .results()
                .map(found -> new TransferNumber(
                        found.group(1).toUpperCase(Locale.ROOT),
                        Long.parseLong(found.group(2)),
                        found.group(3) == null ? 0 : Integer.parseInt(found.group(3))))
                .distinct()
                .toList();
    }

    /**
     * Repairs payment references that a bank has split over lines or stripped of hyphens. Only a known invoice's code
     * distinguishes them from other digits.
     */
    static String withRepairedReferences(String text, Predicate<PrintedNumber> isKnown) {
        StringBuilder whole = new StringBuilder();
        Matcher place = BROKEN_REFERENCE.matcher(text);
        int copied = 0;
        int from = 0;
        for (int tried = 0; tried < MAX_CANDIDATES && place.find(from); tried++) {
            String reference = place.group().replaceAll(GAP, "").replaceFirst("(.{4})(.{5})(.*)", " $1-$2-$3 ");
            from = place.start() + 1;
            if (isKnown.test(numbersIn(reference).get(0))) {
                whole.append(text, copied, place.start()).append(reference);
                copied = place.end();
                from = copied;
            }
        }
        return whole.append(text, copied, text.length()).toString();
    }

    /** If a number also appears with a code, only that occurrence counts. */
    static List<PrintedNumber> numbersIn(String text) {
        List<PrintedNumber> all = NUMBER_IN_TEXT
                .matcher(text)
                .results()
                .map(found -> new PrintedNumber(
                        Integer.parseInt(found.group(1)),
                        Integer.parseInt(found.group(2)),
                        Objects.toString(found.group(3), "").toUpperCase(Locale.ROOT)))
                .distinct()
                .toList();
        Set<PrintedNumber> coded = all.stream()
                .filter(number -> !number.code().isEmpty())
                .map(PrintedNumber::withoutCode)
                .collect(Collectors.toSet());
        return all.stream().filter(number -> !coded.contains(number)).toList();
    }

    /** Extracts the order id prefix from a payment file reference in the text. */
    static Optional<String> orderIn(String text) {
        return FILE.matcher(text)
                .results()
                .findFirst()
                .map(found -> found.group(1).toLowerCase(Locale.ROOT));
    }

    private String prefix() {
        return "TS" + chainId.toHex().substring(0, 6).toUpperCase(Locale.ROOT);
    }
}
