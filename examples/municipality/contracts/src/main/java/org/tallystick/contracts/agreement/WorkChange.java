package org.tallystick.contracts.agreement;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkTrail;

/** Builds the updated row of a work statement within one call. {@link WorkStatementStore} writes it. */
final class WorkChange {
    private final WorkRow before;
    private final WorkState state;
    private Optional<Signoff> approver;
    private Optional<Instant> acknowledged;
    private Optional<Instant> noticed;
    private Optional<Signoff> decider;
    private Optional<Instant> decided;
    private Optional<Objection> objection;
    private Optional<Instant> due = Optional.empty();
    private Optional<InvoiceId> invoice;
    private List<PricedItem> credited;

    /** Starts from the same row in another state, with no scheduled task. */
    WorkChange(WorkRow before, WorkState state) {
        this.before = before;
        this.state = state;
        this.approver = before.trail().approver();
        this.acknowledged = before.trail().acknowledged();
        this.noticed = before.trail().noticed();
        this.decider = before.trail().decider();
        this.decided = before.trail().decided();
        this.objection = before.objection();
        this.invoice = before.invoice();
        this.credited = before.credited();
    }

    WorkChange approvedBy(Signoff person) {
        approver = Optional.of(person);
        return this;
    }

    WorkChange acknowledgedAt(Instant time) {
        acknowledged = Optional.of(time);
        return this;
    }

    WorkChange noticedAt(Instant time) {
        noticed = Optional.of(time);
        return this;
    }

    WorkChange decided(Optional<Signoff> person, Instant time) {
        decider = person;
        decided = Optional.of(time);
        return this;
    }

    WorkChange objecting(Objection ground) {
        objection = Optional.of(ground);
        return this;
    }

    WorkChange dueAt(Instant time) {
        due = Optional.of(time);
        return this;
    }

    WorkChange billedOn(InvoiceId id) {
        invoice = Optional.of(id);
        return this;
    }

    WorkChange credited(List<PricedItem> items) {
        credited = items;
        return this;
    }

    WorkRow before() {
        return before;
    }

    WorkRow after() {
        return new WorkRow(
                before.entry(),
                before.client(),
                before.supplier(),
                before.host(),
                before.priced(),
                before.amount(),
                before.corrects(),
                state,
                new WorkTrail(before.trail().preparer(), approver, acknowledged, noticed, decider, decided),
                objection,
                due,
                invoice,
                credited);
    }
}
