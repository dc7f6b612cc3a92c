package org.tallystick.examples.municipality.demo;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Fake bank for the demo and tests. It parses payment files independently, tracks account balances, and reports like a real
 * bank. Each message id is accepted once. Not thread-safe.
 */
public final class FakeBank {
    /** The default opening balance of the town's account: ten million euros. */
    public static final long OPENING_CENTS = 1_000_000_000;

    /** How a file's transfers appear in a bank statement. */
    public enum Layout {
        /** One entry per transfer. */
        SINGLE,
        /** One entry, with a transaction per transfer. */
        BATCH_WITH_DETAILS,
        /** One entry, with the file's id and a count. */
        BATCH_ONLY
    }

    /** An output format: the camt version, from 2 to 8, and the layout. */
    public record Style(int version, Layout layout) {
        /** The latest version, with all details. */
        public static final Style USUAL = new Style(8, Layout.BATCH_WITH_DETAILS);

        /** Maps any 21 consecutive numbers to distinct styles. */
        public static Style numbered(long number) {
            return new Style(2 + Math.floorMod(number, 7), Layout.values()[Math.floorMod(number, 3)]);
        }
    }

    /** A transaction on the town's account; negative for a debit. */
    record Movement(String reference, String name, String iban, long cents, String text, boolean isReturn) {}

    /** Transactions booked together. The file id is empty unless they come from a payment file. */
    record Posting(String bankReference, LocalDate day, String fileId, List<Movement> movements) {
        long cents() {
            return movements.stream().mapToLong(Movement::cents).sum();
        }
    }

    private final String townIban;
    private final Map<String, Long> balances = new HashMap<>();
    private final Set<String> closed = new HashSet<>();
    private final Set<String> rejectedIbans = new HashSet<>();
    private final Set<String> files = new HashSet<>();
    private final List<Posting> unreported = new ArrayList<>();
    private int serial;

    /** Creates a bank in which only the town's account is funded. */
    public FakeBank(String townIban, long openingCents) {
        this.townIban = townIban;
        balances.put(townIban, openingCents);
    }

    /** Executes one payment file at a fresh bank and returns the bank statement. */
    public static byte[] statementFor(byte[] paymentFile) {
        FakeBank bank = new FakeBank(text(parse(paymentFile), "DbtrAcct", "IBAN"), OPENING_CENTS);
        bank.submit(paymentFile);
        return bank.statement(Style.USUAL);
    }

    /** Returns an account's balance in cents; initially 0. */
    public long balanceOf(String iban) {
        return balances.getOrDefault(iban, 0L);
    }

    /** Closes an account: subsequent transfers to it are debited and then returned (AC04). */
    public void close(String iban) {
        closed.add(iban);
    }

    /** Rejects subsequent transfers to an account without booking them (AC01). */
    public void reject(String iban) {
        rejectedIbans.add(iban);
    }

    /** Undoes {@link #close} and {@link #reject}. */
    public void reopen(String iban) {
        closed.remove(iban);
        rejectedIbans.remove(iban);
    }

    /**
     * Executes a payment file of version .03 or .09.
     *
     * @return a status report (pain.002) if the file is a duplicate, or some of its transfers are rejected
     * @throws IllegalArgumentException if it is not well-formed, is for another account, or its count or sum is wrong
     */
    public Optional<byte[]> submit(byte[] paymentFile) {
        Element file = parse(paymentFile);
        String id = text(file, "MsgId");
        List<Movement> transfers = transfersOf(file);
        if (!files.add(id)) {
            return Optional.of(BankMessageWriter.fileRejection(id, "AM05"));
        }
        LocalDate day = LocalDate.parse(text(file, "ReqdExctnDt"));
        Map<Boolean, List<Movement>> byRejection = transfers.stream()
                .collect(Collectors.partitioningBy(transfer -> rejectedIbans.contains(transfer.iban())));
        post(day, id, byRejection.get(false));
        byRejection.get(false).stream()
                .filter(sent -> closed.contains(sent.iban()))
                .map(sent -> new Movement(
                        sent.reference(), sent.name(), sent.iban(), -sent.cents(), sent.text(), /* isReturn= */ true))
                .forEach(back -> post(day, "", List.of(back)));
        return Optional.of(byRejection.get(true))
                .filter(rejected -> !rejected.isEmpty())
                .map(rejected -> BankMessageWriter.transferRejections(id, rejected));
    }

