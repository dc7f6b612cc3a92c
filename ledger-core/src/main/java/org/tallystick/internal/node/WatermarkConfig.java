package org.tallystick.internal.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.crypto.Identity;
import org.tallystick.internal.common.crypto.KeyUsageLog;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.support.ThrottledLogger;

/**
 * The configuration of a node's double-sign protection.
 *
 * @param store holds the signing watermark
 * @param declaredLosses the operator's loss codes
 * @param keyUsageLog shows whether the node's keys are new to a ledger; empty if they are not in a file
 */
public record WatermarkConfig(WatermarkStore store, Set<String> declaredLosses, Optional<KeyUsageLog> keyUsageLog) {
    private static final ThrottledLogger LOG = ThrottledLogger.of(WatermarkConfig.class);

    public WatermarkConfig {
        declaredLosses = Set.copyOf(declaredLosses);
    }

    /** Returns the watermark's directory, which a restore leaves intact; empty for a custom or in-memory store. */
    Optional<Path> directory() {
        return store instanceof FileWatermarkStore files ? Optional.of(files.directory()) : Optional.empty();
    }

    static WatermarkConfig inMemory() {
        return new WatermarkConfig(new InMemoryWatermarkStore(), Set.of(), Optional.empty());
    }

    /**
     * Selects the directory next to the key file, or else next to the store. An existing directory has priority, so that a change
     * of permissions cannot hide a watermark.
     */
    public static WatermarkStore defaultStore(Identity identity, Storage storage) {
        List<Path> candidates = Stream.concat(identity.keyFile().stream(), storage.location().stream())
                .map(path -> Path.of(path.toAbsolutePath().normalize() + ".watermarks"))
                .toList();
        if (candidates.isEmpty()) {
            LOG.warn("neither the keys nor the store are files, so the signing watermark is held in memory;"
                    + " a validator with a durable store needs LedgerBuilder.watermarks");
            return new InMemoryWatermarkStore();
        }
        return new FileWatermarkStore(Stream.concat(
                        candidates.stream().filter(Files::exists),
                        candidates.stream().filter(directory -> Files.isWritable(directory.getParent())))
                .findFirst()
                .orElse(candidates.get(candidates.size() - 1)));
    }
}
