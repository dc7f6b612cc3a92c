package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Projection;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.AnchorLog;
import org.tallystick.contract.attachments.AttachmentRecords.CheckIn;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.DueFor;
import org.tallystick.contract.attachments.AttachmentRecords.Duties;
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.EntriesFrom;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.LogRootOf;
import org.tallystick.contract.attachments.AttachmentRecords.OrderInTurn;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.StoreLost;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.contract.attachments.AttachmentRecords.Totals;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * What a node does by itself, in rounds, each on a thread of its own: it erases, gives its word, keeps terms, and finds what
 * it must fetch or audit. A host or a peer that is slow therefore delays no erasure.
 */
final class HolderDuties {
    private static final Logger LOG = LoggerFactory.getLogger(HolderDuties.class);
    private static final Duration PRESENCE_INTERVAL = Duration.ofSeconds(1);

    /** A word covers all earlier orders, so a limit only delays it. */
    private static final int WORDS_AT_ONCE = 500;

    private static final Duration WORD_INTERVAL = Duration.ofMinutes(2);

    /** An organisation's own nodes put its orders into force without a limit; other holders only stand in for them. */
    private static final int FOREIGN_EXPIRIES_AT_ONCE = 20;

    private static final Duration FOREIGN_EXPIRY_INTERVAL = Duration.ofMinutes(30);

    /** On a quiet ledger the node causes a block to learn that a deposit has lapsed. */
    private static final int TIME_BLOCKS_AT_ONCE = 10;

    private static final Duration TIME_BLOCK_INTERVAL = Duration.ofMinutes(10);

    /** A controller can revise its holders without end, so passes for that rest this many times as long as they have read. */
    private static final int REST_FACTOR = 9;

    /** How far the node has come in one history of the ledger. Orders are counted by turn. */
    private static final class Cursors {
        final ChainAnchor anchor;
        volatile long erased;
        volatile long told;
        long looked; // the last order that has been searched for this node's name
        long entries;
        long again = Long.MAX_VALUE; // where a further pass over the entries stands
        boolean auditing; // whether that pass is an audit
        long revisions;
        long rereadNanos; // that pass has taken so far
        long anchored;

        Cursors(ChainAnchor anchor) {
            this.anchor = anchor;
        }
    }

    /** The ledger, as the anchor and the store see it. */
    private final class LedgerView implements ChainAnchor.FinalBlocks, HolderStore.Registry {
        @Override
        public BlockRef head() {
            return node.ledger.head();
        }

        @Override
        public Optional<Hash> hashAt(long height) throws IOException {
            return node.await(node.ledger.chain().blockHash(height));
        }

        @Override
        public boolean accepts(CheckIn checkIn) throws IOException {
            try {
                call(checkIn);
                return true;
            } catch (RevertedException e) {
                if (e.reason().filter(StoreLost.class::isInstance).isEmpty()) {
                    throw e;
                }
                return false;
            }
        }

        @Override
        public StoreMark recorded() throws IOException {
            return look().store();
        }
    }

    private final HolderState node;
    private final HolderOptions options;
    private final Replicator replicator;
    private final CustodyAuditor auditor;
    private final AccountClient self;
    private final LedgerView view = new LedgerView();
    private final CheckInSchedule checkIns;
    private final CallAllowance words;
    private final CallAllowance timeBlocks;
    private final Map<String, CallAllowance> foreignExpiries = new HashMap<>(); // on the thread that keeps time
    private volatile Duties duties = new Duties(new Totals(0, 0, 0), Optional.empty(), StoreMark.NONE, List.of(), 0);
    private volatile Cursors cursors;
    private long presentAt; // in nanoseconds; on the thread that erases, as what follows
    private long consentAt;
    private long rereadAt;
    private List<String> holdsFor = List.of();

    HolderDuties(HolderState node, HolderOptions options, Replicator replicator, CustodyAuditor auditor) {
        this.node = node;
        this.options = options;
        this.replicator = replicator;
        this.auditor = auditor;
        this.self = node.ledger.account(node.key);
        this.checkIns = new CheckInSchedule(node.store, view, node.runtime::nanoTime);
        this.cursors = new Cursors(new ChainAnchor(view));
        this.words = new CallAllowance(WORDS_AT_ONCE, WORD_INTERVAL, node.runtime::nanoTime);
        this.timeBlocks = new CallAllowance(TIME_BLOCKS_AT_ONCE, TIME_BLOCK_INTERVAL, node.runtime::nanoTime);
        this.presentAt = node.runtime.nanoTime();
        this.consentAt = presentAt;
        this.rereadAt = presentAt;
    }

    long openOrders() {
        Cursors at = cursors;
        return Math.max(0, duties.totals().turns() - Math.min(at.erased, at.told));
    }