    /**
     * Rejects an entire file for insufficient funds without recording its id, so a resubmission succeeds. Returns the status
     * report.
     */
    public byte[] rejectFile(byte[] paymentFile) {
        return BankMessageWriter.fileRejection(text(parse(paymentFile), "MsgId"), "AM04");
    }

    /** A payer transfers money to the town. Returns the bank's reference. */
    public String transferToTown(String iban, long cents, String text, LocalDate day) {
        post(day, "", List.of(new Movement("NOTPROVIDED", "Rekeninghouder", iban, cents, text, /* isReturn= */ false)));
        return unreported.get(unreported.size() - 1).bankReference();
    }

    /** Returns the bank statement (camt.053) of all postings since the previous one. */
    public byte[] statement(Style style) {
        byte[] statement = new BankMessageWriter(townIban, style, ++serial, unreported).statement(balanceOf(townIban));
        unreported.clear();
        return statement;
    }

    /** Returns a notification (camt.054) of the entries due on the next bank statement. */
    public byte[] notification(Style style) {
        return new BankMessageWriter(townIban, style, ++serial, unreported).notification();
    }

    /** Builds a ZIP archive from the given files. */
    public static byte[] zip(byte[]... members) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream archive = new ZipOutputStream(bytes)) {
            for (int i = 0; i < members.length; i++) {
                archive.putNextEntry(new ZipEntry("afschrift-" + (i + 1) + ".xml"));
                archive.write(members[i]);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void post(LocalDate day, String fileId, List<Movement> movements) {
        for (Movement movement : movements) {
            balances.merge(townIban, movement.cents(), Long::sum);
            balances.merge(movement.iban(), -movement.cents(), Long::sum);
        }
        if (!movements.isEmpty()) {
            unreported.add(new Posting("MUB" + ++serial, day, fileId, movements));
        }
    }

    private List<Movement> transfersOf(Element file) {
        NodeList elements = file.getElementsByTagName("CdtTrfTxInf");
        List<Movement> transfers = IntStream.range(0, elements.getLength())
                .mapToObj(index -> (Element) elements.item(index))
                .map(transfer -> new Movement(
                        text(transfer, "EndToEndId"),
                        text(transfer, "Cdtr", "Nm"),
                        text(transfer, "CdtrAcct", "IBAN"),
                        -cents(text(transfer, "InstdAmt")),
                        text(transfer, "Ustrd"),
                        /* isReturn= */ false))
                .toList();
        if (!text(file, "DbtrAcct", "IBAN").equals(townIban)
                || Integer.parseInt(text(file, "NbOfTxs")) != transfers.size()
                || cents(text(file, "CtrlSum"))
                        != -transfers.stream().mapToLong(Movement::cents).sum()) {
            throw new IllegalArgumentException("the account, the count or the sum of the payment file is wrong");
        }
        return transfers;
    }

    private static long cents(String euros) {
        return new BigDecimal(euros).movePointRight(2).longValueExact();
    }

    private static String text(Element parent, String... path) {
        Element element = parent;
        for (String name : path) {
            element = (Element) element.getElementsByTagName(name).item(0);
            if (element == null) {
                throw new IllegalArgumentException("the payment file lacks " + name);
            }
        }
        return element.getTextContent().strip();
    }

    private static Element parse(byte[] file) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return factory.newDocumentBuilder()
                    .parse(new ByteArrayInputStream(file))
                    .getDocumentElement();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalArgumentException("the payment file is not well-formed XML", e);
        }
    }
}
