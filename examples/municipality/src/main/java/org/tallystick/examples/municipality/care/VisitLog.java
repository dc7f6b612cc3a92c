package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.model.Hash;

/**
 * Append-only log of a case's visits. A correction is a new line for the same visit, and counts once accepted. Methods reject
 * the operation with a reason.
 *
 * @param reminders that were sent to the mother, in order
 */
public record VisitLog(List<VisitLine> lines, List<Reminder> reminders) {
    static final VisitLog EMPTY = new VisitLog(List.of(), List.of());
    static final Duration QUARTER = Duration.ofMinutes(15);

    /** With these limits a case fits a dossier. */
    static final int MAX_LINES = 50;

    static final int MAX_REMINDERS = 12;

    /** The status of a line. */
    public enum Answer {
        /** It waits for the mother. */
        OPEN,
        /** The mother has signed it. */
        ACCEPTED,
        /** The response period of a reminder expired. */
        SILENT,
        /** The mother has signed that it is wrong. */
        REJECTED,
        /** It was corrected before she answered. */
        REPLACED
    }

    /**
     * A visit, or a correction of one.
     *
     * @param id chosen by the phone, so that sending it again is harmless
     * @param visit the id of the visit's first line
     * @param quarters 0 in a correction which says that the visit did not take place
     * @param enteredAt when the service got it
     * @param reminder the place of the reminder that names it
     */
    public record VisitLine(
            Hash id,
            Hash visit,
            Hash carer,
            Instant start,
            int quarters,
            Instant enteredAt,
            boolean byOffice,
            Answer answer,
            Optional<Integer> reminder) {
        Instant end() {
            return start.plus(QUARTER.multipliedBy(quarters));
        }

        boolean overlaps(VisitLine other) {
            return quarters > 0 && other.quarters > 0 && start.isBefore(other.end()) && other.start.isBefore(end());
        }

        boolean isOpen() {
            return answer == Answer.OPEN;
        }

        private VisitLine with(Answer given, Optional<Integer> reminded) {
            return new VisitLine(id, visit, carer, start, quarters, enteredAt, byOffice, given, reminded);
        }
    }

    /** A notice that some quarters wait for an answer. The ledger has {@link CareHashes#notice} of it. */
    public record Reminder(Hash salt, int quarters, Instant at) {}

    Optional<VisitLine> find(Hash id) {
        return lines.stream().filter(line -> line.id().equals(id)).findFirst();
    }

    List<VisitLine> open() {
        return lines.stream().filter(VisitLine::isOpen).toList();
    }

    /** Of each visit the last line with one of some answers. */
    private List<VisitLine> lastWith(Answer... answers) {
        Map<Hash, VisitLine> last = new LinkedHashMap<>();
        lines.stream()
                .filter(line -> List.of(answers).contains(line.answer()))
                .forEach(line -> last.put(line.visit(), line));
        return List.copyOf(last.values());
    }

    /** The lines that can be billed. */
    List<VisitLine> counting() {
        return lastWith(Answer.ACCEPTED, Answer.SILENT);
    }

    int counted() {
        return counting().stream().mapToInt(VisitLine::quarters).sum();
    }

    /** The total that the mother's own answers give. */
    int signed() {
        return lastWith(Answer.ACCEPTED).stream().mapToInt(VisitLine::quarters).sum();
    }

    /** The lines that count or can come to count. */
    List<VisitLine> claims() {
        return Stream.concat(counting().stream(), open().stream())
                .filter(line -> line.quarters() > 0)
                .toList();
    }

