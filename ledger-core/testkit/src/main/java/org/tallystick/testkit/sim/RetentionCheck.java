package org.tallystick.testkit.sim;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.api.Retention;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.WriteBatch;

/** Finds deletions of history that a node's retention covers. It shares no code with the pruner, whose writes it judges. */
final class RetentionCheck {
    private final Map<Integer, Retention> retentions = new HashMap<>(); // by machine; never iterated
    private final Map<Long, Long> timestamps = new HashMap<>(); // by height; never iterated
    private final Map<Bytes, Long> transactionHeights = new HashMap<>(); // by id; never iterated

    void setRetention(int machine, Retention retention) {
        retentions.put(machine, retention);
    }

    void onHeader(BlockHeader header) {
        timestamps.put(header.height(), header.timestamp());
    }

    boolean covers(int machine, long height, long head) {
        Retention retention = retentions.getOrDefault(machine, Retention.ARCHIVE);
        return retention.keepsAllBlocks()
                || head - height < retention.blocks().orElse(Retention.MIN_BLOCKS)
                || retention
                        .age()
                        .filter(age -> timestamps.get(head) - timestamps.get(height) <= age.toMillis())
                        .isPresent();
    }

    /** Describes the first covered record that a batch deletes, given the machine's head after that batch. */
    Optional<String> loss(int machine, WriteBatch batch, long head) {
        for (WriteBatch.Change change : batch.changes()) {
            if (change.value() == null) {
                OptionalLong height = heightOf(change);
                if (height.isPresent() && height.getAsLong() <= head && covers(machine, height.getAsLong(), head)) {
                    return Optional.of(change.column() + " of block " + height.getAsLong());
                }
            } else if (change.column() == ColumnFamily.TRANSACTIONS) {
                transactionHeights.put(
                        Bytes.copyOf(change.key()),
                        ByteBuffer.wrap(change.value()).getLong());
            }
        }
        return Optional.empty();
    }

    private OptionalLong heightOf(WriteBatch.Change change) {
        ByteBuffer key = ByteBuffer.wrap(change.key());
        return switch (change.column()) {
            case BODIES, RECEIPTS, KEY_WRITES -> OptionalLong.of(key.getLong());
            case KEY_INDEX -> OptionalLong.of(Long.MAX_VALUE - key.getLong(key.limit() - Long.BYTES));
            case TRANSACTIONS ->
                OptionalLong.of(transactionHeights.getOrDefault(Bytes.copyOf(change.key()), Long.MAX_VALUE));
            default -> OptionalLong.empty();
        };
    }
}
