package org.tallystick.examples.municipality.care;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.register.PolicyRegister;
import org.tallystick.model.Hash;

/**
 * The insurer's check that a mother's letters went to an address of her policy. The care organisation enters that address, so
 * without this check its staff could have the code sent to themselves.
 */
record LetterAddresses(Kit kit, PolicyRegister policies) {
    /** How many disputes are checked again, newest first. */
    private static final int MAX_DISPUTES = 200;

    /** Returns the cases that add hours, and have a used letter whose address the policy does not have. */
    Set<Hash> unconfirmedCases(List<CareLine> lines) {
        Map<String, Set<String>> known = addressesOf(lines);
        return lines.stream()
                .filter(line -> !isConfirmed(line, known))
                .map(CareLine::careCase)
                .collect(Collectors.toSet());
    }

    private Map<String, Set<String>> addressesOf(List<CareLine> lines) {
        return policies.addressesOf(
                lines.stream().map(line -> line.signed().insured()).collect(Collectors.toSet()));
    }

    private static boolean isConfirmed(CareLine line, Map<String, Set<String>> known) {
        Set<Hash> hashes = known.getOrDefault(line.signed().insured(), Set.of()).stream()
                .map(address -> CareHashes.address(line.signed().salt(), address))
                .collect(Collectors.toSet());
        return line.billed() < 0 || hashes.containsAll(line.addresses());
    }

    /** Withdraws the refusal of each case whose addresses the policy has by now, so that it is billed again. */
    void releaseConfirmed(Clerk clerk) {
        Map<Version<RefusedCases>, List<CareLine>> refused = new LinkedHashMap<>();
        for (Version<RefusedCases> dispute :
                kit.dossiers().newest(RefusedCases.class, 0, MAX_DISPUTES).versions()) {
            refused.put(dispute, linesRefusedForAddress(dispute.value()));
        }
        List<CareLine> lines = refused.values().stream().flatMap(List::stream).toList();
        if (lines.isEmpty()) {
            return;
        }
        Map<String, Set<String>> known = addressesOf(lines);
        Clerk.forEach(List.copyOf(refused.keySet()), dispute -> {
            List<Hash> confirmed = refused.get(dispute).stream()
                    .filter(line -> isConfirmed(line, known))
                    .map(CareLine::careCase)
                    .toList();
            if (!confirmed.isEmpty()) {
                String supplier = workOf(dispute.value()).host();
                clerk.file(dispute.revise(dispute.value().without(confirmed)).sharedWith(supplier));
            }
        });
    }

    /** The insurer keeps no copy of disputed lines. If the supplier's node is away, they wait for the next run. */
    private List<CareLine> linesRefusedForAddress(RefusedCases dispute) {
        List<Hash> cases = dispute.with(LineFault.CARE_OTHER_ADDRESS);
        if (cases.isEmpty()) {
            return List.of();
        }
        WorkRow work = workOf(dispute);
        try {
            return kit.dossiersOf(work.host()).find(work.entry().dossier(), CareBill.class).stream()
                    .flatMap(bill -> bill.value().lines().stream())
                    .filter(line -> cases.contains(line.careCase()))
                    .toList();
        } catch (LedgerBusyException away) {
            return List.of();
        }
    }

    private WorkRow workOf(RefusedCases dispute) {
        return new BilledCare(kit).work(dispute.work());
    }
}
