package org.tallystick.testkit.sim;

import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.internal.node.InMemoryWatermarkStore;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WatermarkStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * A simulated disk, which survives node crashes. Writes reported as durable are preserved; an in-flight write is complete, torn
 * (journal only) or lost. Writes take simulated time, and the disk can be slow, fail, or crash the node mid-write.
 */
public final class SimDisk implements Storage {
    /** Reports durable writes to the invariant checks. */
    interface Observer {
        /** Called when a batch is durable. */
        void committed(int node, long now, WriteBatch batch);

        /** Records are durable. */
        void journalled(int node, List<VoteJournal.Entry> entries);
    }

    /** The kind of write that triggers an armed crash. */
    public enum Target {
        /** Appends to the vote journal. */
        JOURNAL,
        /** Batches. */
        COMMIT
    }

    private static final long WRITE_NANOS = 250_000;

    private final int node;
    private final SimScheduler scheduler;
    private final SimTrace trace;
    private final SplittableRandom random;
    private final Observer observer;
    private InMemoryStorage medium = new InMemoryStorage();
    private InMemoryStorage backup;
    private InMemoryWatermarkStore watermarks = new InMemoryWatermarkStore();
    private InMemoryWatermarkStore watermarksInBackup;
    private SimRuntime runtime;
    private int slowness = 1;
    private boolean failing;
    private boolean failed;
    private boolean corrupt;
    private boolean tearing;
    private long remainingWrites = Long.MAX_VALUE;
    private Target crashOn;
    private int crashAfter;
    private Runnable crash;

    SimDisk(int node, SimScheduler scheduler, SimTrace trace, long seed, Observer observer) {
        this.node = node;
        this.scheduler = scheduler;
        this.trace = trace;
        this.random = new SplittableRandom(seed);
        this.observer = observer;
    }

    /** Attaches a new incarnation of the node, and locks the medium for it. */
    void attach(SimRuntime incarnation) {
        runtime = incarnation;
        failed = false;
    }

    /** Releases the medium, as the operating system does for a dead process. */
    void release() {
        runtime = null;
        crashOn = null;
        medium.crash();
    }

    /** Replaces the disk by an empty one. The node must be down. */
    public void wipe() {
        release();
        medium.wipe();
        watermarks = new InMemoryWatermarkStore();
    }

    /** Cancels an armed crash. */
    public void disarm() {
        crashOn = null;
    }

    /** Backs up the disk's current content. */
    void backUp() {
        backup = medium.copy();
        watermarksInBackup = watermarks.copy();
    }

    /** Restores the last backup. The node must be down. */
    void restore() {
        release();
        medium = backup.copy();
        watermarks = watermarksInBackup.copy();
    }

    /** The signing watermarks, which are on this disk but outside the store. */
    WatermarkStore watermarks() {
        return watermarks;
    }

    InMemoryStorage copyStore() {
        return medium.copy();
    }

    /** Replaces the store, but not the watermarks. The node must be down. */
    void replaceStore(InMemoryStorage content) {
        release();
        medium = content.copy();
    }

    /** Makes every write this many times slower than usual. */
    public void setSlowness(int factor) {
        slowness = factor;
    }

    /** Sets whether every write fails. A node may stop permanently after a failed write. */
    public void setFailing(boolean fails) {
        failing = fails;
    }

    /** Simulates a full disk after this many more writes, until capacity is restored. */
    public void setRemainingWrites(long writes) {
        remainingWrites = writes;
    }

    /** Tears the next journal write; it and all later writes are reported as failed. */
    public void setTearing(boolean tears) {
        tearing = tears;
    }

    /** Sets whether reads detect corruption. */
    public void setCorrupt(boolean isCorrupt) {
        corrupt = isCorrupt;
    }

    /** Heals all faults; lost data stays lost. */
    public void heal() {
        slowness = 1;
        failing = false;
        corrupt = false;
        tearing = false;
        remainingWrites = Long.MAX_VALUE;
        crashOn = null;
    }

    /** Removes the newest journal records. The node must be down. */
    void truncateJournal(int records) {
        release();
        medium.rollBackJournal(records);
    }

    /** Whether a read or a write has failed in this incarnation of the node. */
    public boolean hasFailed() {
        return failed;
    }

    /** Arms a crash before, during or after a future write of a kind. */
    void crashDuring(Target target, int writesToSkip, Runnable onCrash) {
        crashOn = target;
        crashAfter = writesToSkip;
        crash = onCrash;
    }

