package org.tallystick.internal.node.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.tallystick.api.StoreCorruption;
import org.tallystick.api.StoreReport;
import org.tallystick.api.StoreReport.BadBlock;
import org.tallystick.api.StoreReport.Finding;

/**
 * Tracks unrepaired store corruption until a later check no longer finds it. The list is bounded like a report; further
 * findings are only counted until the next full check. Thread-safe.
 */
public final class StoreCorruptionTracker {
    private final Consumer<StoreCorruption> changed;
    private volatile StoreCorruption now = StoreCorruption.NONE; // writes guarded by this

    /** @param changed receives each change, in order; must neither block nor throw */
    public StoreCorruptionTracker(Consumer<StoreCorruption> changed) {
        this.changed = changed;
    }

    public StoreCorruption now() {
        return now;
    }

    /** Records the corruption that remains after a full check. */
    synchronized boolean onFullCheck(List<Finding> unrepaired, long more) {
        return set(unrepaired, more);
    }

    /**
     * Records the corruption that remains after checking a range of heights. Findings that overflow the list may have been
     * counted before, so they are not counted twice.
     */
    synchronized boolean onRangeCheck(long from, long to, StoreReport unrepaired) {
        Predicate<Finding> lookedAt =
                finding -> finding instanceof BadBlock block && block.height() >= from && block.height() <= to;
        List<Finding> all = new ArrayList<>(now.left());
        all.removeIf(lookedAt);
        all.addAll(unrepaired.findings());
        long listed = Math.min(all.size(), StoreReport.MAX_FINDINGS);
        return set(all.subList(0, (int) listed), Math.max(now.more(), unrepaired.more() + all.size() - listed));
    }

    /** Clears all findings after the store was replaced. */
    public synchronized void reset() {
        set(List.of(), 0);
    }

    /** Returns whether the state changed. */
    private boolean set(List<Finding> unrepaired, long more) {
        int listed = Math.min(unrepaired.size(), StoreReport.MAX_FINDINGS);
        StoreCorruption next = new StoreCorruption(unrepaired.subList(0, listed), more + unrepaired.size() - listed);
        boolean differs = !next.equals(now);
        now = next;
        if (differs) {
            changed.accept(next);
        }
        return differs;
    }
}
