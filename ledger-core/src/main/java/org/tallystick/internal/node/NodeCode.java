package org.tallystick.internal.node;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.AsyncContractLog;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CodeConsent;
import org.tallystick.internal.execution.ContractLog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.execution.MissingVersion;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.mempool.TransactionValidator;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.support.ThrottledLogger;

/** The supervisor's contract code state that survives node restarts. Thread-safe. */
final class NodeCode {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NodeCode.class);

    private final NodeConfig config;
    private final ClientCodecs clientCodecs;
    private final OperatorConsent consent;
    private final SnapshotFallback snapshotFallback;
    private volatile Optional<Finding> resumingFrom = Optional.empty();

    NodeCode(NodeConfig config) {
        this.config = config;
        this.clientCodecs = new ClientCodecs(
                config.genesis(), config.contracts(), config.code().hostCopies());
        this.consent = new OperatorConsent(
                config.code(),
                config.genesis(),
                new NodeId(config.nodeKey().publicKey()),
                config.watermarks().directory());
        this.snapshotFallback = new SnapshotFallback(config.syncLimits());
    }

    /**
     * Loads the active code for a starting node.
     *
     * @throws LedgerException if code fails to load and the ledger has no governors who could replace it
     */
    ContractResolver load(LedgerStore store, BlockState head, NodeRuntime runtime) {
        Genesis genesis = config.genesis();
        LoadedVersions loaded = new LoadedVersions(
                genesis,
                new ReplayConsent(consent.with(store), store),
                config.code().loader());
        ContractLog log = new AsyncContractLog(
                runtime.callbacks("contract-log"),
                runtime::nanoTime,
                config.code().logsStackTraces());
        ContractResolver contracts = new ContractResolver(genesis, config.contracts(), loaded, config.verifier(), log);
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

    /** Returns contracts for executing old blocks again. They log nothing, and include the predecessors of the active versions. */
    ContractResolver forReplay(LedgerStore store, FinalChain chain) {
        CodeConsent replayConsent = new ReplayConsent(consent.with(store), store);
        try (ChainView view = chain.view()) {
            replayConsent.learnActiveVersions(view::state);
        }
        LoadedVersions loaded = new LoadedVersions(
                config.genesis(), replayConsent, config.code().loader());
        return new ContractResolver(config.genesis(), config.contracts(), loaded, config.verifier());
    }

    /** Warns a developer who has edited a contract and restarted that the edited code does not run. */
    private static void warnIfEdited(Contract<?> copy, ContractCode activeCode) {
        if (copy.version() == activeCode.version() && CodePackager.isEdited(copy, activeCode)) {
            LOG.warn(
                    "the application's classes or settings for {} differ from the ledger's active code {}, which"
                            + " runs until the edit is released: by development mode, or with a higher version number",
                    activeCode,
                    activeCode.hash());
        }
    }

    static boolean isMissingVersion(Finding failure) {
        return failure.cause() == Cause.AWAITING_CONSENT || failure.cause() == Cause.OTHER_VERSION;
    }

    private static Optional<Finding> stoppedFor(NodeParts node) {
        return node.lifecycle().failure().filter(NodeCode::isMissingVersion);
    }

    /** Returns the version for which a stopped node awaits consent. */
    Optional<Finding> awaitedBy(NodeParts node) {
        return stoppedFor(node).or(() -> resumingFrom).filter(failure -> failure.cause() == Cause.AWAITING_CONSENT);
    }

    /**
     * Returns the code that the operator's governor approves with a transaction, if the node has stopped for lack of consent.
     * Such a node executes no blocks, so it authenticates the approval itself, against its last state.
     */
    List<Hash> approvedWhileStopped(NodeParts node, SignedTransaction signed) {
        Transaction body = signed.body();
        if (!body.contract().equals(GovernanceContract.ID)
                || !consent.governor().equals(Optional.of(body.sender()))
                || resumingFrom.isPresent()
                || awaitedBy(node).isEmpty()) {
            return List.of();
        }
        Optional<Hash> proposal = GovernanceState.approvedProposal(body.call());
        try (ChainView view = node.chain().view()) {
            StateReads state = view::state;
            Parameters parameters = view.head().epochInfo().config().parameters();
            EncodedTransaction encoded = EncodedTransaction.of(signed);
            TransactionValidator validator = node.admission().validator();
            boolean isAuthentic = proposal.isPresent()
                    && validator.fitsBlock(encoded, parameters)
                    && new AccountValidator(parameters)
                            .check(signed, state, node.clock().now())
                            .filter(violation -> !(violation instanceof Violation.SequenceGap))
                            .isEmpty()
                    && validator.allSignaturesValid(List.of(encoded));
            if (!isAuthentic) {
                return List.of();
            }
            return RegistryState.releasesOf(state.of(RegistryContract.ID), proposal.get()).stream()
                    .flatMap(release -> release.code().stream())
                    .filter(hash -> !consent.hasAccepted(hash))
                    .toList();
        }
    }

    /** Replaces a stopped node. The health status is unchanged in the meantime, and does not report a disk failure. */
    void whileResuming(NodeParts stopped, Runnable replacement) {
        resumingFrom = stoppedFor(stopped);
        try {
            replacement.run();
            LOG.info("the node is no longer waiting for contract code; catching up");
        } finally {
            resumingFrom = Optional.empty();
            snapshotFallback.onReplaced();
        }
    }

    /** Returns whether a stopped node will still ask its peers for a snapshot, which may spare it the consent. */
    boolean maySkipConsent(NodeParts stopped) {
        return snapshotFallback.isPending(stopped);
    }

    /** Returns whether a node has stopped for a missing version, and a restarted node could make progress. */
    boolean shouldReplace(NodeParts node) {
        boolean isAccepted = awaitedBy(node)
                .flatMap(failure -> failure.detail("code"))
                .map(Hash::fromHex)
                .filter(consent::hasAccepted)
                .isPresent();
        return isAccepted || (stoppedFor(node).isPresent() && snapshotFallback.shouldTryAfterStop(node));
    }

    ClientCodecs clientCodecs() {
        return clientCodecs;
    }

    OperatorConsent consent() {
        return consent;
    }

    SnapshotFallback snapshotFallback() {
        return snapshotFallback;
    }
}
