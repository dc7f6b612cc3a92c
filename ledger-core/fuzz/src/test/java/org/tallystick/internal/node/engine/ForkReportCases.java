package org.tallystick.internal.node.engine;

import java.util.List;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.store.InMemoryStorage;

/** The stored record of reported and acknowledged forks. A node skips one that it cannot read. */
public final class ForkReportCases {
    private ForkReportCases() {}

    public static FuzzCase report(SampleLedger sample) {
        Bytes seed =
                new CanonicalWriter(0).u32(1).u64(0).u64(7).bytes32(Bytes.EMPTY).toBytes();
        return FuzzCase.of("fork report", List.of(seed), input -> {
                    try (LedgerStore store = sample.open(new InMemoryStorage())) {
                        byte[] key = Backup.FORK_REPORT.toArray();
                        store.commit(new WriteBatch().put(ColumnFamily.META, key, input.toArray()));
                        new ForkReportStore(store).acknowledge(0, 0);
                    }
                })
                .allocating(4);
    }
}
