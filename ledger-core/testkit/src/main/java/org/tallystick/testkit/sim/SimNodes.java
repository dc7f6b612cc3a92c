package org.tallystick.testkit.sim;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Genesis;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.SimCrypto;

/** The factory for the nodes of a simulated cluster. */
@FunctionalInterface
public interface SimNodes {
    /** Opens a node. Called on the simulation's only thread, so it must not block on its own tasks. */
    Ledger open(Parts parts);

    /** Returns the protocol's bound on the time from healing all faults to the next block, in ns. */
    default long recoveryBound(SimCluster.Shape shape) {
        int maxFaulty = (shape.validators() - 1) / 3;
        return (maxFaulty + 1L) * shape.parameters().maxViewTimeoutMs() * 1_000_000;
    }

    /** Returns the recovery bound for a known number of crashed or otherwise faulty validators. */
    default long recoveryBound(SimCluster.Shape shape, int dead) {
        return recoveryBound(shape);
    }

    /** Whether an idle ledger writes and sends nothing. */
    default boolean isQuiescentWhenIdle() {
        return true;
    }

    /**
     * The dependencies of a node.
     *
     * @param machine its machine number
     * @param honest whether no other machine has its keys
     * @param consents whether its operator accepts all code that the governors release
     * @param genesis the genesis
     * @param nodeKey its network identity
     * @param voteKeys its voting keys; it uses the one that the ledger lists
     * @param storage its disk
     * @param watermarks holds its signing watermark
     * @param declaredLosses the loss codes that its operator has set
     * @param retention its pruning policy
     * @param checkpoint its operator's checkpoint, if any
     * @param transport its transport
     * @param runtime its source of time, threads and randomness
     * @param crypto creates and verifies all signatures
     * @param behaviour its Byzantine behaviour, if any
     * @param probe observes the engine; may be null
     */
    record Parts(
            int machine,
            boolean honest,
            boolean consents,
            Genesis genesis,
            PrivateKey nodeKey,
            List<Signer> voteKeys,
            Storage storage,
            WatermarkStore watermarks,
            Set<String> declaredLosses,
            Retention retention,
            Optional<Checkpoint> checkpoint,
            Transport transport,
            SimRuntime runtime,
            SimCrypto crypto,
            Optional<String> behaviour,
            @Nullable SimProbe probe) {}
}
