package org.tallystick.internal.node;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.runtime.RuntimeFactory;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.internal.node.tenant.HostResources;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.FaultModel;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.Transport;

/**
 * The configuration and components of a node. The public builder supplies production components; the test kit supplies
 * simulated ones.
 *
 * @param genesis the genesis
 * @param nodeKey the node's transport key
 * @param validatorKeys the voting keys, if this node may vote; two during key rotation
 * @param storage the storage backend
 * @param transport the peer-to-peer transport
 * @param engine the consensus engine; must match the genesis
 * @param contracts contracts that run from the class path: the built-in ones, and others only in tests
 * @param verifier the signature verifier
 * @param signatures signs for the application's accounts
 * @param limits the mempool limits
 * @param syncLimits the settings for block and snapshot sync
 * @param runtime provides the node's clock and threads
 * @param code the application's typed clients, and the operator's consent to code
 * @param watermarks the double-sign protection
 * @param heapBytes the maximum heap, which bounds the buffers that peers and clients can fill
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
        SignatureProvider signatures,
        MempoolLimits limits,
        SyncLimits syncLimits,
        RuntimeFactory runtime,
        CodePolicy code,
        WatermarkConfig watermarks,
        long heapBytes) {
    public NodeConfig {
        contracts = List.copyOf(contracts);
        validatorKeys = List.copyOf(validatorKeys);
    }

    /** Creates a configuration for tests, whose signing watermark is held in memory and whose limits ignore the JVM's heap. */
    public NodeConfig(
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
        this(
                genesis,
                nodeKey,
                validatorKeys,
                storage,
                transport,
                engine,
                contracts,
                verifier,
                SignatureProvider.PORTABLE,
                limits,
                syncLimits,
                runtime,
                code,
                WatermarkConfig.inMemory(),
                Long.MAX_VALUE);
    }

    /** Creates a production configuration, with operating system threads, real signatures and default limits. */
    public static NodeConfig production(
            Genesis genesis,
            Identity identity,
            List<Signer> furtherKeys,
            Storage storage,
            WatermarkConfig watermarks,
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
                signatures,
                MempoolLimits.DEFAULT,
                syncLimits,
                runtimes,
                code,
                watermarks,
                Runtime.getRuntime().maxMemory());
    }

    /** Returns a copy whose signers and verifier report to a meter. */
    NodeConfig countedBy(SignatureMeter meter) {
        return new NodeConfig(
                genesis,
                nodeKey,
                validatorKeys.stream().map(meter::counting).toList(),
                storage,
                transport,
                engine,
                contracts,
                meter.counting(verifier),
                signatures,
                limits,
                syncLimits,
                runtime,
                code,
                watermarks,
                heapBytes);
    }

    /** Checks that the components match the genesis. */
    void check(NodeId self) {
        if (!engine.name().equals(genesis.engine())) {
            throw new LedgerException("this ledger runs the consensus engine " + genesis.engine()
                    + ", but the node was given " + engine.name()
                    + "; pass that engine to the builder, or name its jar in the setting engine-jars");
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
                            + ", but this version of Tallystick supports protocols up to " + Parameters.MAX_PROTOCOL
                            + "; upgrade Tallystick");
        }
        try {
            engine.require(genesis.validators(), genesis.parameters());
            ContractResolver.requireRunnable(genesis, contracts);
        } catch (IllegalArgumentException e) {
            throw new LedgerException(e.getMessage(), e);
        }
        checkFaultModel();
    }

    /** The built-in contracts for governance and members, and all sums of voting power, use the quorum of n ≥ 3f + 1. */
    private void checkFaultModel() {
        FaultModel model = engine.faultModel();
        if (model.equals(FaultModel.BYZANTINE_THIRD)) {
            return;
        }
        String subject = "the engine " + engine.name() + " has the fault model \"" + model + "\", but ";
        String needs = " needs \"" + FaultModel.BYZANTINE_THIRD + "\"; ";
        if (engine.supportsReconfiguration()) {
            throw new LedgerException(
                    subject + "reconfiguration" + needs + "return false from supportsReconfiguration()");
        } else if (genesis.validators().hasPowers()) {
            throw new LedgerException(subject + "weighted voting" + needs + "give every validator the power 1");
        }
    }
}
