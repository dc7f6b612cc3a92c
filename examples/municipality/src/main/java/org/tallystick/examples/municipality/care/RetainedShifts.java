package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.Hash;

/**
 * The carers' working times in an erased case, so that they cannot be billed again. It has nothing about the mother.
 *
 * @param careCase the dossier id of the case
 */
public record RetainedShifts(Hash careCase, List<Shift> shifts) {
    static final Index<RetainedShifts> BY_CARER_WEEK =
            Index.of(RetainedShifts.class, "carer week", retained -> CarerSchedule.weeksOf(retained.shifts()));
    static final Kind<RetainedShifts> KIND = Kind.of(RetainedShifts.class).with(BY_CARER_WEEK);

    /** The working time of one visit, in quarter hours. */
    public record Shift(Hash carer, Instant start, int quarters) {
        static Shift of(VisitLine line) {
            return new Shift(line.carer(), line.start(), line.quarters());
        }

        static List<Shift> allOf(List<VisitLine> lines) {
            return lines.stream().map(Shift::of).toList();
        }

        /** Returns the number of its first quarter hour, counted from the epoch. */
        long first() {
            return start.toEpochMilli() / VisitLog.QUARTER.toMillis();
        }

        /** Returns the numbers of all its quarter hours. */
        LongStream numbers() {
            return LongStream.range(first(), first() + quarters);
        }
    }

    /** Omits the times, which must not be logged. */
    @Override
    public String toString() {
        return shifts.size() + " retained shifts";
    }
}
