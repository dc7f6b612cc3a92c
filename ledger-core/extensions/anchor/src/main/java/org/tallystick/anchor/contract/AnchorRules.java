package org.tallystick.anchor.contract;

import java.util.Optional;
import org.tallystick.anchor.contract.Anchors.Anchor;
import org.tallystick.anchor.contract.Anchors.Engagement;
import org.tallystick.anchor.contract.Anchors.Stamp;
import org.tallystick.anchor.contract.Anchors.Standing;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/**
 * The calls of {@link Anchors}. An anchor belongs to the account that created it, so an anchorer can neither corrupt another's
 * note nor use up its receipt slots.
 */
record AnchorRules(
        StampLog log,
        StateMap<Long, Anchor> anchors,
        StateMap<AccountId, Long> lastAnchors,
        StateMap<Engagement, Standing> standings,
        StateMap<AccountId, DayUsage> usage) {
    private static final long SECONDS_PER_DAY = 86_400;

    /** An account's call count on a given epoch day. */
    public record DayUsage(long day, long calls) {}

    long cut(CallContext context) throws ContractRevert {
        useMandate(context);
        long size = context.height();
        require(anchors.get(context, size).isEmpty(), new Anchors.AlreadyCut(size));
        Anchor anchor = new Anchor(size, context.historyRoot(), context.timestamp(), context.sender(), Bytes.EMPTY, 0);
        anchors.put(context, size, anchor);
        lastAnchors.put(context, context.sender(), size);
        return size;
    }

    void publish(Anchors.Publish publish, CallContext context) throws ContractRevert {
        useMandate(context);
        Anchor anchor = ownAnchor(context, publish.size());
        require(anchor.note().size() == 0, new Anchors.AlreadyPublished(anchor.size()));
        require(isNoteOf(anchor, publish.note(), context), new Anchors.WrongNote(anchor.size()));
        anchors.put(context, anchor.size(), changed(anchor, publish.note(), 0));
    }

    long addReceipt(Anchors.AddReceipt receipt, CallContext context) throws ContractRevert {
        useMandate(context);
        Stamp stamp = complete(receipt.stamp());
        Anchor anchor = ownAnchor(context, receipt.size());
        long size = anchor.size();
        Engagement engagement = new Engagement(context.sender(), stamp.witness());
        Standing standing = progressOf(context, engagement);
        require(anchor.note().size() > 0, new Anchors.NotPublished(size));
        require(size > standing.anchored(), new Anchors.AlreadyStamped());
        require(anchor.receipts() < Anchors.MAX_RECEIPTS, new Anchors.TooManyReceipts(size));

        anchors.put(context, size, changed(anchor, anchor.note(), anchor.receipts() + 1));
        standings.put(context, engagement, new Standing(size, standing.renewed()));
        long number = log.addReceipt(context, size, stamp);
        context.emit(new Anchors.Witnessed(size, number, stamp.witness(), stamp.time()));
        return number;
    }

    long renew(Anchors.Renew renew, CallContext context) throws ContractRevert {
        useMandate(context);
        Stamp stamp = complete(renew.stamp());
        long count = renew.count();
        Engagement engagement = new Engagement(context.sender(), stamp.witness());
        Standing standing = progressOf(context, engagement);
        require(count >= 1 && count <= log.size(context), new Anchors.OutsideLog(log.size(context)));
        require(count > standing.renewed(), new Anchors.AlreadyStamped());

        standings.put(context, engagement, new Standing(standing.anchored(), count));
        long number = log.addRenewal(context, count, stamp);
        context.emit(new Anchors.Renewed(count, number, stamp.witness(), stamp.time()));
        return number;
    }

    Optional<Anchor> lastAnchor(StateReader state, AccountId by) {
        return lastAnchors.get(state, by).flatMap(size -> anchors.get(state, size));
    }

    Standing progressOf(StateReader state, Engagement engagement) {
        return standings.get(state, engagement).orElse(new Standing(0, 0));
    }

    private void useMandate(CallContext context) throws ContractRevert {
        long today = context.timestamp().getEpochSecond() / SECONDS_PER_DAY;
        long earlierCalls = usage.get(context, context.sender())
                .filter(used -> used.day() == today)
                .map(DayUsage::calls)
                .orElse(0L);
        context.requireRole(Anchors.ANCHORER, "", Amount.of(earlierCalls + 1));
        usage.put(context, context.sender(), new DayUsage(today, earlierCalls + 1));
    }

    private Anchor ownAnchor(CallContext context, long size) throws ContractRevert {
        Optional<Anchor> own =
                anchors.get(context, size).filter(anchor -> anchor.by().equals(context.sender()));
        require(own.isPresent(), new Anchors.NotOwnAnchor(size));
        return own.orElseThrow();
    }

    /** A note's text ends at its last blank line, so the blank line after the checkpoint must be the only one. */
    private static boolean isNoteOf(Anchor anchor, Bytes note, CallContext context) {
        Bytes beginning = Bytes.utf8(CheckpointText.of(context.chainId(), anchor.size(), anchor.root()) + "\n— ");
        if (note.size() <= beginning.size() || !note.slice(0, beginning.size()).equals(beginning)) {
            return false;
        }
        for (int i = beginning.size(); i < note.size(); i++) {
            if (note.get(i - 1) == '\n' && note.get(i) == '\n') {
                return false;
            }
        }
        return note.get(note.size() - 1) == '\n';
    }

    private static Stamp complete(Stamp stamp) throws ContractRevert {
        boolean isNamed = !stamp.kind().isEmpty() && !stamp.witness().isEmpty();
        boolean hasExpired =
                stamp.expires().filter(end -> end.isBefore(stamp.time())).isPresent();
        require(isNamed && stamp.evidence().size() > 0 && !hasExpired, new Anchors.IncompleteStamp());
        return stamp;
    }

    private static Anchor changed(Anchor anchor, Bytes note, int receipts) {
        return new Anchor(anchor.size(), anchor.root(), anchor.at(), anchor.by(), note, receipts);
    }

    private static void require(boolean condition, Reason otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(otherwise);
        }
    }
}
