package org.tallystick.internal.node.lifecycle;

import java.util.List;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/** Store reader for long scans, which throws CLOSED as soon as the node stops. */
public record LifecycleAwareReader(StoreReader reader, NodeLifecycle lifecycle) implements StoreReader {
    @Override
    public byte[] get(ColumnFamily column, byte[] key) {
        requireAlive();
        return reader.get(column, key);
    }

    @Override
    public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
        reader.scan(column, from, to, (key, value) -> {
            requireAlive();
            return visitor.visit(key, value);
        });
    }

    @Override
    public void scanAll(ColumnFamily column, List<Range> ranges, RangeVisitor visitor) {
        requireAlive();
        reader.scanAll(column, ranges, visitor);
    }

    private void requireAlive() {
        if (!lifecycle.isAlive()) {
            throw new StorageException(StorageException.Kind.CLOSED, "the node is no longer running");
        }
    }
}
