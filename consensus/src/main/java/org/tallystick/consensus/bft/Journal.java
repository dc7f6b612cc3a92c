package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;
import org.tallystick.spi.storage.VoteJournal;

/**
 * The validator's write-ahead log of votes (rule: durable before sent). Every record also carries the floor, below which
 * records may have been pruned, and the highest view voted in. The last record is never pruned, so after a restart a view
 * without a vote is never confused with a pruned one.
 */
final class Journal {
    /** The record type. */
    enum Kind {
        /** The journal is known to be complete from here on. */
        CONFIRMED(1),
        /** Votes were lost; this validator abstains for the epoch. */
        LOST(2),
        /** Votes, the blocks they refer to, and certificates. */
        ITEMS(3),
        /** This node existed before the epoch ended, so the journal will hold all its votes in the next one. */
        PRESENCE(4),
        /** Votes up to the view of this record's position may be missing. */
        GAP(5);

        private final int tag;

        Kind(int tag) {
            this.tag = tag;
        }
    }

    /**
     * The content of the journal after a restart.
     *
     * @param empty whether nothing of this epoch was there
     * @param lost whether the loss of votes had been noted
     * @param presenceRecorded whether the epoch was known to be open
     * @param vouched whether records of the epoch before prove that this validator did not vote in this one before
     * @param items all votes, proposals and certificates, in the order of writing
     */
    record Replay(boolean empty, boolean lost, boolean presenceRecorded, boolean vouched, List<Item> items) {}

    private static final int VIEW_BITS = 40;

    /** The watermark's step for a lost vote that a peer has shown. Unlike the steps of vote kinds, it is no upper bound. */
    private static final int LOST_STEP = 4;

    private final Committee committee;
    private final BftMessageCodec codec;
    private final BftEffects out;
    private long floor;
    private long writtenFloor;
    private long discarded;
    private long highestVoted;
    private long highestVotedAtStart;
    private long openFrom;
    private boolean started;
    private boolean cleared;
    private SigningWatermark watermark = SigningWatermark.NONE; // as it was when the node started
    private boolean belowWatermark; // until the next vote, which records the gap
    private long gapThrough;
    private long lostThrough; // the highest view of a lost vote that a peer has shown

    Journal(Committee committee, BftMessageCodec codec, BftEffects out) {
        this.committee = committee;
        this.codec = codec;
        this.out = out;
    }

    /** The lowest view in which votes may be cast; records of earlier views may have been pruned. */
    long openFrom() {
        return openFrom;
    }

    /** The highest view in which this validator has voted. */
    long highestVoted() {
        return highestVoted;
    }

    /** The highest view in which this validator may have cast a vote that the journal lacks, or 0 (rule: Watermark). */
    long gapThrough() {
        return gapThrough;
    }

    /** Whether a nullify vote is safe in a view: the journal has the view's votes, or the watermark excludes a finalize vote. */
    boolean allowsNullify(long view) {
        return view > gapThrough
                || (belowWatermark
                        && view == gapThrough
                        && signingPosition(view, VoteKind.FINALIZE).isAfter(watermark.signed()));
    }

    /**
     * Whether the journal has every finalize vote that this validator has cast in a view or a later one. A late one, below the
     * highest view voted in, does not raise the watermark, so a restore can lose it unnoticed.
     */
    boolean hasFinalizeVotesFrom(long view) {
        return view >= highestVotedAtStart && allowsNullify(view);
    }

    /** Whether the watermark explains a vote of this validator that has no record. */
    boolean isKnownMissing(Subject subject) {
        SigningPosition position = signingPosition(subject.view(), subject.kind());
        boolean isInGap = belowWatermark ? !position.isAfter(watermark.signed()) : subject.view() <= gapThrough;
        return isInGap || subject.view() <= lostThrough || !position.isAfter(watermark.declaredLost());
    }

    SigningPosition watermarkPosition() {
        return watermark.signed();
    }

    /** Persists votes and their justification. All items belong to the given view. */
    void write(long view, List<Item> items) {
        SigningPosition signed = highestOwnVote(items);
        boolean signs = signed.view() > 0;
        if (signs && belowWatermark) {
            belowWatermark = false;
            append(Kind.GAP, gapThrough, Bytes.EMPTY); // from now on, the watermark does not reveal it
        }
        highestVoted = Math.max(highestVoted, signed.view());
        append(Kind.ITEMS, view, codec.encode(new Envelope(false, items)));
        if (signs) {
            out.emit(new Effect.RaiseWatermark(signed));
        }
    }

    /** A proposal is journaled only with this validator's notarize vote, or as that vote. */
    private SigningPosition highestOwnVote(List<Item> items) {
        SigningPosition highest = epochStart();
        for (Item item : items) {
            SigningPosition position = SigningPosition.NONE;
            if (item instanceof Vote vote) {
                position = signingPosition(vote.view(), vote.kind());
            } else if (item instanceof BftProposal proposal) {
                position = signingPosition(proposal.view(), VoteKind.NOTARIZE);
            }
            highest = position.isAfter(highest) ? position : highest;
        }
        return highest;
    }

    /** Entering an epoch raises the watermark too, since a recovery ends the previous one without a vote. */
    private SigningPosition epochStart() {
        return new SigningPosition(committee.epoch(), 0, 0);
    }

    private SigningPosition signingPosition(long view, VoteKind kind) {
        return new SigningPosition(committee.epoch(), view, kind.tag());
    }

