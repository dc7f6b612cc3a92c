package org.tallystick.examples.municipality.care;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.work.LineFault;
import org.tallystick.examples.municipality.work.LineKind;
import org.tallystick.examples.municipality.work.Timesheet;
import org.tallystick.model.Hash;

/** The lines of statements of care. The screens of statements show only their total. For one thread. */
public final class CareLines implements LineKind {
    private final Kit kit;
    private final BilledCare billed;

    /** What has been read from suppliers, by the id of its statement. */
    private final Map<Hash, CareBill> received = new HashMap<>();

    /** For one request, or one round of a task. */
    public CareLines(Organisation organisation) {
        this.kit = organisation.kit();
        this.billed = new BilledCare(kit);
    }

    @Override
    public boolean covers(WorkRow work) {
        return !work.entry().cases().isEmpty();
    }

    @Override
    public Optional<LineFault> faultOf(WorkRow work) {
        WorkEntry entry = work.entry();
        Optional<CareBill> own = billed.ownCopy(work);
        Optional<CareBill> bill = own.or(() -> kit.dossiersOf(work.host())
                .find(entry.dossier(), CareBill.class)
                .map(Version::value));
        if (bill.isEmpty()) {
            return Optional.of(LineFault.MISSING);
        } else if (!bill.get().commitment().equals(entry.lines())) {
            return Optional.of(LineFault.CHANGED);
        } else if (own.isEmpty()) {
            received.put(entry.id(), bill.get());
        }
        return work.state().isOpen() ? new CareAudit(kit, billed).faultOf(bill.get(), work) : Optional.empty();
    }

    @Override
    public List<Edit<?>> copiesOf(List<WorkRow> works) {
        return works.stream()
                .flatMap(work -> Stream.ofNullable(received.get(work.entry().id())))
                .<Edit<?>>map(Edit::create)
                .toList();
    }

    @Override
    public Optional<Timesheet> sheetOf(WorkRow work) {
        return Optional.of(new Timesheet(Hash.ZERO, "", "", List.of()));
    }
}
