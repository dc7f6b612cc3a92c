package org.tallystick.internal.chain;

import org.tallystick.api.Retention;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Records the first block that a lagging projection needs, so that it is retained also when the projection cannot be asked. There is
 * no record while the projection keeps up.
 */
public record ProjectionCursorStore(LedgerStore store) {
    /** The height that stands for a projection that needs no old block. */
    public static final long NONE = Long.MAX_VALUE;

    /** Returns the recorded height, or {@link #NONE}. */
    public long read() {
        byte[] value = store.get(ColumnFamily.META, Columns.PROJECTION_CURSOR);
        return value == null || value.length != Long.BYTES ? NONE : Columns.toHeight(value);
    }

    /** Records a height if it has changed; durable on return. */
    public void update(long neededFrom, long head) {
        long height = head - neededFrom < Retention.MIN_BLOCKS / 2 ? NONE : neededFrom;
        if (height != read()) {
            WriteBatch batch = new WriteBatch().delete(ColumnFamily.META, Columns.PROJECTION_CURSOR);
            if (height != NONE) {
                batch.put(ColumnFamily.META, Columns.PROJECTION_CURSOR, Columns.height(height));
            }
            store.commit(batch);
        }
    }
}
