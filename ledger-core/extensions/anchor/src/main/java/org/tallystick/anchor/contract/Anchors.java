package org.tallystick.anchor.contract;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.support.Experimental;

/**
 * A smart contract that stores anchors: checkpoints of the ledger's history, with time stamps from external witnesses.
 *
 * <p>An anchor is created by three calls: {@link Cut}, {@link Publish}, and {@link AddReceipt} for each witness. All time
 * stamps are in one log, an RFC 6962 Merkle tree over their evidence. A time stamp over a root of that tree
 * {@linkplain Renew renews} all those under it, as in RFC 4998.
 *
 * <p>The contract guarantees an anchor's size and root. It verifies neither note signatures nor time stamps: verifiers do that,
 * with keys of their choice. Stateless and thread-safe.
 */
public final class Anchors extends RecordContract {
    /** The unscoped role required for all calls. Its amount is the account's maximum number of calls per day (UTC). */
    public static final String ANCHORER = "anchorer";

    /** The maximum size of a signed note, in bytes. */
    public static final int MAX_NOTE = 8 << 10;

    /** The maximum size of a time stamp's evidence, in bytes. */
    public static final int MAX_EVIDENCE = 16 << 10;

    /** The maximum length of a witness's kind and of its name, in bytes. */
    public static final int MAX_NAME = 64;

    /** The maximum number of receipts per anchor. */
    public static final int MAX_RECEIPTS = 8;

    /** The page size of list queries. */
    public static final int MAX_NUMBERS = 64;

    /**
     * A witness's time stamp for a digest. Only the evidence proves anything; the other fields are unverified.
     *
     * @param kind the evidence format, such as {@code rfc3161} or {@code ethereum}
     * @param witness the sender's name for the witness
     * @param time when the digest existed
     * @param expires the earliest expiry of a certificate in the evidence; empty if there is none
     */
    @Experimental
    public record Stamp(
            @Published @MaxBytes(MAX_NAME) String kind,
            @Published @MaxBytes(MAX_NAME) String witness,
            Instant time,
            Optional<Instant> expires,
            @MaxBytes(MAX_EVIDENCE) Bytes evidence) {}

    /**
     * A checkpoint of the history.
     *
     * @param size it covers the blocks below this height, and is known by it
     * @param root the history root of the block at that height
     * @param at the time of that block
     * @param note the signed C2SP checkpoint, whose SHA-256 the witnesses time-stamp; no bytes until it is published
     * @param receipts how many it has
     */
    @Experimental
    public record Anchor(long size, Hash root, Instant at, AccountId by, Bytes note, int receipts) {}

    /**
     * A stamp in the log.
     *
     * @param number its index, from 0
     * @param anchor the size of the anchor of which it is a receipt; empty for a renewal
     * @param renews for a renewal the number of leaves under the stamped root, else 0
     */
    @Experimental
    public record Entry(long number, Optional<Long> anchor, long renews, Stamp stamp, AccountId by) {}

    /** The Merkle root of a prefix of the log, and an RFC 6962 inclusion proof for one entry. */
    @Experimental
    public record LogPath(Hash root, List<Hash> path) {}

    /** Identifies a witness as used by one account. */
    @Experimental
    public record Engagement(
            AccountId by, @MaxBytes(MAX_NAME) String witness) {}

    /**
     * An account's progress with a witness.
     *
     * @param anchored the size of the last anchor with a receipt; 0 without one
     * @param renewed how many entries its last renewal covers; 0 without one
     */
    @Experimental
    public record Standing(long anchored, long renewed) {}

    /** Creates an anchor over all blocks before the current one, and returns its size. */
    @Experimental
    public record Cut() implements Call<Long> {}

    /** Attaches the signed checkpoint to the sender's anchor. Allowed once; the text must match the anchor exactly. */
    @Experimental
    public record Publish(long size, @MaxBytes(MAX_NOTE) Bytes note) implements Call<Void> {}

    /**
     * Adds a time stamp over the note of the sender's anchor, which must be later than that witness's last. Returns the entry
     * number.
     */
    @Experimental
    public record AddReceipt(long size, Stamp stamp) implements Call<Long> {}

    /**
     * Adds a time stamp over the root of the first entries, covering more than that witness's last renewal. Returns the entry
     * number.
     */
    @Experimental
    public record Renew(long count, Stamp stamp) implements Call<Long> {}

    /** Looks up an anchor by size. */
    @Experimental
    public record AnchorOf(long size) implements Query<Optional<Anchor>> {}

    /** The latest anchor that an account has created. */
    @Experimental
    public record LastAnchorOf(AccountId by) implements Query<Optional<Anchor>> {}

