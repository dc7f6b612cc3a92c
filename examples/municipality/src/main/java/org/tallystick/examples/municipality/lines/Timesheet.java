package org.tallystick.examples.municipality.lines;

import java.time.LocalDate;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.application.Secrets;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;

/**
 * The lines of one work statement. Only their {@link #commitment} is stored on the ledger.
 *
 * @param salt random, so that the commitment reveals nothing
 * @param worker empty for a milestone or a credit
 * @param remark what was delivered, or the reason for a credit; may be empty
 * @param lines sorted by rate, then by day; empty for a milestone or a credit
 */
public record Timesheet(Hash salt, String worker, String remark, List<TimeLine> lines) {
    /** Subdivisions per unit (seconds, for hours), so that 7:20 is exact and only each rate's total is rounded. */
    public static final long PARTS = 3_600;

    /** Enough for four rates on each day of a quarter. */
    public static final int MAX_LINES = 400;

    public static final int MAX_REMARK = 500;

    /**
     * The work done by a worker at one rate.
     *
     * @param rate the rate's index in the terms
     * @param day empty for a period total
     * @param parts the quantity times {@link #PARTS}
     */
    public record TimeLine(int rate, Optional<LocalDate> day, long parts) {}

    /** Copies the list. */
    public Timesheet {
        lines = List.copyOf(lines);
    }

    /** Creates a sheet with only the remark for a milestone or credit. */
    public static Timesheet ofRemark(String remark) {
        return new Timesheet(Secrets.random(), "", remark, List.of());
    }

    /** SHA-256 of all fields. */
    public Hash commitment() {
        CanonicalWriter out = new CanonicalWriter(256).text("tallystick/timesheet/lines");
        out.hash(salt).text(worker).text(remark).i32(lines.size());
        lines.forEach(line -> out.i32(line.rate())
                .text(line.day().map(LocalDate::toString).orElse(""))
                .i64(line.parts()));
        return Sha256.hash(out.toBytes());
    }

    /** Returns the total per rate in hundredths, rounded half up. */
    public List<WorkItem> items() {
        NavigableMap<Integer, Long> sums = new TreeMap<>();
        lines.forEach(line -> sums.merge(line.rate(), line.parts(), Long::sum));
        return sums.entrySet().stream()
                .map(sum -> WorkItem.rate(sum.getKey(), hundredthsOf(sum.getValue())))
                .filter(item -> item.hundredths() > 0)
                .toList();
    }

    public static long hundredthsOf(long parts) {
        return (parts * 100 + PARTS / 2) / PARTS;
    }

    /** Omits the worker's name, which must not be logged. */
    @Override
    public String toString() {
        return "lines " + commitment().shortHex();
    }
}