    long registered() {
        return duties.totals().entries();
    }

    private void call(Call<?> call) throws IOException {
        node.await(self.call(call, Duration.ofSeconds(20))).resultOrThrow();
    }

    private Duties look() throws IOException {
        duties = node.ask(new DutiesOf(self.id()));
        return duties;
    }

    private ErasureOrder order(long turn) throws IOException {
        return node.ask(new OrderInTurn(turn)).orElseThrow();
    }

    /** Every start goes through all orders, since files may have been put back. */
    void erase() throws IOException {
        if (!cursors.anchor.holds()) {
            startOver();
        }
        long absences = node.absences.get();
        boolean isNamed = look().confirmed().isPresent();
        if (node.runtime.nanoTime() - presentAt >= PRESENCE_INTERVAL.toNanos() && isNamed) {
            node.files.requirePresent();
            presentAt = node.runtime.nanoTime();
        }
        carryOut();
        if (isNamed && node.ledger.health().isRunning()) {
            checkIn(absences);
        }
        readEntries();
        if (cursors.anchor.holds() && node.isCurrent()) {
            removeUnnamed();
            checkIns.afterNewFiles(holdsFor);
        }
    }

    private void startOver() {
        LOG.warn(
                "the ledger no longer has a block that the attachments relied on; all orders and entries are read again");
        node.absences.incrementAndGet();
        cursors = new Cursors(new ChainAnchor(view));
        node.markAllUnnamed();
        replicator.missing.clear();
        auditor.unaudited.clear();
        auditor.findings.clear();
    }

    private void checkIn(long absences) throws IOException {
        if (node.runtime.nanoTime() - consentAt >= PRESENCE_INTERVAL.toNanos() || node.caughtUp != absences) {
            Set<String> names = new TreeSet<>(options.holdsFor());
            node.ownOrganisation().ifPresent(names::add);
            holdsFor = List.copyOf(names);
            node.files.shareAmong(
                    names.contains(AttachmentsContract.EVERY_ORGANISATION) ? node.organisations() : names);
            consentAt = node.runtime.nanoTime();
        }
        if (node.caughtUp != absences || !holdsFor.equals(duties.holdsFor())) {
            checkIns.now(holdsFor); // once a new transaction is final here, so is every order before it
            look();
            if (carryOut()) {
                node.caughtUp = absences;
            }
        }
    }

    /** Returns whether all orders have been carried out. An order counts as that only when none of its files is still arriving. */
    private boolean carryOut() throws IOException {
        Cursors at = cursors;
        long last = duties.totals().turns();
        List<Hash> here = new ArrayList<>();
        long upTo = at.erased;
        for (long turn = at.erased + 1; turn <= last; turn++) {
            List<Hash> named = order(turn).commitments();
            if (upTo == turn - 1 && named.stream().noneMatch(node.arriving::contains)) {
                upTo = turn;
            }
            named.stream().filter(node.files.all()::contains).forEach(here::add);
            named.forEach(replicator.missing::remove);
            named.forEach(auditor::forget);
        }
        node.files.erase(here);
        at.erased = upTo;
        return upTo >= last;
    }

    /** Finds what has been named, and what this node lacks; from the beginning when it has gained a class, and for an audit. */
    private void readEntries() throws IOException {
        Cursors at = cursors;
        if (at.again >= at.entries) { // a pass ends before the next begins
            at.auditing = at.entries > 0 && auditor.beginsAudit();
            boolean hasRested = node.runtime.nanoTime() - rereadAt >= REST_FACTOR * at.rereadNanos;
            at.again = Long.MAX_VALUE;
            if (at.entries == 0) {
                at.revisions = duties.revisions();
            } else if (at.auditing || (hasRested && at.revisions != duties.revisions())) {
                at.revisions = duties.revisions();
                at.again = 0;
                at.rereadNanos = 0;
            }
        }
        at.entries = readEntries(at.entries, false);
        if (at.again < at.entries) {
            long began = node.runtime.nanoTime();
            at.again = readEntries(at.again, at.auditing);
            rereadAt = node.runtime.nanoTime();
            at.rereadNanos += rereadAt - began;
        }
    }

    private long readEntries(long from, boolean auditing) throws IOException {
        long next = from;
        Map<DataClass, Boolean> holds = new HashMap<>();
        for (int page = 0;
                page < 50
                        && next < duties.totals().entries()
                        && duties.confirmed().isPresent();
                page++) {
            for (Registration entry : node.ask(new EntriesFrom(next))) {
                if (!holds.containsKey(entry.terms().dataClass())) {
                    holds.put(entry.terms().dataClass(), node.rules(entry).isHeldBy(node.key.publicKey()));
                }
                node.unnamed.remove(entry.commitment());
                boolean isDuty =
                        entry.erasure().isEmpty() && holds.get(entry.terms().dataClass());
                if (isDuty && !node.files.hasSound(entry.commitment())) {
                    replicator.lacks(entry);
                } else if (isDuty && auditing) {
                    auditor.include(entry);
                }
                next++;
            }
        }
        return next;
    }

