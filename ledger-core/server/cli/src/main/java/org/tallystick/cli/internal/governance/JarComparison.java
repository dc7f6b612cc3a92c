package org.tallystick.cli.internal.governance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.contract.registry.Release;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * The result of comparing a proposal's code with a voter's own build.
 *
 * @param differences empty only if the proposal releases code and the voter's jar contains all of it
 */
record JarComparison(List<String> differences) {
    static JarComparison of(LedgerGovernance governance, List<Release> proposed, List<ContractCode> own) {
        List<Release> releases =
                proposed.stream().filter(release -> release.code().isPresent()).toList();
        if (releases.isEmpty()) {
            return new JarComparison(List.of("the proposal releases no code"));
        }
        List<String> differences = new ArrayList<>();
        for (Release release : releases) {
            differences(governance, release, own).forEach(line -> differences.add(release.name() + ": " + line));
        }
        return new JarComparison(differences);
    }

    private static List<String> differences(LedgerGovernance governance, Release release, List<ContractCode> own) {
        // If several proposals are open, the jar was packaged with each proposal's settings.
        Optional<Bytes> settings =
                governance.code(release.code().orElseThrow()).join().map(ContractCode::settings);
        return own.stream()
                .filter(code -> code.id().name().equals(release.name()))
                .max(Comparator.comparing(code -> settings.equals(Optional.of(code.settings()))))
                .map(code -> differences(governance, release.code().orElseThrow(), code))
                .orElse(List.of("your jar has no such contract"));
    }

    private static List<String> differences(LedgerGovernance governance, Hash proposed, ContractCode own) {
        List<String> lines = new ArrayList<>(governance.compare(proposed, own).join());
        governance
                .code(proposed)
                .join()
                .filter(code -> !code.settings().equals(own.settings()))
                .ifPresent(code -> {
                    lines.add("proposed settings: "
                            + LoadedCode.describeSettings(code).orElse("none"));
                    lines.add(
                            "your settings: " + LoadedCode.describeSettings(own).orElse("none"));
                });
        return lines;
    }

    boolean isSame() {
        return differences.isEmpty();
    }

    /** Returns the verdict and one line per difference. */
    String describe() {
        StringBuilder text =
                new StringBuilder(isSame() ? "Your jar has the same code." : "Your jar does NOT have the same code:");
        differences.forEach(line -> text.append("\n  ").append(SafeText.line(line)));
        return text.toString();
    }
}
