package org.tallystick.examples.municipality.care;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.RefusedCases.RefusedCase;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.Hash;

/**
 * Determines why a closed case is excluded from the next work statement. One invalid case fails the entire work statement, so
 * it must not be resubmitted with the others. Request-scoped.
 */
final class HeldCases {
    private final Kit kit;
    private final BilledCare billed;
    private final Map<Hash, RefusedCases> rejections = new HashMap<>();

    HeldCases(Kit kit, BilledCare billed) {
        this.kit = kit;
        this.billed = billed;
    }

    /**
     * Returns the fault that this node finds in a line, or that the insurer's node found in an identical line.
     *
     * @param last the last statement that has named its case
     * @param others the lines that would go with it
     */
    Optional<LineFault> faultOf(CareLine line, Optional<Hash> last, List<CareLine> others) {
        List<CareLine> lines = Stream.concat(others.stream(), Stream.of(line)).toList();
        return new CareAudit(kit, billed, List.of())
                .faultOfHours(line, new CareBill(Hash.ZERO, kit.organisation(), lines))
                .or(() -> last.filter(work -> wasDisputedWith(billed.work(work), line))
                        .flatMap(work -> rejections
                                .computeIfAbsent(work, this::rejectedIn)
                                .faultOf(line.careCase())));
    }

    private boolean wasDisputedWith(WorkRow work, CareLine line) {
        return work.objection()
                        .filter(objection -> objection.ground() == DisputeGround.LINES_DIFFER)
                        .isPresent()
                && billed.ownCopy(work)
                        .filter(bill -> bill.lines().contains(line))
                        .isPresent();
    }

    /** While the insurer's response is unreadable, all cases of that work statement are held. */
    private RefusedCases rejectedIn(Hash id) {
        WorkRow work = billed.work(id);
        try {
            return kit.dossiersOf(work.client().name())
                    .find(RefusedCases.idOf(id), RefusedCases.class)
                    .map(Version::value)
                    .orElse(new RefusedCases(id, List.of()));
        } catch (LedgerBusyException away) {
            return new RefusedCases(
                    id,
                    work.entry().cases().stream()
                            .map(careCase -> new RefusedCase(careCase, LineFault.UNREACHABLE))
                            .toList());
        }
    }
}
