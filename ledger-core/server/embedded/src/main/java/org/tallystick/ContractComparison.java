package org.tallystick;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.DebugInformation;
import org.tallystick.internal.code.VersionRewriter;
import org.tallystick.model.ContractCode;

/** Compares the application's contracts with the code that a ledger runs. Methods block. */
record ContractComparison(Ledger ledger) {
    Versions versions() {
        return ledger.genesis().lists(RegistryContract.ID)
                ? ledger.query(new RegistryContract.AllVersions()).join()
                : Versions.of(ledger.genesis());
    }

    /** Whether the ledger runs this code, apart from comments and a number that development mode has assigned. */
    boolean isActive(ContractCode code) {
        return versions().active().stream()
                .filter(active -> active.name().equals(code.id().name()) && active.version() >= code.version())
                .flatMap(active -> active.code().stream())
                .flatMap(hash -> ledger.governance().code(hash).join().stream())
                .anyMatch(active ->
                        DebugInformation.isOnlyDifference(active, VersionRewriter.withVersion(code, active.version())));
    }

    /** Returns how to release a new or edited contract; empty if the ledger runs it, or has run it before. */
    Optional<String> advice(Contract<?> contract) {
        String name = contract.getClass().getSimpleName();
        Optional<ContractCode> code;
        try {
            code = ContractRefs.of(contract).code();
        } catch (IllegalArgumentException e) {
            return Optional.of("The ledger does not run the application's " + name
                    + ", which must be fixed before it can be released: " + e.getMessage());
        }
        if (code.isEmpty() || isActive(code.get()) || wasReleased(code.get())) {
            return Optional.empty();
        }
        int active = versions().versionOf(contract.id().name());
        String finding = active == 0
                ? "The application's " + name + " is not on the ledger."
                : "The application's " + name + " differs from version " + active + ", which the ledger runs.";
        String firstStep = contract.version() > active ? "" : " set its version to " + (active + 1) + ", and";
        return Optional.of(finding + " To release it," + firstStep + " call ledger.release(new " + name
                + "()).join(), or run tallystick propose release JAR. While you develop, open the ledger with"
                + " Tallystick.builder(directory).development(true).");
    }

    /** An earlier version is normal during a rolling deployment. */
    private boolean wasReleased(ContractCode code) {
        List<Versions.ActiveVersion> all = ledger.state().versions(code.id()).join();
        return all.stream().map(Versions.ActiveVersion::code).anyMatch(Optional.of(code.hash())::equals);
    }
}
