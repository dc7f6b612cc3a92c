package org.tallystick.examples.municipality.demo.story;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.model.Bytes;

/**
 * Validates the invoices and credit notes received by the financial systems, from their files alone. The official rules run on
 * a background thread during the scenario. Not thread-safe.
 */
final class DeliveredInvoices implements AutoCloseable {
    private static final String FILE = "invoice.xml";

    private final ExecutorService checker = Executors.newSingleThreadExecutor();
    private final Map<Bytes, CompletableFuture<List<String>>> faults = new HashMap<>();
    private final DemoTown region;

    /**
     * The parsed values of an invoice file. A credit note's amounts are negative.
     *
     * @param series the supplier's name and the year
     */
    record ReadInvoice(String series, int number, String routing, YearMonth month, long net, long vat) {
        static ReadInvoice of(Bytes file) {
            UblElement root = InvoiceCheck.rootOf(file.toArray());
            int sign = root.element().getLocalName().equals("CreditNote") ? -1 : 1;
            String[] id = root.text("ID").split("-");
            return new ReadInvoice(
                    root.text("AccountingSupplierParty/Party/PartyLegalEntity/RegistrationName") + " " + id[0],
                    Integer.parseInt(id[1]),
                    root.text("BuyerReference"),
                    YearMonth.from(LocalDate.parse(root.text("InvoicePeriod/EndDate"))),
                    sign * cents(root.number("LegalMonetaryTotal/TaxExclusiveAmount")),
                    sign * cents(root.number("TaxTotal/TaxAmount")));
        }

        private static long cents(BigDecimal euros) {
            return euros.movePointRight(2).longValueExact();
        }
    }

    DeliveredInvoices(DemoTown region) {
        this.region = region;
    }

    private List<Bytes> filesAt(String organisation) {
        return region.finance().of(organisation).bookings().stream()
                .filter(booking -> booking.files().containsKey(FILE))
                .map(booking -> Bytes.copyOf(booking.files().get(FILE)))
                .toList();
    }

    /** Starts validating new files. Both sides must receive identical bytes, or the files count as two invoices. */
    void checkNew() {
        for (String organisation : region.topology().ids()) {
            filesAt(organisation)
                    .forEach(file -> faults.computeIfAbsent(
                            file,
                            absent ->
                                    CompletableFuture.supplyAsync(() -> InvoiceCheck.faults(file.toArray()), checker)));
        }
    }

    /** Returns all distinct files. */
    List<ReadInvoice> all() {
        return faults.keySet().stream().map(ReadInvoice::of).toList();
    }

    /** Returns the invoices an organisation has received. */
    List<ReadInvoice> at(String organisation) {
        return filesAt(organisation).stream().map(ReadInvoice::of).toList();
    }

    /** Waits for all checks and returns the errors for each invalid file. */
    List<List<String>> invalid() {
        return faults.values().stream()
                .map(CompletableFuture::join)
                .filter(found -> !found.isEmpty())
                .toList();
    }

    /** Counts entries redelivered under the same key and invoices that one system booked under two keys. */
    int deliveredTwice() {
        int underTwoKeys = region.topology().ids().stream()
                .map(this::filesAt)
                .mapToInt(files -> files.size() - Set.copyOf(files).size())
                .sum();
        return region.finance().receivedTwice() + underTwoKeys;
    }

    /** Counts gaps and duplicates in each series of invoice numbers. */
    static int numberGaps(List<ReadInvoice> invoices) {
        Map<String, List<Integer>> bySeries = invoices.stream()
                .collect(Collectors.groupingBy(
                        ReadInvoice::series, Collectors.mapping(ReadInvoice::number, Collectors.toList())));
        int gaps = 0;
        for (List<Integer> numbers : bySeries.values()) {
            int different = Set.copyOf(numbers).size();
            gaps += Collections.max(numbers) - different + numbers.size() - different;
        }
        return gaps;
    }

    @Override
    public void close() {
        checker.shutdownNow();
    }
}
