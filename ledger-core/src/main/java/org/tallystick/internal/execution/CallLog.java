package org.tallystick.internal.execution;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Receipt;

/**
 * Collects the events and the calls between contracts for a receipt. Work that may be undone, or that has its own limit on events,
 * writes to a new log, which is appended to the outer one if the work succeeds. Not thread-safe.
 */
final class CallLog {
    private final List<ContractEvent> events = new ArrayList<>();
    private final List<NestedCall> calls = new ArrayList<>();

    /** The sizes of a log's two lists at some moment. */
    record Mark(int events, int calls) {}

    List<ContractEvent> events() {
        return events;
    }

    /** Returns the calls in the order in which they began. */
    List<NestedCall> calls() {
        return calls;
    }

    Mark mark() {
        return new Mark(events.size(), calls.size());
    }

    /** Throws if the log has the most events that a call may emit. */
    void requireCapacity() {
        if (events.size() == Receipt.MAX_EVENTS) {
            throw CallLimit.TOO_MANY_EVENTS.reached(CallLimit.TOO_MANY_EVENTS.message());
        }
    }

    void add(ContractEvent event) {
        events.add(event);
    }

    /** Adds a call that has returned, before the calls that it made itself. */
    void add(Mark began, NestedCall call) {
        calls.add(began.calls(), call);
    }

    void addAll(CallLog inner) {
        for (NestedCall call : inner.calls) {
            int firstEvent = events.size() + call.firstEvent();
            calls.add(new NestedCall(
                    call.caller(), call.contract(), call.name(), call.depth(), firstEvent, call.eventCount()));
        }
        events.addAll(inner.events);
    }

    /** Removes everything that was added after a mark. */
    void truncate(Mark mark) {
        events.subList(mark.events(), events.size()).clear();
        calls.subList(mark.calls(), calls.size()).clear();
    }
}
