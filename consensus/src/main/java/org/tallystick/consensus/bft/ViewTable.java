package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.model.Hash;

/** All views that are still relevant, starting with the view of the last final block. */
final class ViewTable {
    private final TreeMap<Long, ViewSlot> slots = new TreeMap<>();
    private ViewSlot recent; // caches the last lookup, which is usually repeated
    private long recentView;
    private ViewSlot newest; // lazily caches the last decided view
    private long newestView;
    private long current = 1;
    private long decided;
    private long topNotarized;
    private long headView;
    private long headHeight;
    private Hash headHash = Hash.ZERO;
    private long headTimestamp;
    private long base = -1;

    ViewSlot at(long view) {
        ViewSlot slot = peek(view);
        if (slot == null) {
            slot = new ViewSlot(view);
            slots.put(view, slot);
            recent = slot;
        }
        return slot;
    }

    /** Returns the slot of a view, or null if the view is unknown. */
    ViewSlot peek(long view) {
        if (recent == null || recentView != view) {
            recent = slots.get(view);
            recentView = view;
        }
        return recent;
    }

    ViewSlot currentSlot() {
        return at(current);
    }

    /** This node's current view. */
    long current() {
        return current;
    }

    /** Advances to a view. */
    void enter(long view) {
        if (view <= current) {
            throw new IllegalArgumentException("from view " + current + " to " + view);
        }
        current = view;
    }

    /** The highest view with a finalization, whether or not it has been applied locally; 0 for genesis. */
    long decided() {
        return decided;
    }

    /** The highest view with a notarization. */
    long topNotarized() {
        return topNotarized;
    }

    /** Whether a notarized block is awaiting finality. */
    boolean hasUnfinal() {
        return topNotarized > decided;
    }

    /** The view in which the last final block was certified; views before it are closed. */
    long headView() {
        return headView;
    }

    long headHeight() {
        return headHeight;
    }

    Hash headHash() {
        return headHash;
    }

    long headTimestamp() {
        return headTimestamp;
    }

    /** Records that a slot has received a certificate. */
    void certified(Subject subject) {
        if (subject.kind() == VoteKind.NULLIFY) {
            return;
        }
        topNotarized = Math.max(topNotarized, subject.view());
        if (subject.kind() == VoteKind.FINALIZE) {
            decided = Math.max(decided, subject.view());
        }
    }

    /** Moves the head; the head view is unchanged if {@code view} is unknown (-1). */
    void setHead(Hash hash, long height, long timestamp, long view) {
        headHash = hash;
        headHeight = height;
        headTimestamp = timestamp;
        if (view > headView) {
            headView = view;
            decided = Math.max(decided, view);
            topNotarized = Math.max(topNotarized, view);
        }
    }

    /** Sets the height of the epoch's base block: genesis, or the last block of the previous epoch. */
    void setBase(long height) {
        base = height;
    }

    /** Removes and returns the views below the head's. */
    List<ViewSlot> prune() {
        NavigableMap<Long, ViewSlot> old = slots.headMap(headView, false);
        List<ViewSlot> pruned = new ArrayList<>(old.values());
        old.clear();
        recent = null;
        newest = null;
        return pruned;
    }

    /** The block notarized in a view, or null. The epoch's base block is in view 0. */
    NotarizedBlock notarized(long view) {
        if (view == 0) {
            return headHeight == base ? new NotarizedBlock(0, headHeight, headHash) : null;
        }
        ViewSlot slot = peek(view);
        Subject subject = slot == null ? null : slot.notarized();
        return subject == null ? null : new NotarizedBlock(view, subject.height(), subject.block());
    }

    /** A block that may be a parent, and the view in which it was notarized. */
    record NotarizedBlock(long view, long height, Hash block) {}

    boolean nullified(long view) {
        ViewSlot slot = peek(view);
        return slot != null && slot.nullified();
    }

    boolean certified(long view) {
        ViewSlot slot = peek(view);
        return slot != null && slot.certified();
    }

    /** The highest view in which the block is known to be notarized, or -1. */
    long viewOf(Hash block) {
        for (ViewSlot slot : slots.descendingMap().values()) {
            Subject subject = slot.notarized();
            if (subject != null && subject.block().equals(block)) {
                return slot.view();
            }
        }
        return -1;
    }

    /** The highest relevant view below the current one that has no known certificate, or 0. */
    long gapBelow(long view) {
        for (long v = view - 1; v > Math.max(decided, headView); v--) {
            if (!certified(v)) {
                return v;
            }
        }
        return 0;
    }

    /** Whether a view has ended without a decision since the last decided one. */
    boolean hasUndecidedView() {
        return current > decided + 1;
    }

    /** The number of nullified views above the last decided view, except rejected ones; the view timeout grows with it. */
    int nullifiedSinceDecided() {
        int count = 0;
        for (ViewSlot slot : slots.tailMap(decided, false).values()) {
            if (slot.view() < current && slot.nullified() && !slot.isRejected()) {
                count++;
            }
        }
        return count;
    }

    /** The slots in a range of views, inclusive. */
    Collection<ViewSlot> range(long from, long to) {
        return from > to ? List.of() : slots.subMap(from, true, to, true).values();
    }

    /** Whether any view above the given one is known. */
    boolean reachesAbove(long view) {
        return !slots.isEmpty() && slots.lastKey() > view;
    }

    /** The slots above a view. */
    Collection<ViewSlot> above(long view) {
        return slots.tailMap(view, false).values();
    }

    /** The newest finalization and the highest notarization that is not final, as far as they are known and above a view. */
    List<Certificate> highestAbove(long view) {
        ViewSlot unfinal = hasUnfinal() ? peek(topNotarized) : null;
        return Stream.of(newestFinalization(), unfinal == null ? null : unfinal.certificate(VoteKind.NOTARIZE))
                .filter(certificate -> certificate != null && certificate.view() > view)
                .toList();
    }

    /** The newest finalization known, or null. */
    Certificate newestFinalization() {
        if (newest == null || newestView != decided) {
            newest = slots.get(decided);
            newestView = decided;
        }
        return newest == null ? null : newest.certificate(VoteKind.FINALIZE);
    }
}
