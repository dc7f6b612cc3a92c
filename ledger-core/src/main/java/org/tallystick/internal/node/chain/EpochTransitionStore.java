package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.RecoveryCertificate;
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

    /** The size at which the transitions of an epoch proof end. */
    private static final int PAGE_BYTES = 512 << 10;

    /** The size at which any other proof omits its earlier transitions. */
    private static final int PROOF_BYTES = 8 << 20;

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

    /**
     * Returns the transitions from an epoch to an attested block's epoch, or the latest of them that fit in a proof. Empty if
     * any is missing or the block is older.
     */
    static Optional<List<EpochTransition>> between(StoreReader store, long sinceEpoch, BlockHeader attested) {
        long epoch = epochOf(store, attested.height());
        Optional<Hash> config = epoch == 0
                ? new ChainReader(store).header(0).map(BlockHeader::configHash)
                : read(store, epoch).map(change -> ConfigCodec.hash(change.next()));
        if (epoch < sinceEpoch || !config.equals(Optional.of(attested.configHash()))) {
            return Optional.empty();
        }
        Deque<EpochTransition> steps = new ArrayDeque<>();
        for (long bytes = 0; epoch > sinceEpoch && steps.size() < Proof.MAX_STEPS && bytes < PROOF_BYTES; epoch--) {
            Optional<EpochTransition> step = step(store, epoch);
            if (step.isEmpty()) {
                return Optional.empty();
            }
            steps.addFirst(step.get());
            bytes += size(step.get());
        }
        return Optional.of(List.copyOf(steps));
    }

    /** Returns the height at which an epoch proof ends; empty if it can include all stored transitions. */
    static OptionalLong pageEnd(StoreReader store, long sinceEpoch, int maxSteps) {
        long bytes = 0;
        for (long epoch = sinceEpoch; epoch < Long.MAX_VALUE; epoch++) {
            Optional<EpochTransition> step = step(store, epoch + 1);
            if (step.isEmpty()) {
                break;
            }
            boolean isFull = epoch - sinceEpoch >= maxSteps || bytes >= PAGE_BYTES;
            if (isFull && !RecoveryCertificate.isRecoveryBlock(step.get().last())) {
                return OptionalLong.of(step.get().last().height());
            }
            bytes += size(step.get());
        }
        return OptionalLong.empty();
    }

    private static Optional<EpochTransition> step(StoreReader store, long epoch) {
        ChainReader reader = new ChainReader(store);
        return read(store, epoch)
                .flatMap(change -> reader.header(change.height())
                        .map(last -> new EpochTransition(last, reader.certificate(change.height()), change.next())));
    }

    private static int size(EpochTransition step) {
        return HeaderCodec.encode(step.last()).size()
                + step.certificate().size()
                + ConfigCodec.encode(step.next()).size();
    }

    /** Returns the configuration following an epoch's last block; empty if unreadable or the block does not end an epoch. */
    static Optional<LedgerConfig> after(StoreReader store, BlockHeader last) {
        if (last.configHash().equals(last.nextConfigHash())) {
            return Optional.empty();
        }
        return StorageException.unlessCorrupt(() -> read(store, epochOf(store, last.height() + 1)))
                .map(Change::next)
                .filter(next -> ConfigCodec.hash(next).equals(last.nextConfigHash()));
    }

    /** Returns the epoch of a block by binary search. The result may be too low if records are missing or corrupt. */
    static long epochOf(StoreReader store, long height) {
        long epoch = 0;
        for (long stride = Long.highestOneBit(height); stride > 0; stride /= 2) {
            if (hasStarted(store, epoch + stride, height)) {
                epoch += stride;
            }
        }
        return epoch;
    }

    /** For a corrupt record, the next intact one decides. */
    private static boolean hasStarted(StoreReader store, long epoch, long height) {
        for (long at = epoch; at <= height; at++) {
            try {
                return read(store, at)
                        .filter(change -> change.height() < height)
                        .isPresent();
            } catch (StorageException e) {
                e.requireCorrupt();
            }
        }
        return false;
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
