package org.tallystick;

import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.model.SafeText;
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
                    .flatMap(contract -> comparison.advice(contract).stream())
                    .toList();
            current.stream().filter(advice -> !warnings.contains(advice)).forEach(UnreleasedContracts::warn);
            warnings = current;
            comparedVersions = active;
        }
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
