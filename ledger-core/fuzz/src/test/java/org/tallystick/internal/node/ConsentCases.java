package org.tallystick.internal.node;

import java.util.List;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.fuzz.StoreCases;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.store.InMemoryStorage;

/** The record of a contract's active version, which a node keeps while it replays earlier ones. */
public final class ConsentCases {
    private ConsentCases() {}

    public static FuzzCase activeVersion(SampleLedger sample) {
        byte[] key = new CanonicalWriter(0)
                .raw(Backup.CODE_CONSENT)
                .raw(Bytes.utf8("/active/tally"))
                .toArray();
        Bytes seed = new CanonicalWriter(0)
                .u32(2)
                .u64(10)
                .hash(SampleLedger.ASSET)
                .u16(1)
                .hash(SampleLedger.ACCOUNT.hash())
                .toBytes();
        return FuzzCase.of("record of an active version", List.of(seed), input -> {
                    try (LedgerStore store = sample.open(new InMemoryStorage())) {
                        store.commit(new WriteBatch().put(ColumnFamily.META, key, input.toArray()));
                        ReplayConsent consent = new ReplayConsent((name, version, code, by) -> version == 2, store);
                        boolean[] covers = {false};
                        StoreCases.rejectIfCorrupt(
                                () -> covers[0] = consent.covers("tally", 1, SampleLedger.ASSET, List.of()));
                        FuzzCase.rejectUnless(covers[0], "another version");
                    }
                })
                .allocating(4);
    }
}
