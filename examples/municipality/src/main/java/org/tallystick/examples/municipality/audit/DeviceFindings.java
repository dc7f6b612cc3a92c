package org.tallystick.examples.municipality.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.DeviceLog;
import org.tallystick.application.DeviceLog.DeviceOrigin;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Audit rules for the parents' phones: those that were contested, and those that did not come with a first letter. */
record DeviceFindings(Town town) {
    /** A dossier's newest version is never older than its devices, so the scan stops at the start of the year. */
    List<AuditFinding> of(AuditYear year) {
        List<AuditFinding> found = new ArrayList<>();
        Optional<Long> next = Optional.of(0L);
        while (next.isPresent()) {
            Dossiers.Page<DeviceLog> page = town.dossiers().newest(DeviceLog.class, next.get(), Dossiers.MAX_PAGE);
            List<Version<DeviceLog>> recent = page.versions().stream()
                    .filter(version -> !version.at().isBefore(year.start()))
                    .toList();
            recent.forEach(version -> found.addAll(findingsOf(version.value())));
            next = page.next().filter(any -> recent.size() == page.versions().size());
        }
        return found;
    }

    private List<AuditFinding> findingsOf(DeviceLog log) {
        List<AuditFinding> bare = Stream.concat(
                        log.contested().stream().map(at -> AuditFinding.of(FindingRule.DEVICE_CONTESTED, at)),
                        log.devices().stream()
                                .filter(device -> device.origin() != DeviceOrigin.LETTER)
                                .map(device -> AuditFinding.of(FindingRule.NEW_DEVICE, device.since())))
                .toList();
        List<AccountId> rights = bare.isEmpty() ? List.of() : new FamilyTrails(town).rightsOf(log.owner());
        return bare.stream()
                .map(finding -> finding.withAccounts(rights.stream()).withOrders(ordersOf(log, rights)))
                .toList();
    }

    /** The orders that issued letters for the rights before the device's first use. They name the officers. */
    private Stream<Hash> ordersOf(DeviceLog log, List<AccountId> rights) {
        String sql = """
                select d.order_ from ledger_entitlement_letter_issued_events e
                join ledger_approvals_step_done_events d on d.transaction_id = e.transaction_id
                where e.right_ = ? and e.block_time <= ? order by e.row_key desc limit 1""";
        return log.activated().or(log::contested).stream()
                .flatMap(at -> rights.stream()
                        .flatMap(right ->
                                town.kit().lists().select(sql, row -> Columns.hash(row, 1), right, at).stream()));
    }
}
