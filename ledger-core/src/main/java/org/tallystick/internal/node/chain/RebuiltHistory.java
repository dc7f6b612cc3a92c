package org.tallystick.internal.node.chain;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * How far a {@link HistoryReplay} has filled the key history; stored in META, in the batch that has those blocks' history.
 *
 * @param end the history of every block below this height is stored, unless it is pruned
 * @param recordedFrom where the history started before the replay. Its first page no longer shows that
 */
record RebuiltHistory(long end, long recordedFrom) {
    static final byte[] KEY = Bytes.utf8("rebuilt-history").toArray();

    static RebuiltHistory read(StoreReader store) {
        String what = "extent of the rebuilt key history";
        CanonicalReader.Part<RebuiltHistory> part = in -> new RebuiltHistory(in.u64("end"), in.u64("first height"));
        return ChainReader.read(
                        store, ColumnFamily.META, KEY, () -> what, value -> CanonicalReader.whole(value, what, part))
                .orElse(new RebuiltHistory(0, 0));
    }

    void put(WriteBatch batch) {
        batch.put(
                ColumnFamily.META,
                KEY,
                new CanonicalWriter(16).u64(end).u64(recordedFrom).toArray());
    }
}
