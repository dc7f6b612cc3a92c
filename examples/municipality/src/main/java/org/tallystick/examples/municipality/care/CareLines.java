package org.tallystick.examples.municipality.care;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.care.RefusedCases.RefusedCase;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.LineKind;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.model.Hash;

/** The line type for care work statements, whose screens show only the total. Not thread-safe. */
public final class CareLines implements LineKind {
    private final Kit kit;
    private final BilledCare billed;
    private final LetterAddresses letterAddresses;

    /** Cache of bills read from suppliers, by work statement id. */
    private final Map<Hash, CareBill> received = new HashMap<>();

    /** Validated lines of open work statements. A single verdict can accept several before any has been copied. */
    private final Map<Hash, CareBill> validated = new HashMap<>();

    private final Map<Hash, RefusedCases> rejected = new HashMap<>();

    /** Creates an instance scoped to one request or one task run. */
    public CareLines(Organisation organisation) {
        this.kit = organisation.kit();
        this.billed = new BilledCare(kit);
        this.letterAddresses = new LetterAddresses(kit, organisation.policyRegister());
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
        return work.state().isOpen()
                ? CareAudit.faultOfBill(bill.get(), work).or(() -> faultOfCases(bill.get(), work))
                : Optional.empty();
    }

    private Optional<LineFault> faultOfCases(CareBill bill, WorkRow work) {
        Hash id = work.entry().id();
        List<RefusedCase> cases = new ArrayList<>(
                new CareAudit(kit, billed, List.copyOf(validated.values())).rejectedCasesOf(bill, work));
        // The insurer copies only valid lines, so it scans its policies once for each work statement.
        if (received.containsKey(id)) {
            Set<Hash> unconfirmed = letterAddresses.unconfirmedCases(bill.lines());
            List<Hash> refused = cases.stream().map(RefusedCase::careCase).toList();
            bill.cases().stream()
                    .filter(careCase -> unconfirmed.contains(careCase) && !refused.contains(careCase))
                    .forEach(careCase -> cases.add(new RefusedCase(careCase, LineFault.CARE_OTHER_ADDRESS)));
        }
        if (cases.isEmpty()) {
            validated.put(id, bill);
        } else {
            rejected.put(id, new RefusedCases(id, cases));
        }
        return cases.stream().map(RefusedCase::fault).findFirst();
    }

    @Override
    public List<Edit<?>> findingsOf(List<WorkRow> works) {
        List<Edit<?>> findings = new ArrayList<>();
        for (WorkRow work : works) {
            RefusedCases cases = rejected.get(work.entry().id());
            Hash dossier = RefusedCases.idOf(work.entry().id());
            if (cases != null
                    && kit.dossiers().find(dossier, RefusedCases.class).isEmpty()) {
                findings.add(Edit.create(dossier, cases).sharedWith(work.host()));
            }
        }
        return findings;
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
