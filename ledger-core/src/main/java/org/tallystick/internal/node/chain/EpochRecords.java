package org.tallystick.internal.node.chain;

import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * Looks up the stored configuration that follows the last block of an epoch. It is stored twice under the epoch number, and the
 * block's header contains its hash, so either copy can repair the other. Not thread-safe.
 */
final class EpochRecords {
    private final StoreReader store;
    private final LedgerConfig current;
    private final BlockHeader last;
    private final Hash expectedHash;
    private boolean corrupt;

    /** @param current the active configuration after the last final block */
    EpochRecords(StoreReader store, LedgerConfig current, BlockHeader last) {
        this.store = store;
        this.current = current;
        this.last = last;
        this.expectedHash = last.nextConfigHash();
    }

    /** Finds the configuration if it is stored locally. */
    Optional<LedgerConfig> find() {
        if (isExpected(current)) {
            return Optional.of(current);
        }
        for (long epoch = EpochTransitionStore.epochOf(store, last.height()) + 1; epoch <= current.epoch(); epoch++) {
            long at = epoch;
            Optional<EpochTransitionStore.Change> step = readIfIntact(() -> EpochTransitionStore.read(store, at));
            if (step.isPresent() && step.get().height() != last.height()) {
                if (step.get().height() > last.height()) {
                    break;
                }
                continue;
            }
            Optional<LedgerConfig> config = step.map(EpochTransitionStore.Change::next)
                    .filter(this::isExpected)
                    .or(() -> readIfIntact(() -> new ChainReader(store).configRecord(at))
                            .filter(this::isExpected));
            if (config.isPresent()) {
                return config;
            }
            corrupt |= step.isPresent(); // it belongs to this block but does not match
        }
        return Optional.empty();
    }

    /** Returns whether the search met a corrupt record, which may have been the one sought. */
    boolean foundCorruption() {
        return corrupt;
    }

    /** Decodes the configuration if it has the expected hash. */
    Optional<LedgerConfig> decodeIfExpected(Bytes encoded) {
        try {
            return Optional.of(ConfigCodec.decode(encoded)).filter(this::isExpected);
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private boolean isExpected(LedgerConfig config) {
        return ConfigCodec.hash(config).equals(expectedHash);
    }

    private <T> Optional<T> readIfIntact(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (StorageException e) {
            e.requireCorrupt();
            corrupt = true;
            return Optional.empty();
        }
    }
}
