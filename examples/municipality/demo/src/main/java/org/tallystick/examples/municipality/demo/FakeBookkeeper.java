package org.tallystick.examples.municipality.demo;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * One organisation's accounts in the {@link FakeFinanceServer}. Implements {@code docs/integrations.md} without using any
 * node class. Reports each invoice as booked immediately, and keeps all data in memory. Thread-safe.
 */
public final class FakeBookkeeper {
    /** The simulated failure mode. With a folder, every mode but the first stops processing the folder. */
    public enum FailureMode {
        /** It works. */
        HEALTHY,
        /** Responds to every request with status 503. */
        UNAVAILABLE,
        /** Delays each response by two seconds. */
        SLOW,
        /** Books each entry, then drops the connection without responding. */
        DROPS_RESPONSES
    }

    /**
     * A booked entry.
     *
     * @param files keyed by file name
     */
    public record Booking(JsonNode entry, Map<String, byte[]> files) {
        /** Returns a string field of the entry, such as {@code kind} or {@code reference}. */
        public String text(String member) {
            return entry.path(member).asString();
        }
    }

    private record LedgerAccount(String purpose, int year) {}

    private final Map<String, Booking> bookings = new LinkedHashMap<>();
    private final Map<LedgerAccount, Long> balances = new HashMap<>();
    private final Map<String, Map<String, Object>> pendingReports = new LinkedHashMap<>();
    private final Map<String, String> results = new HashMap<>();
    private final Set<Integer> closedYears = new HashSet<>();
    private FailureMode failureMode = FailureMode.HEALTHY;
    private int receivedTwice;
    private volatile BooleanSupplier hasUnread = () -> false;

    /** Sets the failure mode. */
    public synchronized void setFailureMode(FailureMode next) {
        failureMode = next;
    }

    synchronized FailureMode failureMode() {
        return failureMode;
    }

    /** While a year is closed, every entry with a line in that year is rejected. */
    public synchronized void setClosed(int year, boolean isClosed) {
        if (isClosed) {
            closedYears.add(year);
        } else {
            closedYears.remove(year);
        }
    }

    synchronized boolean has(String key) {
        return bookings.containsKey(key);
    }

    /** Books an entry once and counts duplicates. Returns the reason if it is rejected. */
    synchronized Optional<String> receive(Booking booking) {
        if (has(booking.text("key"))) {
            receivedTwice++;
            return Optional.empty();
        }
        Map<Integer, Long> byYear = new HashMap<>();
        booking.entry().path("lines").forEach(line -> byYear.merge(yearOf(line), centsOf(line), Long::sum));
        if (byYear.values().stream().anyMatch(difference -> difference != 0)) {
            return Optional.of("Debet en credit verschillen");
        } else if (byYear.keySet().stream().anyMatch(closedYears::contains)) {
            return Optional.of("Het boekjaar is afgesloten");
        }
        bookings.put(booking.text("key"), booking);
        booking.entry()
                .path("lines")
                .forEach(line -> post(line.path("purpose").asString(), yearOf(line), centsOf(line)));
        if (booking.files().containsKey("invoice.xml")) {
            report(Map.of("kind", "booked", "reference", booking.text("reference")));
        }
        return Optional.empty();
    }

    private static int yearOf(JsonNode line) {
        return line.path("year").asInt();
    }

    private static long centsOf(JsonNode line) {
        return line.path("debit").asLong() - line.path("credit").asLong();
    }

    private void post(String purpose, int year, long cents) {
        balances.merge(new LedgerAccount(purpose, year), cents, Long::sum);
    }

    /**
     * Books and reports a payment from its own bank statement. Returns the report id.
     *
     * @param reference identifies an invoice, credit note or settlement
     * @param cents negative for an outgoing payment
     */
    public synchronized String notePayment(String reference, long cents, LocalDate day) {
        String kind = bookings.values().stream()
                .filter(booking -> booking.text("reference").equals(reference))
                .map(booking -> booking.text("kind"))
                .findFirst()
                .orElse("");
        post("BANK", day.getYear(), cents);
        post(
                kind.startsWith("SALES") ? "DEBTORS" : kind.startsWith("PURCHASE") ? "CREDITORS" : "SETTLEMENTS",
                day.getYear(),
                -cents);
        return report(Map.of("kind", "paid", "reference", reference, "cents", cents, "date", day.toString()));
    }

    /** Sends an arbitrary report without booking anything. Returns its id, which is random if not supplied. */
    public synchronized String report(Map<String, Object> members) {
        Map<String, Object> report = new HashMap<>(members);
        String id =
                (String) report.computeIfAbsent("id", name -> UUID.randomUUID().toString());
        results.remove(id);
        pendingReports.put(id, report);
        return id;
    }

    /** Returns the unacknowledged reports, oldest first. */
    public synchronized List<Map<String, Object>> unanswered() {
        return new ArrayList<>(pendingReports.values());
    }

    /** Whether its folder, if any, is fully read and every report has a response. */
    boolean isIdle() {
        return !hasUnread.getAsBoolean() && unanswered().isEmpty();
    }

    void readsFrom(BooleanSupplier folderHasEntries) {
        hasUnread = folderHasEntries;
    }

    synchronized void onResponse(String id, String result) {
        pendingReports.remove(id);
        results.put(id, result);
    }

    /** The node's response to a report, such as {@code NOTED}. */
    public synchronized Optional<String> resultOf(String id) {
        return Optional.ofNullable(results.get(id));
    }

    /** The booked entries, in order of arrival. */
    public synchronized Collection<Booking> bookings() {
        return List.copyOf(bookings.values());
    }

    /** Returns how many times the body of an already booked entry was redelivered. */
    public synchronized int receivedTwice() {
        return receivedTwice;
    }

    /** Returns one year's debits minus credits for a purpose such as {@code REVENUE}. */
    public synchronized long balanceOf(String purpose, int year) {
        return balances.getOrDefault(new LedgerAccount(purpose, year), 0L);
    }

    /** Returns debits minus credits for a purpose across all years. */
    public synchronized long balanceOf(String purpose) {
        return balances.entrySet().stream()
                .filter(balance -> balance.getKey().purpose().equals(purpose))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
