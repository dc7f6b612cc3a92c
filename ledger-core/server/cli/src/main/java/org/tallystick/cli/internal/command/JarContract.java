package org.tallystick.cli.internal.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.JsonText;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.ContractJar;
import org.tallystick.internal.code.InvalidCodeException;
import org.tallystick.model.ContractCode;

/**
 * A contract in a jar. Its defaults never silently replace on-chain settings.
 *
 * @param given the settings fields given on the command line
 */
record JarContract(ContractJar jar, String mainClass, Map<?, ?> given) {
    /** Packages the contract with each matching set of on-chain settings, or else with the given or default settings. */
    List<ContractCode> packaged(List<LedgerSettings> onLedger) {
        List<LedgerSettings> ofClass = onLedger.stream()
                .filter(settings -> settings.mainClass().equals(mainClass))
                .toList();
        List<String> mismatches = new ArrayList<>();
        List<ContractCode> kept = withLedgerSettings(ofClass, mismatches);
        if (!kept.isEmpty()) {
            return kept;
        }
        ContractCode alone = withoutLedger(mismatches);
        if (alone.settings().size() == 0) {
            return List.of(alone);
        }
        // The contract name is known only now, and its class may have been renamed.
        List<LedgerSettings> ofName = onLedger.stream()
                .filter(settings -> settings.contract().equals(alone.id().name()))
                .toList();
        mismatches.clear();
        kept = withLedgerSettings(ofName, mismatches);
        if (kept.isEmpty() && !ofName.isEmpty() && given.isEmpty()) {
            mismatches.add("its defaults would replace the settings on the ledger; give each field with --set");
            throw new InvalidCodeException(mainClass, mismatches);
        }
        return kept.isEmpty() ? List.of(alone) : kept;
    }

    private List<ContractCode> withLedgerSettings(List<LedgerSettings> candidates, List<String> mismatches) {
        List<ContractCode> kept = new ArrayList<>();
        for (LedgerSettings settings : candidates) {
            try {
                ContractCode code = CodePackager.ofJar(jar, mainClass, Optional.of(settings.with(given)));
                if (code.id().name().equals(settings.contract()) && !kept.contains(code)) {
                    kept.add(code);
                }
            } catch (InvalidCodeException e) {
                mismatches.addAll(e.problems());
                mismatches.add("the ledger has the settings " + JsonText.compact(settings.values()));
            }
        }
        return kept;
    }

    private ContractCode withoutLedger(List<String> mismatches) {
        try {
            return CodePackager.ofJar(
                    jar, mainClass, given.isEmpty() ? Optional.empty() : Optional.of(JsonText.compact(given)));
        } catch (InvalidCodeException e) {
            mismatches.addAll(e.problems());
            throw new InvalidCodeException(
                    mainClass, mismatches.stream().distinct().toList());
        }
    }
}
