package org.tallystick.internal.node.chain;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * Provides the hashes of old final blocks to contracts. The result must be identical on all nodes, so each hash is read from
 * both the block's header and its child's. If one is corrupt the other is used; if they differ, the history tree leaf decides.
 * Thread-safe; blocks on disk I/O.
 */
final class BlockHashes {
    private final StoreReader store;
    private final ChainReader reader;
    private volatile LongConsumer corruptionListener = height -> {};

    BlockHashes(StoreReader store) {
        this.store = store;
        this.reader = new ChainReader(store);
    }

    /** Adds a listener for the height of a corrupt header. It runs on the thread that requests the hash. */
    void onCorruption(LongConsumer listener) {
        corruptionListener = listener;
    }

    /** Returns the hash of a block below the chain head; throws CORRUPT if it is unknown. */
    Hash at(long height) {
        Optional<Hash> own = ofHeader(height, HeaderCodec::hash);
        Optional<Hash> above = ofHeader(height + 1, BlockHeader::parent);
        if (own.isPresent() && own.equals(above)) {
            return own.get();
        }
        Hash right = Stream.of(own, above)
                .flatMap(Optional::stream)
                .filter(leaf(height)
                        .map(leaf -> (Predicate<Hash>) hash -> leaf.equals(BlockState.historyLeaf(hash)))
                        .orElse(hash -> own.isEmpty() || above.isEmpty()))
                .findFirst()
                .orElseThrow(() -> ChainReader.corrupt("header " + height, null));
        corruptionListener.accept(own.filter(right::equals).isPresent() ? height + 1 : height);
        return right;
    }

    private Optional<Hash> ofHeader(long height, Function<BlockHeader, Hash> hash) {
        return StorageException.unlessCorrupt(() -> reader.header(height)).map(hash);
    }

    private Optional<Hash> leaf(long height) {
        return StorageException.unlessCorrupt(
                        () -> Optional.ofNullable(store.get(ColumnFamily.HISTORY, HistoryTree.leafKey(height))))
                .filter(leaf -> leaf.length == Hash.SIZE)
                .map(Hash::of);
    }
}
