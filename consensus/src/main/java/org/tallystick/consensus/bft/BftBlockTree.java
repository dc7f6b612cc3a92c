package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.spi.consensus.ProposedBlock;

/** The tree of non-final blocks, with their validation status. */
final class BftBlockTree {
    /** The validation status of a block. */
    enum Status {
        /** Waiting for its parent to be validated. */
        WAITING,
        /** Validation is in progress. */
        CHECKING,
        /** May be voted for and built on. */
        VALID,
        /** Valid, except that the timestamp is still too far ahead of the local clock. */
        UNTIMELY,
        /** The node did not know the parent yet; it is retried shortly. */
        DEFERRED,
        /** Certified, but this node's execution failed; it is retried periodically. */
        UNREPRODUCED,
        /** Invalid; the copy is dropped when a quorum votes for the block. */
        INVALID
    }

    private static final class Entry {
        private ProposedBlock block;
        private Status status = Status.WAITING;
        private boolean certified;
        private boolean checkedAsCertified;
        private boolean unreproduced; // stays set during a retry
        private boolean direct; // whether the copy came from the expected sender
        private int sender; // of the copy
        private ProposedBlock spare; // a direct copy, held while another is validated
        private int spareSender;
        private final Set<Integer> invalidSenders = new HashSet<>();
        private int invalidCopies; // counts copies from other senders
        private int invalidDirect;
        private EpochInfo epochInfo;
        private long ageMillis;
        private long firstAgeMillis = -1;

        Entry(ProposedBlock block) {
            this.block = block;
        }

        void setCopy(ProposedBlock copy, boolean isDirect, int from) {
            block = copy;
            sender = from;
            direct = isDirect;
            status = Status.WAITING;
        }

        /** A copy that is being validated keeps others out, so each sender gets one attempt at a certified block. */
        boolean acceptsAnotherCopy(boolean isDirect, int from) {
            return certified
                    ? !invalidSenders.contains(from)
                    : (isDirect ? invalidDirect : invalidCopies) < Limits.MAX_INVALID_COPIES;
        }
    }

    private final ViewTable views;
    private final BftEffects out;
    private final Map<Hash, Entry> entries = new LinkedHashMap<>();
    private final Map<Hash, ProposedBlock> checking = new HashMap<>(); // the copies being validated
    private boolean headLeadsToBoundary;
    private Hash justChecked; // the block that the current event has found valid, or null

    BftBlockTree(ViewTable views, BftEffects out) {
        this.views = views;
        this.out = out;
    }

    /**
     * Adds a block, or a new copy of one whose copy was invalid.
     *
     * @param certified whether it already has a quorum certificate
     * @param direct whether it came from the expected node, whose copy must not be displaced by others
     * @param sender the index of the validator that delivered it, or −1 for all other nodes
     */
    void offer(ProposedBlock block, boolean certified, boolean direct, int sender) {
        if (block.header().height() <= views.headHeight()) {
            return;
        }
        Entry entry = entries.get(block.hash());
        if (entry == null) {
            entry = new Entry(block);
            entry.certified = certified;
            entry.direct = direct;
            entry.sender = sender;
            entries.put(block.hash(), entry);
        } else if (entry.status == Status.INVALID) {
            // A header commits to its body, so a mismatched body is the sender's fault and does not invalidate the
            // block.
            if (entry.acceptsAnotherCopy(direct, sender)) {
                entry.setCopy(block, direct, sender);
            }
        } else if (direct && !entry.direct && entry.status != Status.VALID && entry.spare == null) {
            entry.spare = block;
            entry.spareSender = sender;
        }
    }

    /** Adds a locally built block, which needs no validation. */
    void offerBuilt(ProposedBlock block, EpochInfo epochInfo) {
        Entry entry = new Entry(block);
        entry.epochInfo = epochInfo;
        entry.status = Status.VALID;
        entries.put(block.hash(), entry);
    }

