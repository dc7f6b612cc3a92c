package org.tallystick.examples.municipality.care;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.WriteRequest;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.EraseCareCase;
import org.tallystick.model.Hash;

/** Erases a case, with four-eyes approval by the care office. */
record CaseErasures(Kit kit, CareCases cases, BilledCare billed, CarerSchedule schedule, CareLetters letters) {
    OrderKind kind() {
        return OrderKind.of("erase-care", CarePart.OFFICE).notes(this::notes);
    }

    /** Hours that the insurer still owes or has overpaid must be settled first. */
    Orders.Draft prepare(EraseCareCase erase, WriteRequest request) {
        StoredCase kept = cases.get(erase.id());
        CareCase care = kept.now();
        Billing billing = billed.of(care);
        Operation.require(!billing.isUnderWay(), "CareBeingBilled");
        boolean isSettled = care.log().open().isEmpty() && care.log().counted() == billing.quarters();
        Operation.require(isSettled || care.course().phase() == Phase.ON_PAPER, "CareNotSettled");
        Operation.require(!care.consent().isContested() || billing.rounds() == 0, "ContestedCareNotCredited");
        // otherwise the task archives it later, which invalidates the order
        if (care.course().phase() == Phase.CLOSED) {
            kept.save(care.in(Phase.DONE), request);
        }
        schedule.retainShiftsOf(kept, request);
        List<Hash> ids = new ArrayList<>(List.of(erase.id()));
        if (letters.latest(erase.id()).isPresent() || letters.hasDraft(erase.id())) {
            ids.add(letters.idOf(erase.id()));
        }
        kit.notifications().find(erase.id()).ifPresent(mailbox -> ids.add(mailbox.id()));
        care.course()
                .departure()
                .flatMap(departure -> kit.dossiers().find(Handovers.idOf(departure.code()), Handover.class))
                .ifPresent(handover -> ids.add(handover.id()));
        return request.prepare(kind(), kit.dossiers().erasure(ids));
    }

    /** The note outlives the case, so it uses a number rather than a name. */
    private List<Note> notes(Orders.Content order) {
        return order.erasures().stream()
                .limit(1)
                .map(id -> Note.warning("ErasesCare", "id", id.shortHex()))
                .toList();
    }
}
