package org.tallystick;

import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.ContractCode;
import org.tallystick.model.SafeText;
import org.tallystick.node.internal.ContractComparison;
import org.tallystick.support.ThrottledLogger;

/** Reports the application's contracts that the ledger does not run, in the log and the node's health. Thread-safe. */
final class UnreleasedContracts implements LedgerService {
    private final List<Contract<?>> contracts;
    private volatile List<String> warnings = List.of();
    private List<Versions.ActiveVersion> comparedVersions = List.of(); // guarded by this

    UnreleasedContracts(List<Contract<?>> contracts) {
        this.contracts = contracts;
    }

    /** Compares the contracts again if the active versions have changed. Blocks; call it only once the node has caught up. */
    synchronized void refresh(Ledger ledger) {
        if (contracts.isEmpty()) {
            return;
        }
        ContractComparison comparison = new ContractComparison(ledger);
        List<Versions.ActiveVersion> active = comparison.versions().active();
        if (!active.equals(comparedVersions)) {
            List<String> current = contracts.stream()
                    .flatMap(contract -> advice(comparison, contract).stream())
                    .toList();
            current.stream().filter(advice -> !warnings.contains(advice)).forEach(UnreleasedContracts::warn);
            warnings = current;
            comparedVersions = active;
        }
    }

    /** Returns how to release a new or edited contract; empty if the ledger runs it, or has run it before. */
    private static Optional<String> advice(ContractComparison comparison, Contract<?> contract) {
        String name = contract.getClass().getSimpleName();
        Optional<ContractCode> code;
        try {
            code = ContractRefs.of(contract).code();
        } catch (IllegalArgumentException e) {
            return Optional.of("The ledger does not run the application's " + name
                    + ", which must be fixed before it can be released: " + e.getMessage());
        }
        if (code.isEmpty() || comparison.isActive(code.get()) || comparison.wasReleased(code.get())) {
            return Optional.empty();
        }
        int active = comparison.versions().versionOf(contract.id().name());
        String finding = active == 0
                ? "The application's " + name + " is not on the ledger."
                : "The application's " + name + " differs from version " + active + ", which the ledger runs.";
        String firstStep = contract.version() > active ? "" : " set its version to " + (active + 1) + ", and";
        return Optional.of(finding + " To release it," + firstStep + " call ledger.release(new " + name
                + "()).join(), or run tallystick propose release JAR. While you develop, open the ledger with"
                + " Tallystick.builder(directory).development(true).");
    }

    /** Uses the JDK's logger if SLF4J has no backend, as in a first program, where an edit would seem to be ignored. */
    static void warn(String message) {
        if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
            System.getLogger(UnreleasedContracts.class.getName())
                    .log(System.Logger.Level.WARNING, SafeText.lines(message));
        } else {
            ThrottledLogger.of(UnreleasedContracts.class).warn("{}", SafeText.lines(message));
        }
    }

    @Override
    public List<String> warnings() {
        return warnings;
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public void close() {}
}
