package org.tallystick.examples.municipality.care;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.CaseBilling;
import org.tallystick.contracts.agreement.CareRecords.CaseOf;
import org.tallystick.contracts.agreement.CareRecords.CaseStanding;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.model.Hash;

/**
 * Computes how much of a case has been billed, from the ledger and local copies of the work statement lines. Used by both
 * parties.
 */
record BilledCare(Kit kit) {
    /** The work statement points to the supplier's copy. The insurer may have two copies if its background task raced with a user. */
    Optional<CareBill> ownCopy(WorkRow work) {
        Optional<Version<CareBill>> own = work.host().equals(kit.organisation())
                ? kit.dossiers().find(work.entry().dossier(), CareBill.class)
                : kit.dossiers().lookup(CareBill.BY_COMMITMENT, work.entry().lines()).stream()
                        .findFirst();
        return own.map(Version::value);
    }

    WorkRow work(Hash id) {
        return kit.query(new WorkOf(id)).orElseThrow();
    }

    CaseStanding standingOf(CareCase care) {
        return kit.query(new CaseOf(new CareKey(kit.organisation(), care.ids().onLedger())));
    }

    Billing of(CareCase care) {
        List<CaseBilling> standing = standingOf(care).standing();
        List<CaseBilling> accepted = standing.stream()
                .filter(billing -> isAccepted(work(billing.work())))
                .toList();
        int quarters = linesOf(care.ids().onLedger(), accepted).stream()
                .mapToInt(CareLine::billed)
                .sum();
        return new Billing(accepted.size(), quarters, accepted.size() < standing.size());
    }

    /** A work statement disputed or withdrawn since the status was read is also no longer open. */
    private static boolean isAccepted(WorkRow work) {
        return work.state() == WorkState.ACCEPTED || work.state() == WorkState.BILLED;
    }

    /** Returns a case's lines from the given work statements, in order, where available on this node. */
    List<CareLine> linesOf(Hash careCase, List<CaseBilling> billings) {
        return billings.stream()
                .flatMap(billing -> ownCopy(work(billing.work())).stream())
                .flatMap(bill -> bill.lines().stream())
                .filter(line -> line.careCase().equals(careCase))
                .toList();
    }
}