    @Override
    public LedgerStore open(Hash chainId, int schemaVersion) {
        SimRuntime incarnation = runtime;
        requireIntact(incarnation);
        return new Handle(incarnation, medium.open(chainId, schemaVersion));
    }

    @Override
    public void probe() {
        if (failing || remainingWrites <= 0) {
            throw new StorageException(StorageException.Kind.IO, "the simulated disk fails");
        }
    }

    private static void requireAlive(SimRuntime incarnation) {
        if (incarnation == null || !incarnation.isAlive()) {
            throw new StorageException(StorageException.Kind.CLOSED, "the simulated machine is down");
        }
    }

    private void requireIntact(SimRuntime incarnation) {
        requireAlive(incarnation);
        if (corrupt) {
            failed = true;
            throw new StorageException(StorageException.Kind.CORRUPT, "a checksum on the simulated disk is wrong");
        }
    }

    private void beforeWrite(SimRuntime incarnation) {
        requireAlive(incarnation);
        if (failing || remainingWrites-- <= 0) {
            failed = true;
            throw new StorageException(StorageException.Kind.IO, "the simulated disk fails");
        }
        incarnation.spend(slowness * (WRITE_NANOS / 4 + random.nextLong(WRITE_NANOS)));
    }

    private boolean crashesNow(Target target) {
        return crashOn == target && crashAfter-- == 0;
    }

    private StorageException crashNode() {
        crashOn = null;
        crash.run();
        return new StorageException(StorageException.Kind.CLOSED, "the simulated machine went down during a write");
    }

    /** The store handle of one incarnation of the node. */
    private final class Handle implements LedgerStore {
        private final SimRuntime incarnation;
        private final LedgerStore store;
        private final VoteJournal journal;

        Handle(SimRuntime incarnation, LedgerStore store) {
            this.incarnation = incarnation;
            this.store = store;
            this.journal = new Journal(incarnation, store.journal());
        }

        @Override
        public byte[] get(ColumnFamily column, byte[] key) {
            requireIntact(incarnation);
            return store.get(column, key);
        }

        @Override
        public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
            requireIntact(incarnation);
            store.scan(column, from, to, visitor);
        }

        @Override
        public void commit(WriteBatch batch) {
            beforeWrite(incarnation);
            boolean crashes = crashesNow(Target.COMMIT);
            if (!crashes || random.nextBoolean()) {
                store.commit(batch);
                trace.record(
                        scheduler.now(),
                        node,
                        SimTrace.Kind.COMMIT,
                        batch.changes().size());
                observer.committed(node, incarnation.now(), batch);
            }
            if (crashes) {
                throw crashNode();
            }
        }

        @Override
        public Snapshot snapshot() {
            requireAlive(incarnation);
            return store.snapshot();
        }

        @Override
        public VoteJournal journal() {
            return journal;
        }

        @Override
        public long sizeInBytes() {
            requireAlive(incarnation);
            return store.sizeInBytes();
        }

        @Override
        public void close() {
            if (incarnation.isAlive()) {
                store.close();
            }
        }
    }

    private final class Journal implements VoteJournal {
        private final SimRuntime incarnation;
        private final VoteJournal journal;

        Journal(SimRuntime incarnation, VoteJournal journal) {
            this.incarnation = incarnation;
            this.journal = journal;
        }

        @Override
        public List<Entry> replay() {
            requireIntact(incarnation);
            return journal.replay();
        }

        @Override
        public void append(List<Entry> entries) {
            beforeWrite(incarnation);
            boolean crashes = crashesNow(Target.JOURNAL);
            boolean torn = tearing;
            List<Entry> written = crashes || torn ? entries.subList(0, random.nextInt(entries.size() + 1)) : entries;
            if (!written.isEmpty()) {
                journal.append(written);
                trace.record(scheduler.now(), node, SimTrace.Kind.JOURNAL, written.size());
                observer.journalled(node, written);
            }
            if (crashes) {
                throw crashNode();
            }
            if (torn) {
                tearing = false;
                failing = true;
                failed = true;
                throw new StorageException(StorageException.Kind.IO, "the simulated disk wrote a part only");
            }
        }

        @Override
        public void discardBelow(long position) {
            requireAlive(incarnation);
            journal.discardBelow(position);
        }
    }
}
