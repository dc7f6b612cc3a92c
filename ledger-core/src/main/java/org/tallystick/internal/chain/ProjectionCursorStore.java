package org.tallystick.internal.chain;

import org.tallystick.api.Retention;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Records a lower bound of the first block that the projection needs, so that it is retained also when the projection cannot be
 * asked. The record is absent only if the node has no projection.
 */
public record ProjectionCursorStore(LedgerStore store) {
    /** The height that stands for the absence of a projection. */
    public static final long NONE = Long.MAX_VALUE;

    /** The height of a projection that has not processed a block, or has not read its position from its database yet. */
    public static final long START = 0;

    /** A record that is closer than this to the head is not raised, since every policy retains those blocks. */
    private static final long MAX_LAG = Retention.MIN_BLOCKS / 2;

    /** Returns the recorded height, or {@link #NONE}. */
    public long read() {
        byte[] value = store.get(ColumnFamily.META, Columns.PROJECTION_CURSOR);
        return value == null || value.length != Long.BYTES ? NONE : Columns.toHeight(value);
    }

    /** Records that a projection needs all blocks, unless there is a record already; durable on return. */
    public void attach() {
        if (read() == NONE) {
            write(START);
        }
    }

    /** Returns whether the record is far enough behind the head to be raised. */
    public boolean isLagging(long head) {
        return read() <= head - MAX_LAG;
    }

    /** Updates the record if necessary; durable on return. Ignores {@link #START}, which is reported after each start. */
    public void update(long neededFrom, long head) {
        long recorded = read();
        boolean isDue = neededFrom == NONE || neededFrom < recorded || isLagging(head);
        if (isDue && neededFrom != recorded && neededFrom != START) {
            write(neededFrom);
        }
    }

    private void write(long height) {
        WriteBatch batch = new WriteBatch().delete(ColumnFamily.META, Columns.PROJECTION_CURSOR);
        if (height != NONE) {
            batch.put(ColumnFamily.META, Columns.PROJECTION_CURSOR, Columns.height(height));
        }
        store.commit(batch);
    }
}
