package org.tallystick.internal.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.mempool.MempoolLimits;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.internal.runtime.Tenant;
import org.tallystick.internal.sync.SyncLimits;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.Transport;

/**
 * Everything a node is made of. The public builder fills it in for production; the test kit puts in simulated parts.
 *
 * @param genesis the genesis
 * @param nodeKey the node's transport key
 * @param validatorKeys the voting keys, if this node may vote; two while one replaces the other
 * @param storage where the ledger is kept
 * @param transport how peers are reached
 * @param engine must be the one that the genesis names
 * @param contracts what runs from the host's classes: the built-in contracts, and further ones only in tests
 * @param verifier the signature rule
 * @param limits of the mempool
 * @param syncLimits when it catches up in which way
 * @param runtime makes time and threads for the node
 * @param code the application's typed clients, and the operator's consent to code
 */
public record NodeConfig(
        Genesis genesis,
        PrivateKey nodeKey,
        List<Signer> validatorKeys,
        Storage storage,
        Transport transport,
        ConsensusEngine engine,
        List<Contract<?>> contracts,
        SignatureVerifier verifier,
        MempoolLimits limits,
        SyncLimits syncLimits,
        RuntimeFactory runtime,
        CodePolicy code) {
    public NodeConfig {
        contracts = List.copyOf(contracts);
        validatorKeys = List.copyOf(validatorKeys);
    }

    /** A node for production: the operating system's threads, true signatures, the usual bounds. */
    public static NodeConfig production(
            Genesis genesis,
            Identity identity,
            List<Signer> furtherKeys,
            Storage storage,
            Transport transport,
            ConsensusEngine engine,
            CodePolicy code,
            SignatureProvider signatures,
            SyncLimits syncLimits,
            HostResources host,
            RuntimeFactory runtimes) {
        return new NodeConfig(
                genesis,
                identity.nodeKey(),
                Stream.concat(identity.validatorKey().map(signatures::signer).stream(), furtherKeys.stream())
                        .toList(),
                storage,
                transport,
                engine,
                host.builtInContracts(genesis, engine),
                host.verifier(signatures),
                MempoolLimits.DEFAULT,
                syncLimits,
                runtimes,
                code);
    }

    /** Makes the runtime of one node. */
    @FunctionalInterface
    public interface RuntimeFactory {
        /**
         * A runtime that this node owns and closes.
         *
         * @param name of the node, for its threads
         * @param uncaught receives everything that a task throws
         */
        NodeRuntime create(String name, Thread.UncaughtExceptionHandler uncaught);

        /** The ledger's part of a host that it shares with other ledgers. */
        default Optional<Tenant> tenant() {
            return Optional.empty();
        }

        /** The ledger has been closed. Idempotent. */
        default void release() {}

        /** See {@code LedgerOperations.newRuntime}. */
        default NodeRuntime forService(String name, Duration drain) {
            return tenant().map(shared -> shared.serviceRuntime(name, drain))
                    .orElseGet(() -> new SystemRuntime(name, (thread, thrown) -> {}, SystemRuntime.CLOCK, drain));
        }
    }

    /** Checks that the parts fit the genesis. */
    void check(NodeId self) {
        if (!engine.name().equals(genesis.engine())) {
            throw new LedgerException("this ledger runs the consensus engine " + genesis.engine()
                    + ", but the node was given " + engine.name());
        }
        if (!genesis.admits(self) && genesis.governance().isEmpty()) {
            throw new LedgerException("this ledger does not admit node " + self
                    + "; its key must be among the genesis' validators or nodes");
        }
        if (genesis.governance().isPresent() && !engine.supportsReconfiguration()) {
            throw new LedgerException("this ledger has governors, but the engine " + genesis.engine()
                    + " does not support changes of validators and parameters");
        }
        if (genesis.parameters().protocol() > Parameters.MAX_PROTOCOL) {
            throw new LedgerException(
                    "this ledger follows protocol " + genesis.parameters().protocol()
                            + ", and this version of Tallystick knows those up to " + Parameters.MAX_PROTOCOL
                            + "; use a later one");
        }
        try {
            engine.require(genesis.validators(), genesis.parameters());
            CarriedContracts.requireRunnable(genesis, contracts);
        } catch (IllegalArgumentException e) {
            throw new LedgerException(e.getMessage(), e);
        }
    }
}
