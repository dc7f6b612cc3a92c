package org.tallystick.node.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.ContractJar;
import org.tallystick.internal.code.InvalidCodeException;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.ContractCode;

/**
 * A contract in a jar, whose defaults never silently take the place of settings on the ledger.
 *
 * @param given the fields of its settings that were typed
 */
record JarContract(ContractJar jar, String mainClass, Map<?, ?> given) {
    /** Its code under each of the ledger's settings that are its own; else under those that were typed, or its defaults. */
    List<ContractCode> packaged(List<LedgerSettings> onLedger) {
        List<LedgerSettings> ofClass = onLedger.stream()
                .filter(settings -> settings.mainClass().equals(mainClass))
                .toList();
        List<String> misfits = new ArrayList<>();
        List<ContractCode> kept = keeping(ofClass, misfits);
        if (!kept.isEmpty()) {
            return kept;
        }
        ContractCode alone = withoutLedger(misfits);
        if (alone.settings().size() == 0) {
            return List.of(alone);
        }
        // Only now is its name known, and its class may have had another.
        List<LedgerSettings> ofName = onLedger.stream()
                .filter(settings -> settings.contract().equals(alone.id().name()))
                .toList();
        misfits.clear();
        kept = keeping(ofName, misfits);
        if (kept.isEmpty() && !ofName.isEmpty() && given.isEmpty()) {
            misfits.add("its defaults would replace the settings on the ledger; give each field with --set");
            throw new InvalidCodeException(mainClass, misfits);
        }
        return kept.isEmpty() ? List.of(alone) : kept;
    }

    private List<ContractCode> keeping(List<LedgerSettings> candidates, List<String> misfits) {
        List<ContractCode> kept = new ArrayList<>();
        for (LedgerSettings settings : candidates) {
            try {
                ContractCode code = CodePackager.ofJar(jar, mainClass, Optional.of(settings.with(given)));
                if (code.id().name().equals(settings.contract()) && !kept.contains(code)) {
                    kept.add(code);
                }
            } catch (InvalidCodeException e) {
                misfits.addAll(e.problems());
                misfits.add("the ledger has the settings " + JsonText.compact(settings.values()));
            }
        }
        return kept;
    }

    private ContractCode withoutLedger(List<String> misfits) {
        try {
            return CodePackager.ofJar(
                    jar, mainClass, given.isEmpty() ? Optional.empty() : Optional.of(JsonText.compact(given)));
        } catch (InvalidCodeException e) {
            misfits.addAll(e.problems());
            throw new InvalidCodeException(
                    mainClass, misfits.stream().distinct().toList());
        }
    }
}