    /** An account's progress with a witness. */
    @Experimental
    public record StandingOf(Engagement engagement) implements Query<Standing> {}

    /** The number of entries in the log. */
    @Experimental
    public record EntryCount() implements Query<Long> {}

    /** Looks up an entry by number. */
    @Experimental
    public record EntryOf(long number) implements Query<Optional<Entry>> {}

    /**
     * The numbers of the first {@link #MAX_NUMBERS} receipts that cover the block at a height, the earliest anchor's first.
     *
     * @param after the last number of the previous page
     */
    @Experimental
    public record Covering(long height, Optional<Long> after) implements Query<List<Long>> {}

    /** Lists the first {@link #MAX_NUMBERS} accounts that submitted a renewal. */
    @Experimental
    public record Renewers() implements Query<List<AccountId>> {}

    /**
     * Lists the entry numbers of an account's first {@link #MAX_NUMBERS} renewals after the given entry. A renewal covers the
     * entry if its count exceeds the entry's number. Listing per account prevents one account from burying another's renewals
     * under fake ones.
     */
    @Experimental
    public record RenewalsAfter(AccountId by, long number) implements Query<List<Long>> {}

    /** Queries an entry's Merkle path in the tree of the first {@code count} entries. */
    @Experimental
    public record PathOf(long number, long count) implements Query<LogPath> {}

    /** A witness has time-stamped an anchor. */
    @Experimental
    public record Witnessed(
            long size, long number, @MaxBytes(MAX_NAME) String witness, Instant time) implements Event {}

    /** A witness renewed the first {@code count} entries. */
    @Experimental
    public record Renewed(
            long count, long number, @MaxBytes(MAX_NAME) String witness, Instant time) implements Event {}

    /** The block already has an anchor. */
    record AlreadyCut(long size) implements Reason {}

    /** The sender has not created an anchor of that size. */
    record NotOwnAnchor(long size) implements Reason {}

    /** The anchor already has a note. */
    record AlreadyPublished(long size) implements Reason {}

    /** The anchor has no note yet. */
    record NotPublished(long size) implements Reason {}

    /** The note does not consist of the anchor's checkpoint and signatures. */
    record WrongNote(long size) implements Reason {}

    /** The anchor has {@link #MAX_RECEIPTS} receipts. */
    record TooManyReceipts(long size) implements Reason {}

    /** The sender has already added a stamp from this witness with at least the same coverage. */
    record AlreadyStamped() implements Reason {}

    /** A stamp lacks its kind, witness or evidence, or its expiry precedes its timestamp. */
    record IncompleteStamp() implements Reason {}

    /** The count exceeds the log size, or the entry is outside the requested range. */
    record OutsideLog(long count) implements Reason {}

    /** Version 1. */
    public Anchors() {
        super("anchors", 1);
        labels("en", AnchorLabels.ENGLISH);
        labels("nl", AnchorLabels.DUTCH);
        StampLog log = new StampLog(
                value("count", Long.class),
                unorderedTable("entries", Long.class, Entry.class),
                unorderedTable("subtrees", StampLog.Subtree.class, Hash.class),
                table("receipts", StampLog.ReceiptPlace.class, Boolean.class),
                table("renewals", StampLog.RenewalPlace.class, Boolean.class),
                table("renewers", AccountId.class, Boolean.class));
        AnchorRules rules = new AnchorRules(
                log,
                unorderedTable("anchors", Long.class, Anchor.class),
                unorderedTable("lastAnchors", AccountId.class, Long.class),
                unorderedTable("standings", Engagement.class, Standing.class),
                unorderedTable("usage", AccountId.class, AnchorRules.DayUsage.class));

        call(Cut.class, (cut, context) -> rules.cut(context));
        voidCall(Publish.class, rules::publish);
        call(AddReceipt.class, rules::addReceipt);
        call(Renew.class, rules::renew);
        query(AnchorOf.class, (of, state) -> rules.anchors().get(state, of.size()));
        query(LastAnchorOf.class, (of, state) -> rules.lastAnchor(state, of.by()));
        query(StandingOf.class, (of, state) -> rules.progressOf(state, of.engagement()));
        query(EntryCount.class, (of, state) -> log.size(state));
        query(EntryOf.class, (of, state) -> log.entries().get(state, of.number()));
        query(Covering.class, log::covering);
        query(Renewers.class, (of, state) -> log.renewers(state));
        query(RenewalsAfter.class, log::renewalsAfter);
        query(PathOf.class, log::path);
    }

    /** Returns the C2SP checkpoint text for a ledger's first blocks: origin, size and root, one per line. */
    public static String checkpointText(Hash chainId, long size, Hash root) {
        return CheckpointText.of(chainId, size, root);
    }
}
