package org.tallystick.node.internal;

import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.code.DebugInformation;
import org.tallystick.internal.code.VersionRewriter;
import org.tallystick.model.ContractCode;

/** Compares the application's contracts with the code that a ledger runs. Methods block. */
public record ContractComparison(Ledger ledger) {
    /** Returns the active and pending versions, as of this node's latest block. */
    public Versions versions() {
        return ledger.genesis().lists(RegistryContract.ID)
                ? ledger.query(new RegistryContract.AllVersions()).join()
                : Versions.of(ledger.genesis());
    }

    /** Whether the ledger runs this code, apart from comments and a number that development mode has assigned. */
    public boolean isActive(ContractCode code) {
        return activeCode(code.id().name())
                .filter(active -> active.version() >= code.version())
                .filter(active ->
                        DebugInformation.isOnlyDifference(active, VersionRewriter.withVersion(code, active.version())))
                .isPresent();
    }

    /** Whether the ledger has run exactly this code. An earlier version is normal during a rolling deployment. */
    public boolean wasReleased(ContractCode code) {
        return ledger.state().versions(code.id()).join().stream()
                .map(Versions.ActiveVersion::code)
                .anyMatch(Optional.of(code.hash())::equals);
    }

    /** Returns the code of a contract's active version; empty if it has none, or is built in. */
    public Optional<ContractCode> activeCode(String name) {
        return versions().active().stream()
                .filter(active -> active.name().equals(name))
                .flatMap(active -> active.code().stream())
                .flatMap(hash -> ledger.governance().code(hash).join().stream())
                .findFirst();
    }
}
