package org.tallystick.internal.sync;

import java.util.List;
import java.util.function.Consumer;
import org.tallystick.api.Health.Failure;
import org.tallystick.internal.chain.Snapshot;
import org.tallystick.internal.trie.TriePrefix;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ProposedBlock;

/** Checks certified blocks and makes them final; what the syncer needs of the node. */
public interface BlockImporter {
    /** The result of an import. */
    sealed interface Result {
        /** The last block is final here. */
        record Done() implements Result {}

        /** A block does not stand on this node's chain, or breaks a rule. */
        record Bad(String reason) implements Result {}
    }

    /**
     * Imports blocks of which the last is proven final.
     *
     * @param blocks in order, each the parent of the next
     * @param certificate of the last
     * @param done receives the result, on an unspecified thread
     */
    void importFinal(List<ProposedBlock> blocks, Bytes certificate, Consumer<Result> done);

    /** Stops the node, since a certified history contradicts its final blocks. */
    void forked(Failure failure);

    /** A block will be imported soon: what can be checked beside the import of others may be, and remembered. */
    default void soon(ProposedBlock block) {}

    /**
     * Installs the state after a block that is proven final.
     *
     * @param places the parts that were fetched, which together are that state
     * @param done is called when it is in place, on an unspecified thread
     */
    void install(Snapshot snapshot, List<TriePrefix> places, Consumer<Result> done);
}