    /** Only what can no longer be registered by the time of a block: a wrong clock here must lose nothing. */
    private void removeUnnamed() throws IOException {
        long before = node.ledger.now().minus(AttachmentsContract.DEPOSIT_TIME).toEpochMilli();
        long lastBlock = node.ledger.head().timestamp().toEpochMilli();
        List<Hash> unwanted = new ArrayList<>();
        boolean needsBlock = false;
        for (Hash commitment : cursors.entries < duties.totals().entries() ? Set.<Hash>of() : node.unnamed.keySet()) {
            long validUntil = node.files
                    .find(commitment)
                    .map(SealedFiles.SealedFile::validUntil)
                    .orElse(0L);
            needsBlock |= validUntil < before && validUntil >= lastBlock;
            if (validUntil < Math.min(before, lastBlock)) {
                if (node.ask(new EntryOf(commitment)).isEmpty()) {
                    unwanted.add(commitment);
                } else {
                    node.unnamed.remove(commitment);
                }
            }
        }
        node.files.erase(unwanted);
        unwanted.forEach(node.unnamed::remove);
        if (needsBlock && timeBlocks.tryTake()) {
            call(new Confirm(0));
            node.pause(1_000);
        }
    }

    /** The word is given only when the host and the projection have deleted what they derived. */
    void confirm() throws IOException {
        Cursors at = cursors;
        Optional<Projection.Erased> projection =
                node.ledger.service(Projection.class).map(Projection::erased);
        long projected = projection.map(Projection.Erased::height).orElse(Long.MAX_VALUE);
        Set<String> places = placesOfDerivedData(projection);
        if (!node.store.derived().knows(places)) {
            node.files.requireVolume();
            node.store.derived().remember(places);
        }
        for (long turn = at.told + 1; turn <= at.erased && at == cursors; turn++) {
            ErasureOrder order = order(turn);
            options.onErased().forEach(listener -> listener.accept(order));
            at.told = turn;
        }
        if (projected >= 0) { // before that, the projection does not know its database
            node.store.derived().requireAllIn(places);
        }
        if (duties.confirmed().isEmpty() || !node.isCurrent()) {
            return;
        }
        long upTo = Math.max(at.looked, duties.confirmed().orElse(0L));
        long last = Math.min(at.erased, at.told);
        if (upTo >= last) {
            return;
        }
        boolean named = false;
        while (upTo < last) {
            ErasureOrder next = order(upTo + 1);
            if (next.height() > projected) {
                break;
            }
            named |= next.holders().stream().anyMatch(node::isSelf);
            upTo++;
        }
        if (named && at.anchor.holds()) {
            node.files.requirePresent();
            if (!words.tryTake()) {
                return;
            }
            call(new Confirm(upTo));
        }
        at.looked = upTo;
    }

    private Set<String> placesOfDerivedData(Optional<Projection.Erased> projection) {
        Set<String> places = new TreeSet<>();
        projection.ifPresent(erased -> erased.places().forEach(place -> places.add(SafeText.line(place))));
        for (int number = 1; number <= options.onErased().size(); number++) {
            places.add("listener " + number + " of onErased");
        }
        return places;
    }

    private boolean mayExpire(String organisation) throws IOException {
        return node.ownOrganisation().equals(Optional.of(organisation))
                || foreignExpiries
                        .computeIfAbsent(
                                organisation,
                                unused -> new CallAllowance(
                                        FOREIGN_EXPIRIES_AT_ONCE, FOREIGN_EXPIRY_INTERVAL, node.runtime::nanoTime))
                        .tryTake();
    }

    /** Orders what is due, and anchors the logs of past days. */
    void keepTime() throws IOException {
        if (!node.isCurrent()) {
            return;
        }
        Cursors at = cursors;
        List<String> due = node.ask(new DueFor(self.id(), node.ledger.now()));
        for (String organisation : due) {
            if (mayExpire(organisation)) {
                call(new Expire(organisation));
            }
        }
        node.pause(due.isEmpty() ? 0 : 1_000);
        for (Optional<Long> day = node.log.pastDayAfter(at.anchored);
                day.isPresent();
                day = node.log.pastDayAfter(at.anchored)) {
            if (node.ask(new LogRootOf(self.id(), day.get())).isEmpty()) {
                call(new AnchorLog(day.get(), node.log.root(day.get())));
            }
            at.anchored = day.get();
        }
        node.log.removeOld(node.ledger.head().timestamp());
    }
}
