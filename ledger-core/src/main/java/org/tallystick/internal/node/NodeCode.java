package org.tallystick.internal.node;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.MissingVersion;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.LedgerStore;

/** What a supervisor keeps about contract code from one node to the next. Safe for use by several threads. */
final class NodeCode {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCode.class);

    private final NodeConfig config;
    private final HostCopies hostCopies;
    private final OperatorConsent consent;
    private final HistorySkip historySkip;
    private volatile Optional<MissingVersion> resumingFrom = Optional.empty();

    NodeCode(NodeConfig config) {
        this.config = config;
        this.hostCopies = new HostCopies(
                config.genesis(), config.contracts(), config.code().hostCopies());
        this.consent = new OperatorConsent(
                config.code(), config.genesis(), new NodeId(config.nodeKey().publicKey()));
        this.historySkip = new HistorySkip(config.syncLimits());
    }

    /**
     * Loads the code in force for a node that is being opened.
     *
     * @throws LedgerException when code fails to load on a ledger without governors, who could replace it
     */
    CarriedContracts load(LedgerStore store, BlockState head) {
        Genesis genesis = config.genesis();
        LoadedVersions loaded =
                new LoadedVersions(genesis, consent.with(store), config.code().loader());
        CarriedContracts contracts = new CarriedContracts(genesis, config.contracts(), loaded, config.verifier());
        boolean hasRegistry = genesis.lists(RegistryContract.ID);
        Optional<MissingVersion> missing = contracts.missingAfter(head);
        if (missing.isPresent() && !hasRegistry) {
            throw new LedgerException("the code of " + missing.get().name() + " in the genesis cannot be loaded: "
                    + missing.get().problem().orElse(""));
        }
        for (Contract<?> copy : config.code().hostCopies()) {
            contracts
                    .reading(head)
                    .find(copy.id())
                    .flatMap(LoadedCode::codeOf)
                    .ifPresent(code -> warnIfEdited(copy, code));
        }
        return contracts;
    }

    /** A developer who edits a contract and starts again must hear that the edit does not run. */
    private static void warnIfEdited(Contract<?> copy, ContractCode inForce) {
        if (copy.version() == inForce.version() && CodePackager.isEdited(copy, inForce)) {
            LOG.warn(
                    "the application has other classes or settings for {} than the ledger, whose code {} runs;"
                            + " to change the rules, release the contract with a higher number",
                    inForce,
                    inForce.hash());
        }
    }

    private static Optional<MissingVersion> stoppedFor(NodeParts node) {
        return node.lifecycle().failure().orElse(null) instanceof Failure.VersionMissing stopped
                ? Optional.of(stopped.missing())
                : Optional.empty();
    }

    /** The version for whose acceptance a node has stopped. */
    Optional<MissingVersion> awaitedBy(NodeParts node) {
        return stoppedFor(node).or(() -> resumingFrom).filter(MissingVersion::awaitsConsent);
    }

    /** Runs the replacement of a stopped node. Its health stays as it was meanwhile, and does not blame the disk. */
    void whileResuming(NodeParts stopped, Runnable replacement) {
        resumingFrom = stoppedFor(stopped);
        try {
            replacement.run();
            LOG.info("the node no longer waits for code, and catches up");
        } finally {
            resumingFrom = Optional.empty();
        }
    }

    /** Whether a node has stopped for lack of a version, and another in its place would get further. */
    boolean shouldReplace(NodeParts node) {
        boolean isAccepted = awaitedBy(node)
                .flatMap(MissingVersion::code)
                .filter(consent::hasAccepted)
                .isPresent();
        return isAccepted || (stoppedFor(node).isPresent() && historySkip.begins(node));
    }

    HostCopies hostCopies() {
        return hostCopies;
    }

    OperatorConsent consent() {
        return consent;
    }

    HistorySkip historySkip() {
        return historySkip;
    }
}
