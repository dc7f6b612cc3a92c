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
 * The books of one organisation in the {@link MadeUpFinance}. It knows only what {@code docs/financial-system.md} says, and no class of
 * the node. It reports each invoice as booked at once, and keeps everything in memory. Safe for use by several threads.
 */
public final class MadeUpBookkeeper {
    /** How the system behaves. Behind a folder, all but the first mean that it leaves the folder alone. */
    public enum Mood {
        /** It works. */
        WELL,
        /** It answers everything with status 503. */
        AWAY,
        /** It takes two seconds for each answer. */
        SLOW,
        /** It books each entry, and drops the connection instead of answering. */
        LOSES_ANSWERS
    }

    /**
     * An entry that it has booked.
     *
     * @param files by name
     */
    public record Booking(JsonNode entry, Map<String, byte[]> files) {
        /** A text of the entry, such as its {@code kind} or {@code reference}. */
        public String text(String member) {
            return entry.path(member).asString();
        }
    }

    private record LedgerAccount(String purpose, int year) {}

    private final Map<String, Booking> bookings = new LinkedHashMap<>();
    private final Map<LedgerAccount, Long> balances = new HashMap<>();
    private final Map<String, Map<String, Object>> unanswered = new LinkedHashMap<>();
    private final Map<String, String> results = new HashMap<>();
    private final Set<Integer> closedYears = new HashSet<>();
    private Mood mood = Mood.WELL;
    private int receivedTwice;
    private volatile BooleanSupplier hasUnread = () -> false;

    /** From now on it behaves so. */
    public synchronized void become(Mood next) {
        mood = next;
    }

    synchronized Mood mood() {
        return mood;
    }

    /** While a year is closed, it refuses each entry with a line in that year. */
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

    /** Books an entry once, and counts each further copy. Returns the reason if it refuses. */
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
     * Books a payment from its own bank statement, and reports it. Returns the report's id.
     *
     * @param reference of an invoice, a credit note or a settlement
     * @param cents negative if the money went out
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

    /** Sends any report, and books nothing. Returns its id, which is random unless it has one. */
    public synchronized String report(Map<String, Object> members) {
        Map<String, Object> report = new HashMap<>(members);
        String id =
                (String) report.computeIfAbsent("id", name -> UUID.randomUUID().toString());
        results.remove(id);
        unanswered.put(id, report);
        return id;
    }

    /** The reports that the node has not answered, the oldest first. */
    public synchronized List<Map<String, Object>> unanswered() {
        return new ArrayList<>(unanswered.values());
    }

    /** Whether it has read all that lies in its folder, if it has one, and has an answer to each report. */
    boolean isIdle() {
        return !hasUnread.getAsBoolean() && unanswered().isEmpty();
    }

    void readsFrom(BooleanSupplier folderHasEntries) {
        hasUnread = folderHasEntries;
    }

    synchronized void answered(String id, String result) {
        unanswered.remove(id);
        results.put(id, result);
    }

    /** The node's answer to a report, such as {@code NOTED}. */
    public synchronized Optional<String> resultOf(String id) {
        return Optional.ofNullable(results.get(id));
    }

    /** What it has booked, in the order of arrival. */
    public synchronized Collection<Booking> bookings() {
        return List.copyOf(bookings.values());
    }

    /** How often the body of an entry arrived that it had booked before. */
    public synchronized int receivedTwice() {
        return receivedTwice;
    }

    /** Debit less credit for a purpose such as {@code REVENUE}, in one year. */
    public synchronized long balanceOf(String purpose, int year) {
        return balances.getOrDefault(new LedgerAccount(purpose, year), 0L);
    }

    /** The same over all years. */
    public synchronized long balanceOf(String purpose) {
        return balances.entrySet().stream()
                .filter(balance -> balance.getKey().purpose().equals(purpose))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
