package org.tallystick.contract.attachments;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;

/** The attachment registry's counters. */
record AttachmentCounters(StateValue<Totals> value) {
    Totals get(StateReader state) {
        return value.get(state).orElse(new Totals(0, 0, 0));
    }

    /** Returns the new entry's number (0-based). */
    long countEntry(CallContext context) {
        Totals old = get(context);
        value.set(context, new Totals(old.entries() + 1, old.orders(), old.turns()));
        return old.entries();
    }

    /** Returns the new order's number (1-based). */
    long countOrder(CallContext context) {
        Totals old = get(context);
        value.set(context, new Totals(old.entries(), old.orders() + 1, old.turns()));
        return old.orders() + 1;
    }

    /** Returns the next activation sequence number, counted from 1. */
    long countTurn(CallContext context) {
        Totals old = get(context);
        value.set(context, new Totals(old.entries(), old.orders(), old.turns() + 1));
        return old.turns() + 1;
    }
}
