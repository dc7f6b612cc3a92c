package org.tallystick.internal.node.engine;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.model.Bytes;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/** Persists the fork that a node reports, and how far its operator has acknowledged forks. Any thread may read the report. */
final class ForkReportStore {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ForkReportStore.class);

    private final LedgerStore store;
    private volatile Optional<ForkEvidence> reported = Optional.empty();

    /** By epoch, the height up to which forks are ignored. */
    private final Map<Long, Long> acknowledged = new TreeMap<>();

    ForkReportStore(LedgerStore store) {
        this.store = store;
        try {
            byte[] row = store.get(ColumnFamily.META, Backup.FORK_REPORT.toArray());
            if (row != null) {
                CanonicalReader in = new CanonicalReader(row);
                for (int left = in.u32("number of epochs", row.length); left > 0; left--) {
                    acknowledged.put(in.u64("epoch"), in.u64("height"));
                }
                byte[] message =
                        in.bytes32("report", ForkDetectorMessage.MAX_BYTES).toArray();
                if (message.length > 0
                        && ForkDetectorMessage.decode(message) instanceof ForkDetectorMessage.Report report) {
                    reported = Optional.of(report.evidence());
                }
            }
        } catch (MalformedException e) {
            LOG.warn("skipping a stored fork report that cannot be read: {}", e.getMessage());
        }
    }

    Optional<ForkEvidence> reported() {
        return reported;
    }

    /** A fork of a later epoch replaces the report, so that retired validators cannot hide one behind their own. */
    boolean isNew(ForkEvidence fork) {
        return fork.height() > acknowledged.getOrDefault(fork.epoch(), -1L)
                && reported.filter(known -> known.epoch() >= fork.epoch()).isEmpty();
    }

    void report(ForkEvidence fork) {
        write(Optional.of(fork));
    }

    /** Ends the current report, if any, and ignores further forks of its epoch: up to the head, or all if that epoch has ended. */
    void acknowledge(long epoch, long head) {
        reported.ifPresent(fork -> {
            acknowledged.put(fork.epoch(), fork.epoch() < epoch ? Long.MAX_VALUE : Math.max(head, fork.height()));
            write(Optional.empty());
        });
    }

    private void write(Optional<ForkEvidence> fork) {
        Bytes message = fork.map(evidence -> Bytes.wrap(new ForkDetectorMessage.Report(evidence).encode()))
                .orElse(Bytes.EMPTY);
        CanonicalWriter out = new CanonicalWriter(2_048).u32(acknowledged.size());
        acknowledged.forEach((epoch, height) -> out.u64(epoch).u64(height));
        byte[] row = out.bytes32(message).toArray();
        store.commit(new WriteBatch().put(ColumnFamily.META, Backup.FORK_REPORT.toArray(), row));
        reported = fork;
    }
}
