package org.tallystick.spring;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.modulith.events.core.EventPublicationRepository;
import org.springframework.modulith.events.core.PublicationTargetIdentifier;
import org.springframework.modulith.events.core.TargetEventPublication;
import org.tallystick.internal.common.runtime.SystemRuntime;

/**
 * The outbox's calls among Modulith's event publications: one row with an {@link OutboxEntry}, or several with an
 * {@link OutboxPart} each. The first part is written last and completed first, so it alone decides whether the call is pending.
 * Thread-safe.
 */
final class OutboxTable {
    /** The {@code listener_id} of the outbox's rows. */
    static final String LISTENER_ID = "tallystick-outbox";

    private static final PublicationTargetIdentifier TARGET = PublicationTargetIdentifier.of(LISTENER_ID);

    private final EventPublicationRepository repository;
    private volatile Set<UUID> orphansOfLastScan = Set.of();

    /** A call that was read from the database, with its rows in order. */
    record Pending(OutboxEntry entry, List<TargetEventPublication> rows) {
        UUID id() {
            return rows.get(0).getIdentifier();
        }

        Instant storedAt() {
            return rows.get(0).getPublicationDate();
        }
    }

    OutboxTable(EventPublicationRepository repository) {
        this.repository = repository;
    }

    /** Stores a call in the current transaction, and returns the events by which to {@link #find} it. */
    List<?> store(OutboxEntry entry) {
        List<?> events = entry.call().length() <= OutboxPart.MAX_CHARACTERS
                ? List.of(entry)
                : OutboxPart.split(entry, UUID.randomUUID().toString());
        Instant now = now();
        for (int index = events.size() - 1; index >= 0; index--) {
            repository.create(TargetEventPublication.of(events.get(index), TARGET, now));
        }
        return events;
    }

    /** Reads a call back; empty if it was rolled back or is completed. */
    Optional<Pending> find(List<?> events) {
        List<TargetEventPublication> rows =
                events.stream().flatMap(event -> findRow(event).stream()).toList();
        return rows.isEmpty() ? Optional.empty() : assemble(rows);
    }

    private Optional<TargetEventPublication> findRow(Object event) {
        return repository.findIncompletePublicationsByEventAndTargetIdentifier(event, TARGET);
    }

    /**
     * Returns a set that has the id of each of the calls that is still in the table. A lookup compares JSON, which an earlier
     * deployment may have formatted differently, so a miss reads the whole table.
     */
    Set<UUID> stillPending(List<Pending> calls) {
        boolean areAllFound = calls.stream()
                .allMatch(call -> findRow(call.rows().get(0).getEvent())
                        .filter(row -> row.getIdentifier().equals(call.id()))
                        .isPresent());
        Stream<UUID> ids = areAllFound
                ? calls.stream().map(Pending::id)
                : repository.findIncompletePublications().stream().map(TargetEventPublication::getIdentifier);
        return ids.collect(Collectors.toSet());
    }

    /**
     * Returns all pending calls, oldest first. Completes the parts whose first part is gone, but only at the second scan: a query
     * need not see the rows of a concurrent commit at once.
     */
    List<Pending> scan() {
        Map<Object, List<TargetEventPublication>> groups = new LinkedHashMap<>();
        for (TargetEventPublication row : repository.findIncompletePublications()) {
            if (row.isIdentifiedBy(TARGET)) {
                Object group = row.getEvent() instanceof OutboxPart part ? part.group() : row.getIdentifier();
                groups.computeIfAbsent(group, unused -> new ArrayList<>()).add(row);
            }
        }
        List<Pending> calls = new ArrayList<>();
        Set<UUID> orphans = new HashSet<>();
        for (List<TargetEventPublication> rows : groups.values()) {
            if (rows.stream().anyMatch(row -> indexOf(row) == 0)) {
                assemble(rows).ifPresent(calls::add);
            } else {
                rows.forEach(row -> orphans.add(row.getIdentifier()));
            }
        }
        orphans.stream().filter(orphansOfLastScan::contains).forEach(id -> repository.markCompleted(id, now()));
        orphansOfLastScan = orphans;
        return calls;
    }

    private static Optional<Pending> assemble(List<TargetEventPublication> unordered) {
        List<TargetEventPublication> rows = unordered.stream()
                .sorted(Comparator.comparingInt(OutboxTable::indexOf))
                .toList();
        Optional<OutboxEntry> entry = rows.get(0).getEvent() instanceof OutboxEntry whole
                ? Optional.of(whole)
                : OutboxPart.join(
                        rows.stream().map(row -> (OutboxPart) row.getEvent()).toList());
        return entry.map(found -> new Pending(found, rows));
    }

    private static int indexOf(TargetEventPublication row) {
        return row.getEvent() instanceof OutboxPart part ? part.index() : 0;
    }

    void complete(Pending call) {
        call.rows().forEach(row -> repository.markCompleted(row.getIdentifier(), now()));
    }

    /** Adds and deletes a row in the current transaction, so that its commit has something to write. */
    void touch() {
        TargetEventPublication row = TargetEventPublication.of(new OutboxEntry("", "", "", "", 0), TARGET, now());
        repository.create(row);
        repository.deletePublications(List.of(row.getIdentifier()));
    }

    private static Instant now() {
        return SystemRuntime.CLOCK.instant();
    }
}