    /** Marks a block as certified: the timestamp check is waived, and an invalid copy may be replaced. */
    void certify(Hash block) {
        Entry entry = entries.get(block);
        if (entry != null) {
            entry.certified = true;
        }
    }

    /** Returns the block, or null if it is not stored. */
    ProposedBlock get(Hash block) {
        Entry entry = entries.get(block);
        return entry == null ? null : entry.block;
    }

    /** Whether a usable copy is stored or being validated. */
    boolean holds(Hash block) {
        Entry entry = entries.get(block);
        return entry != null && entry.status != Status.INVALID;
    }

    /** Whether a block can be extended: it is the last final block, or has been validated. */
    boolean isReady(Hash block) {
        return block.equals(views.headHash()) || isValid(block);
    }

    boolean isValid(Hash block) {
        Entry entry = entries.get(block);
        return entry != null && entry.status == Status.VALID;
    }

    /** Whether a block is valid, except that its timestamp is too far ahead of the local clock. */
    boolean isUntimely(Hash block) {
        Entry entry = entries.get(block);
        return entry != null && entry.status == Status.UNTIMELY;
    }

    /** How far a block's timestamp was behind the local clock when it was last found valid, or else 0. */
    long ageMillis(Hash block) {
        Entry entry = entries.get(block);
        return entry == null ? 0 : entry.ageMillis;
    }

    /** Like {@link #ageMillis}, for the first time that the block was found valid. */
    long firstAgeMillis(Hash block) {
        Entry entry = entries.get(block);
        return entry == null ? 0 : Math.max(0, entry.firstAgeMillis);
    }

    /** Whether a block's age comes from the current event. The engine has no clock, and any time may pass between events. */
    boolean isAgeCurrent(Hash block) {
        return block.equals(justChecked);
    }

    /** Called after each event. */
    void expireAges() {
        justChecked = null;
    }

    /** Checks a valid block again, to learn its current age. The node does not execute it again. */
    void refreshAge(Hash block) {
        entries.get(block).status = Status.WAITING;
        advance();
    }

    /** Whether a block is, or descends from, a certified block that this node could not reproduce. */
    boolean isUnreproduced(Hash block) {
        Entry entry = entries.get(block);
        while (entry != null && !entry.unreproduced && entry.status != Status.VALID) {
            entry = entries.get(entry.block.header().parent());
        }
        return entry != null && entry.status != Status.VALID;
    }

    /** Sets the epoch information after the last final block. */
    void setHeadEpochInfo(EpochInfo epochInfo) {
        headLeadsToBoundary = epochInfo.isEnding();
    }

    /** Whether only empty blocks may follow a block until the epoch boundary, as far as validation has shown. */
    boolean leadsToBoundary(Hash block) {
        if (block.equals(views.headHash())) {
            return headLeadsToBoundary;
        }
        Entry entry = entries.get(block);
        return entry != null && entry.epochInfo != null && entry.epochInfo.isEnding();
    }

    /** Whether a stored block is the last of the epoch. */
    boolean isBoundary(Hash block) {
        Entry entry = entries.get(block);
        return entry != null && isBoundary(entry.block.header());
    }

    /** Whether a header marks the epoch boundary, that is, a new configuration follows it. */
    static boolean isBoundary(BlockHeader header) {
        return !header.configHash().equals(header.nextConfigHash());
    }

    /** Counts the transactions in a block and its locally available non-final ancestors. */
    int transactionsThrough(Hash block) {
        int count = 0;
        Entry entry = entries.get(block);
        while (entry != null) {
            count += entry.block.header().transactionCount();
            entry = entries.get(entry.block.header().parent());
        }
        return count;
    }

    /** Requests validation of every block that is ready for it. */
    void advance() {
        List<Effect> checks = List.of(); // usually stays empty: this runs after every event
        for (Entry entry : entries.values()) {
            boolean waived = entry.status == Status.UNTIMELY && entry.certified && !entry.checkedAsCertified;
            boolean due = (entry.status == Status.WAITING
                            && isReady(entry.block.header().parent()))
                    || waived;
            if (due && checking.putIfAbsent(entry.block.hash(), entry.block) == null) {
                entry.status = Status.CHECKING;
                entry.checkedAsCertified = entry.certified;
                checks = checks.isEmpty() ? new ArrayList<>(1) : checks;
                checks.add(new Effect.Check(entry.block, entry.certified));
            }
        }
        checks.forEach(out::emit);
    }

