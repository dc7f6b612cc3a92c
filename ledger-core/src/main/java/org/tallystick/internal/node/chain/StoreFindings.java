package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.StoreReport;
import org.tallystick.model.Hash;

/** Collects a bounded number of findings from a store integrity check. Not thread-safe. */
public final class StoreFindings {
    private final List<StoreReport.Finding> listed = new ArrayList<>();
    private long more;

    /** Counts blocks and keys as they are checked. */
    long blocks;

    long keys;

    public void blockChecked() {
        blocks++;
    }

    void head(String what) {
        add(new StoreReport.BadHead(what));
    }

    public void block(long height, String what) {
        add(new StoreReport.BadBlock(height, what));
    }

    void state(Hash from, String what) {
        add(new StoreReport.BadState(from, what));
    }

    void oldState(String what) {
        add(new StoreReport.BadOldState(what));
    }

    public void add(StoreReport.Finding finding) {
        if (listed.size() < StoreReport.MAX_FINDINGS) {
            listed.add(finding);
        } else {
            more++;
        }
    }

    /** Returns the report for a chain of the given height. */
    public StoreReport report(long height) {
        return new StoreReport(height, blocks, keys, listed, more);
    }
}
