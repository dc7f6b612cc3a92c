package org.tallystick.internal.node.sync;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ProposedBlock;

/** The synchronizer's interface to the node: validates and finalizes certified blocks. */
public interface BlockImporter {
    /** The result of an import. */
    sealed interface Result {
        /** The last block is now final on this node. */
        record Done() implements Result {}

        /** A block does not extend this node's chain, or violates a rule; or the run is too large for its certificates. */
        record Invalid(String reason) implements Result {}
    }

    /** The certificates that a peer sent with a run of blocks, verified on demand. Thread-safe. */
    @FunctionalInterface
    interface Certificates {
        /** Returns the certificate of a block of the run; empty if it is absent or invalid. */
        Optional<Bytes> verified(ProposedBlock block);
    }

    /**
     * Imports a run of blocks ending in one that is proven final.
     *
     * @param blocks consecutive blocks, in chain order
     * @param certificate the last block's certificate
     * @param earlier the other blocks' certificates, for a node that must stop or write within the run
     * @param done receives the result on an unspecified thread
     */
    void importFinal(List<ProposedBlock> blocks, Bytes certificate, Certificates earlier, Consumer<Result> done);

    /** Stops the node because a certified history conflicts with its final blocks. */
    void onFork(Finding failure);

    /** Hints that a block will be imported soon, so that checks can run ahead concurrently and be cached. */
    default void prepare(ProposedBlock block) {}

    /**
     * Shows a verified later state to a node that lacks the code for its next block. Consent to the versions that are active there
     * covers the earlier ones. Called on the sync thread.
     *
     * @return false if the node can pass that block only by installing this state
     */
    default boolean canReplayUpTo(StateReads later) {
        return false;
    }

    /**
     * Installs the state after a block that is proven final.
     *
     * @param prefixes the trie prefixes of the downloaded chunks that form the state
     * @param done called after the installation, on an unspecified thread
     */
    void install(Snapshot snapshot, List<TriePrefix> prefixes, Consumer<Result> done);
}
