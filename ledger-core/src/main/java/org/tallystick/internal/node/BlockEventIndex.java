package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.api.EventSelector;
import org.tallystick.api.EventSelector.IndexedEvent;
import org.tallystick.api.FinalBlock;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.model.ContractId;

/**
 * The events of one block by type and {@linkplain SubjectFilter subject}. Each part is built on first use, so an event is decoded
 * at most once for all subscriptions that do not need it. Not thread-safe.
 */
final class BlockEventIndex {
    /** The events of one type whose subject has a prefix. */
    record Selection(EventType type, String prefix) {
        static Selection of(EventSelector selector) {
            return new Selection(
                    new EventType(selector.contract(), selector.eventName()),
                    SubjectFilter.prefixFor(selector.consumer()));
        }
    }

    record EventType(ContractId contract, String name) {}

    private final FinalBlock block;
    private final Map<EventType, List<IndexedEvent>> byType = new HashMap<>();
    private final Map<EventType, NavigableMap<String, List<IndexedEvent>>> bySubject = new HashMap<>();

    BlockEventIndex(FinalBlock block) {
        this.block = block;
    }

    /** Returns the selected events in order. The list is never changed. */
    List<IndexedEvent> select(Selection selection) {
        String prefix = selection.prefix();
        List<IndexedEvent> all = byType.computeIfAbsent(
                selection.type(), type -> IndexedEvent.allOf(block.receipts(), type.contract(), type.name()));
        if (all.isEmpty() || prefix.isEmpty()) {
            return all;
        }
        NavigableMap<String, List<IndexedEvent>> subjects =
                bySubject.computeIfAbsent(selection.type(), type -> groupBySubject(all));
        if (subjects.firstKey().isEmpty()) {
            return all; // an event without a subject passes every filter
        }
        List<IndexedEvent> selected = new ArrayList<>();
        for (String subject = subjects.ceilingKey(prefix);
                subject != null && subject.startsWith(prefix);
                subject = subjects.higherKey(subject)) {
            selected.addAll(subjects.get(subject));
        }
        selected.sort(Comparator.comparingInt(IndexedEvent::index));
        return selected;
    }

    private static NavigableMap<String, List<IndexedEvent>> groupBySubject(List<IndexedEvent> events) {
        NavigableMap<String, List<IndexedEvent>> subjects = new TreeMap<>();
        for (IndexedEvent indexed : events) {
            subjects.computeIfAbsent(SubjectFilter.subjectOf(indexed.event()), unused -> new ArrayList<>(1))
                    .add(indexed);
        }
        return subjects;
    }
}