    /** Returns the maximum that can become billable, however the mother responds. */
    int claimed() {
        Map<Hash, Integer> longest = new HashMap<>();
        claims().forEach(line -> longest.merge(line.visit(), line.quarters(), Math::max));
        return longest.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** When the last visit ended. */
    Instant end() {
        return claims().stream().map(VisitLine::end).max(Instant::compareTo).orElse(Instant.EPOCH);
    }

    /** Adds an open line. Striking out a visit that has never counted needs no answer. */
    VisitLog with(VisitLine added) {
        Operation.require(lines.size() < MAX_LINES, "CareLogFull");
        for (VisitLine other : claims()) {
            if (!other.visit().equals(added.visit()) && other.overlaps(added)) {
                Operation.require(!other.carer().equals(added.carer()), "VisitTwice", "start", other.start());
                throw Operation.rejection("TwoCarers", "start", other.start());
            }
        }
        boolean needsAnswer = added.quarters() > 0
                || counting().stream().anyMatch(line -> line.visit().equals(added.visit()));
        List<VisitLine> all = new ArrayList<>(changeOpen(line -> line.visit().equals(added.visit()), Answer.REPLACED)
                .lines());
        all.add(needsAnswer ? added : added.with(Answer.REPLACED, Optional.empty()));
        return new VisitLog(List.copyOf(all), reminders);
    }

    VisitLog answered(Hash id, boolean isAccepted) {
        Operation.require(find(id).filter(VisitLine::isOpen).isPresent(), "VisitNotOpen");
        return changeOpen(line -> line.id().equals(id), isAccepted ? Answer.ACCEPTED : Answer.REJECTED);
    }

    /** Whether a line asks again for time that the mother has rejected, and for more than counts of its visit. */
    private boolean repeatsRejected(VisitLine line) {
        int counts = counting().stream()
                .filter(other -> other.visit().equals(line.visit()))
                .mapToInt(VisitLine::quarters)
                .sum();
        return line.quarters() > counts
                && lines.stream()
                        .filter(other -> other.answer() == Answer.REJECTED)
                        .anyMatch(other -> other.visit().equals(line.visit()) || other.overlaps(line));
    }

    /** Adds a reminder for the open lines that have none. Acceptance by silence cannot override a rejection. */
    VisitLog reminded(Hash salt, Instant now) {
        List<VisitLine> waiting =
                open().stream().filter(line -> line.reminder().isEmpty()).toList();
        Operation.require(!waiting.isEmpty(), "NothingToRemind");
        List<VisitLine> unnamed =
                waiting.stream().filter(line -> !repeatsRejected(line)).toList();
        Operation.require(!unnamed.isEmpty(), "RejectedBefore");
        Operation.require(reminders.size() < MAX_REMINDERS, "CareLogFull");
        Reminder reminder = new Reminder(
                salt, unnamed.stream().mapToInt(VisitLine::quarters).sum(), now);
        Optional<Integer> place = Optional.of(reminders.size());
        return new VisitLog(
                lines.stream()
                        .map(line -> unnamed.contains(line) ? line.with(Answer.OPEN, place) : line)
                        .toList(),
                Stream.concat(reminders.stream(), Stream.of(reminder)).toList());
    }

    /** Accepts the open lines whose reminder has run out. */
    VisitLog afterSilence(Predicate<Reminder> hasRunOut) {
        return changeOpen(
                line -> line.reminder().map(reminders::get).filter(hasRunOut).isPresent(), Answer.SILENT);
    }

    /** Cancels all running response periods. */
    VisitLog withoutTerms() {
        return new VisitLog(
                lines.stream()
                        .map(line -> line.isOpen() ? line.with(Answer.OPEN, Optional.empty()) : line)
                        .toList(),
                reminders);
    }

    /** The reminders on which counting lines rest. */
    List<Reminder> unanswered() {
        return counting().stream()
                .filter(line -> line.answer() == Answer.SILENT)
                .map(line -> reminders.get(line.reminder().orElseThrow()))
                .distinct()
                .toList();
    }

    private VisitLog changeOpen(Predicate<VisitLine> which, Answer answer) {
        return new VisitLog(
                lines.stream()
                        .map(line -> line.isOpen() && which.test(line) ? line.with(answer, line.reminder()) : line)
                        .toList(),
                reminders);
    }
}