    /**
     * Compares the replayed journal with the signing watermark (rule: Watermark).
     *
     * @return whether the watermark reaches this epoch, and so bounds the votes that the journal may lack
     */
    boolean compareWith(SigningWatermark stored, Replay replay) {
        watermark = stored;
        boolean isPruned = highestVoted > 0 && highestVoted < openFrom;
        SigningPosition journaled =
                isPruned ? signingPosition(highestVoted, VoteKind.FINALIZE) : highestOwnVote(replay.items());
        SigningPosition signed = stored.signed();
        if (journaled.isAfter(signed)) {
            out.emit(new Effect.RaiseWatermark(journaled)); // restored votes are sent again
        } else if (signed.isAfter(journaled)) {
            belowWatermark = true;
            gapThrough = signed.epoch() == committee.epoch() ? signed.view() : Long.MAX_VALUE;
        }
        return belowWatermark || stored.declaredLost().isAfter(epochStart());
    }

    /** Whether votes of this epoch are known to be lost, and the operator has not declared that loss (rule: Lost journal). */
    boolean hasLostVotes(Replay replay) {
        SigningPosition signed = watermark.signed();
        boolean isDeclared =
                watermark.isLossJustDeclared() && watermark.declaredLost().isAfter(epochStart());
        return (replay.lost() && !isDeclared) || (signed.step() == LOST_STEP && viewInEpoch(signed) > highestVoted);
    }

    /** Raises the watermark to a lost vote, so that another restore does not hide the loss and a declaration covers that vote. */
    void raiseLost(long view) {
        long recorded = Math.max(viewInEpoch(watermark.signed()), viewInEpoch(watermark.declaredLost()));
        lostThrough = Math.max(Math.max(lostThrough, view), Math.max(highestVoted, recorded));
        out.emit(new Effect.RaiseWatermark(new SigningPosition(committee.epoch(), lostThrough, LOST_STEP)));
    }

    private long viewInEpoch(SigningPosition position) {
        return position.epoch() == committee.epoch() ? position.view() : 0;
    }

    /** Persists a change of the journal's own status. */
    void mark(Kind kind) {
        append(kind, floor, Bytes.EMPTY);
    }

    /** Permanently closes lower views. Their records may be pruned once a later record carries the new floor. */
    void raiseFloor(long view) {
        floor = Math.max(floor, view);
    }

    private void append(Kind kind, long view, Bytes envelope) {
        if (started && !cleared && committee.epoch() > 0) {
            // This epoch now has a record, so those of earlier epochs can be pruned.
            cleared = true;
            out.emit(new Effect.Discard(position(0)));
        }
        started = true;
        if (writtenFloor > discarded) {
            discarded = writtenFloor;
            out.emit(new Effect.Discard(position(discarded)));
        }
        CanonicalWriter record = new CanonicalWriter(64 + envelope.size());
        record.u8(kind.tag).u64(committee.epoch()).u64(floor).u64(highestVoted).bytes32(envelope);
        writtenFloor = floor;
        out.emit(new Effect.Persist(position(view), Bytes.wrap(record.toArray())));
    }

    private long position(long view) {
        return committee.epoch() << VIEW_BITS | view;
    }

    /**
     * Replays the journal.
     *
     * @throws IllegalStateException if a record was not written by this engine; disk errors are detected by the storage layer
     */
    Replay replay(List<VoteJournal.Entry> entries) {
        List<Item> items = new ArrayList<>();
        boolean voted = false;
        boolean lost = false;
        boolean presenceRecorded = false;
        boolean before = false;
        boolean lostBefore = false;
        boolean presentBefore = false;
        for (VoteJournal.Entry entry : entries) {
            try {
                CanonicalReader in = new CanonicalReader(entry.data());
                int tag = in.u8("kind of record");
                long epoch = in.u64("epoch");
                if (epoch == committee.epoch() - 1) {
                    before |= tag != Kind.PRESENCE.tag;
                    lostBefore = tag == Kind.LOST.tag || (lostBefore && tag != Kind.CONFIRMED.tag);
                    presentBefore |= tag == Kind.PRESENCE.tag;
                }
                if (epoch != committee.epoch()) {
                    continue;
                }
                started = true;
                voted |= tag != Kind.PRESENCE.tag;
                floor = Math.max(floor, in.u64("floor"));
                highestVoted = Math.max(highestVoted, in.u64("highest view voted in"));
                Bytes envelope = in.bytes32("items", VoteJournal.MAX_RECORD);
                in.end("record");
                if (tag == Kind.ITEMS.tag) {
                    items.addAll(codec.decode(envelope).items());
                } else if (tag == Kind.LOST.tag) {
                    lost = true;
                } else if (tag == Kind.PRESENCE.tag) {
                    presenceRecorded = true;
                } else if (tag == Kind.GAP.tag) {
                    gapThrough = Math.max(gapThrough, entry.position() - position(0));
                } else if (tag == Kind.CONFIRMED.tag) {
                    lost = false; // the operator has declared the loss
                } else {
                    throw new MalformedException("unknown kind of record " + tag);
                }
            } catch (MalformedException e) {
                throw new IllegalStateException(
                        "the vote journal holds a record at position " + entry.position()
                                + " that this version did not write: " + e.getMessage(),
                        e);
            }
        }
        highestVotedAtStart = highestVoted;
        openFrom = floor;
        writtenFloor = floor;
        discarded = floor;
        boolean vouched = presentBefore || (before && !lostBefore);
        return new Replay(!voted, lost, presenceRecorded, vouched, items);
    }

    /** Returns the records of later epochs. Undecodable ones are included, for that epoch's replay to handle. */
    static List<VoteJournal.Entry> after(List<VoteJournal.Entry> entries, long epoch) {
        return entries.stream()
                .filter(entry -> entry.position() >>> VIEW_BITS > epoch)
                .toList();
    }
}