    /** Handles a validation result. */
    void checked(Hash block, CheckResult result) {
        ProposedBlock judged = checking.remove(block);
        Entry entry = entries.get(block);
        if (entry == null || entry.status != Status.CHECKING || !sameCopy(entry.block, judged)) {
            return; // replaced by another copy, which is validated separately
        }
        if (result instanceof CheckResult.Valid valid) {
            entry.spare = null;
            entry.status = Status.VALID;
            entry.epochInfo = valid.epochInfo();
            entry.ageMillis = valid.ageMillis();
            entry.firstAgeMillis = entry.firstAgeMillis < 0 ? valid.ageMillis() : entry.firstAgeMillis;
            justChecked = block;
        } else if (result instanceof CheckResult.Untimely untimely) {
            entry.status = Status.UNTIMELY;
            if (!entry.certified) {
                out.timer(Timers.RECHECK, Math.max(1, Math.min(untimely.waitMillis(), 10_000)));
            }
        } else if (result instanceof CheckResult.Unreproduced) {
            entry.status = Status.UNREPRODUCED;
            entry.unreproduced = true;
            out.timer(Timers.RECHECK, Timers.RESEND_MAX);
        } else if (result instanceof CheckResult.Invalid) {
            entry.status = Status.INVALID;
            if (entry.checkedAsCertified) { // otherwise a genuine copy may have missed its deadline
                entry.invalidSenders.add(entry.sender);
            }
            entry.invalidCopies += entry.direct ? 0 : 1;
            entry.invalidDirect += entry.direct ? 1 : 0;
            if (entry.spare != null) {
                entry.setCopy(entry.spare, true, entry.spareSender);
                entry.spare = null;
            }
        } else {
            // UnknownParent: the node's view of the chain lags ours for a moment; unpark() tries again.
            entry.status = Status.DEFERRED;
            out.timer(Timers.RECHECK, 100);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the hashes are equal, and bodies are large
    private static boolean sameCopy(ProposedBlock first, ProposedBlock second) {
        return first == second;
    }

    /** Retries blocks whose validation was deferred. */
    void unpark() {
        for (Entry entry : entries.values()) {
            if (entry.status == Status.UNTIMELY
                    || entry.status == Status.DEFERRED
                    || entry.status == Status.UNREPRODUCED) {
                entry.status = Status.WAITING;
            }
        }
    }

    /**
     * Walks the ancestors of a block back to the last final block.
     *
     * @return the hash of the first block that is missing or not yet validated; null if all are valid
     */
    Missing firstUnready(Hash from, long height) {
        Hash hash = from;
        long at = height;
        while (!hash.equals(views.headHash())) {
            Entry entry = entries.get(hash);
            if (entry == null || entry.status == Status.INVALID) {
                return new Missing(hash, at, false);
            }
            hash = entry.block.header().parent();
            at = entry.block.header().height() - 1;
        }
        return isReady(from) ? null : new Missing(from, height, true);
    }

    /**
     * The first missing or unvalidated ancestor of a block.
     *
     * @param held whether the block is present and only awaits validation
     */
    record Missing(Hash block, long height, boolean held) {}

    /** Discards blocks that are final or can no longer become final. */
    void prune() {
        entries.values().removeIf(entry -> entry.block.header().height() <= views.headHeight());
    }

    /** Discards a block that was not notarized in its view. */
    void drop(Hash block) {
        Entry entry = entries.get(block);
        if (entry != null && !entry.certified) {
            entries.remove(block);
        }
    }

    /** The number of stored blocks, for testing limits. */
    int size() {
        return entries.size();
    }
}
