package org.tallystick.internal.node;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.WatermarkStore;

/** Stores watermarks for as long as this object lives, for a node that has no files. Thread-safe. */
public final class InMemoryWatermarkStore implements WatermarkStore {
    private final Map<Hash, SigningWatermark> watermarks = new ConcurrentHashMap<>();

    @Override
    public Optional<SigningWatermark> read(Hash chainId) {
        return Optional.ofNullable(watermarks.get(chainId));
    }

    @Override
    public void write(Hash chainId, SigningWatermark watermark) {
        watermarks.put(chainId, watermark);
    }

    /** Returns an independent store with the same content. */
    public InMemoryWatermarkStore copy() {
        InMemoryWatermarkStore copy = new InMemoryWatermarkStore();
        copy.watermarks.putAll(watermarks);
        return copy;
    }
}
