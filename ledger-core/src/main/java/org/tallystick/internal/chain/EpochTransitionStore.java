package org.tallystick.internal.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/** Stores epoch transitions for light clients that trust an older epoch: one small record per epoch, never pruned. */
final class EpochTransitionStore {
    private static final byte[] PREFIX = Bytes.utf8("epoch").toArray();

    /** The last block of an epoch, and the next configuration. */
    record Change(long height, LedgerConfig next) {
        byte[] encode() {
            CanonicalWriter out = new CanonicalWriter(1024).u64(height);
            ConfigCodec.write(next, out);
            return out.toArray();
        }
    }

    private EpochTransitionStore() {}

    /** Records that a block is the last of its epoch. */
    static void put(WriteBatch batch, BlockHeader last, LedgerConfig next) {
        batch.put(ColumnFamily.META, key(next.epoch()), new Change(last.height(), next).encode());
    }

    static byte[] key(long epoch) {
        byte[] key = Arrays.copyOf(PREFIX, PREFIX.length + Long.BYTES);
        ByteBuffer.wrap(key).putLong(PREFIX.length, epoch);
        return key;
    }

    /** Returns the height of an epoch's first block; empty if this node has not reached the epoch. */
    static OptionalLong firstHeight(StoreReader store, long epoch) {
        return epoch == 0
                ? OptionalLong.of(0)
                : read(store, epoch).stream()
                        .mapToLong(change -> change.height() + 1)
                        .findFirst();
    }

    /** Returns the transitions from an epoch to an attested block's epoch; empty if any is missing or the block is older. */
    static Optional<List<EpochTransition>> between(StoreReader store, long sinceEpoch, BlockHeader attested) {
        ChainReader reader = new ChainReader(store);
        List<EpochTransition> steps = new ArrayList<>();
        Optional<Hash> config = sinceEpoch == 0
                ? reader.header(0).map(BlockHeader::configHash)
                : read(store, sinceEpoch).map(change -> ConfigCodec.hash(change.next()));
        for (long epoch = sinceEpoch + 1; config.isPresent() && steps.size() <= Proof.MAX_STEPS; epoch++) {
            if (config.get().equals(attested.configHash())) {
                return Optional.of(steps);
            }
            Optional<Change> change = read(store, epoch);
            Optional<BlockHeader> last = change.flatMap(found -> reader.header(found.height()));
            if (last.isEmpty()) {
                return Optional.empty();
            }
            Bytes certificate = reader.certificate(change.get().height());
            steps.add(new EpochTransition(last.get(), certificate, change.get().next()));
            config = Optional.of(last.get().nextConfigHash());
        }
        return Optional.empty();
    }

    /** Returns the configuration following an epoch's last block; empty if unreadable or the block does not end an epoch. */
    static Optional<LedgerConfig> after(StoreReader store, BlockHeader last) {
        if (last.configHash().equals(last.nextConfigHash())) {
            return Optional.empty();
        }
        long height = 0;
        for (long epoch = epochOf(store, last.height()) + 1; height < last.height(); epoch++) {
            try {
                byte[] stored = store.get(ColumnFamily.META, key(epoch));
                if (stored == null) {
                    break;
                }
                height =
                        stored.length < Long.BYTES ? 0 : ByteBuffer.wrap(stored).getLong();
                Optional<LedgerConfig> next =
                        height == last.height() ? read(store, epoch).map(Change::next) : Optional.empty();
                if (next.isPresent() && ConfigCodec.hash(next.get()).equals(last.nextConfigHash())) {
                    return next;
                }
            } catch (StorageException e) {
                e.requireCorrupt(); // the configuration may be in another record
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the epoch of a block, or an earlier one if records are corrupt. Peers can request any block, so this avoids a
     * full scan.
     */
    private static long epochOf(StoreReader store, long height) {
        long epoch = 0;
        for (long stride = Long.highestOneBit(height); stride > 0; stride /= 2) {
            if (hasStarted(store, epoch + stride, height)) {
                epoch += stride;
            }
        }
        return epoch;
    }

    private static boolean hasStarted(StoreReader store, long epoch, long height) {
        return StorageException.unlessCorrupt(() -> read(store, epoch))
                .filter(change -> change.height() < height)
                .isPresent();
    }

    /** Reads the transition into an epoch. */
    static Optional<Change> read(StoreReader store, long epoch) {
        CanonicalReader.Part<Change> part = in -> new Change(in.u64("height"), ConfigCodec.read(in));
        return ChainReader.read(
                store,
                ColumnFamily.META,
                key(epoch),
                () -> "change of epoch " + epoch,
                stored -> CanonicalReader.whole(stored, "change of an epoch", part));
    }
}
