package org.tallystick.application.internal;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.ChangesAfter;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.Numbered;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.Verdict;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.internal.TermTable.Cursor;
import org.tallystick.application.internal.TermTable.TermRow;
import org.tallystick.application.internal.TermTable.TermUpdate;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.support.ThrottledLogger;

/**
 * SQL search index over an organisation's current versions and drafts. It follows the numbered changes in the contract's state
 * with a cursor, so it needs no blocks and rebuilds itself in an empty database. Rows can be stale, so readers check the stage
 * on the ledger. Thread-safe.
 *
 * <p>A currently unreadable version is a <em>gap</em>, recorded as one row under a term of its shelf. Its kind is unknown, so
 * each search on that shelf first tries to fill the gap. Searches on other shelves are not affected.
 */
final class DossierIndex {
    private static final ThrottledLogger LOG = ThrottledLogger.of(DossierIndex.class);
    private static final int MAX_BATCHES_PER_REQUEST = 100;
    private static final int LOCK_TIMEOUT_SECONDS = 5;

    private final ServiceAccount serviceAccount;
    private final DossierKindRegistry kinds;
    private final VersionReader reader;
    private final TermTable table;
    private final LongSupplier crashes;
    private final SearchTerms terms;
    private final ReentrantLock advanceLock = new ReentrantLock(/* fair= */ true);
    private final Map<Shelf, VersionStatus> unavailable = new ConcurrentSkipListMap<>();
    private final AtomicBoolean needsReview = new AtomicBoolean(true);
    // guarded by advanceLock; a crash during a batch must not be included in the cursor's fingerprint
    private long crashesAtCursor;
    private volatile boolean hasTables;
    private volatile long lag;
    private boolean hasRetriedMalformed; // guarded by advanceLock
    private volatile Optional<TermRow> malformed = Optional.empty();
    private volatile long lastReached = -1; // negative before the first check, and after a failure

    DossierIndex(
            String organisation,
            ServiceAccount serviceAccount,
            DossierKindRegistry kinds,
            VersionReader reader,
            ProjectedSqlTables lists) {
        this.serviceAccount = serviceAccount;
        this.kinds = kinds;
        this.reader = reader;
        this.table = new TermTable(lists.database());
        this.crashes = () -> lists.projection().crashes();
        this.terms = new SearchTerms(organisation, serviceAccount::secret);
    }

    SearchTerms terms() {
        return terms;
    }

    /** Returns the number of unindexed changes at the last check. */
    long lag() {
        return lag;
    }

    /** Returns health findings. The affected versions are not disclosed to callers. */
    List<String> warnings() {
        Stream<String> waiting = unavailable.values().stream()
                .map(
                        status -> "Searches on the shelf " + status.head().shelf() + " wait for version "
                                + status.id().number() + " of dossier "
                                + status.id().dossier().id() + ", which is the attachment "
                                + status.stored().commitment()
                                + ". Restore one of its custodians. If no custodian has it any more, have the governors erase that attachment.");
        Stream<String> leftOut = malformed.stream()
                .map(row ->
                        "Searches omit versions that cannot be decoded as their kind, such as version " + row.version()
                                + " of dossier " + row.dossier() + " of " + SafeText.line(terms.organisation())
                                + ". Start a release that reads them, or have them erased.");
        return Stream.concat(waiting, leftOut).toList();
    }

    /**
     * Whether the cursor had reached a change at the last check. Does not query the database; requests always do, and so detect
     * a restore.
     */
    boolean hasReached(long change) {
        return lastReached == change;
    }

    /**
     * Indexes all of the node's current changes, and returns the number of the last. Throws while one of the shelves has a gap
     * that is still retained: its custodian may only be offline, and ignoring it could duplicate a unique value or make an
     * erasure miss it.
     */
    long catchUp(Set<Shelf> shelves) {
        long wanted = serviceAccount.counters(terms.organisation()).changes();
        for (int batch = 0; batch < MAX_BATCHES_PER_REQUEST; batch++) {
            if (advance(wanted) >= wanted) {
                shelves.forEach(this::fillGaps);
                return wanted;
            }
        }
        throw new LedgerBusyException("the index of dossiers is being built; " + lag + " changes are left");
    }

    /** Indexes one batch unless the cursor has already reached the given change, and returns the cursor. */
    long advance(long wanted) {
        lock();
        try {
            if (!hasTables) {
                table.create();
                hasTables = true;
            }
            if (!hasRetriedMalformed) {
                for (Shelf shelf : Shelf.values()) {
                    table.rename(terms.ofMalformed(shelf), terms.ofGaps(shelf));
                }
                hasRetriedMalformed = true;
            }
            Cursor cursor = trustedCursor();
            long reached = cursor.change() >= wanted ? cursor.change() : indexBatch(cursor);
            lag = Math.max(0, wanted - reached);
            lastReached = reached;
            return reached;
        } catch (SQLException e) {
            throw onDatabaseFailure(e);
        } finally {
            advanceLock.unlock();
        }
    }

    /**
     * Fills gaps where possible and refreshes the warnings. Call only after {@link #advance}. Does not query the database while
     * healthy.
     */
    void review() {
        if (!needsReview.getAndSet(false)) {
            return;
        }
        boolean isWell = false;
        try {
            List<LedgerBusyException> waits = new ArrayList<>();
            for (Shelf shelf : Shelf.values()) {
                try {
                    fillGaps(shelf);
                } catch (LedgerBusyException e) {
                    waits.add(e);
                }
            }
            malformed = Stream.of(Shelf.values())
                    .flatMap(shelf -> rows(terms.ofMalformed(shelf), List.of(), 0, 1).stream())
                    .findFirst();
            if (!waits.isEmpty()) {
                throw waits.get(0);
            }
            isWell = malformed.isEmpty();
        } finally {
            needsReview.compareAndSet(false, !isWell);
        }
    }

    /** Prefetches the versions without the lock, so that a slow custodian does not block other shelves. */
    private void fillGaps(Shelf shelf) {
        long after = 0;
        for (int batch = 0; batch < MAX_BATCHES_PER_REQUEST; batch++) {
            List<TermRow> gaps = gapsAfter(shelf, after);
            if (gaps.isEmpty()) {
                unavailable.remove(shelf);
                return;
            } else if (fillingOf(gaps).isEmpty()) {
                after = gaps.get(gaps.size() - 1).filing();
            } else {
                fillGapsAfter(shelf, after);
            }
        }
        throw new LedgerBusyException("the index of dossiers is being built");
    }

    private List<TermRow> gapsAfter(Shelf shelf, long filing) {
        return rows(terms.ofGaps(shelf), List.of(), filing, DossierContract.MAX_BATCH);
    }

    private void fillGapsAfter(Shelf shelf, long filing) {
        lock();
        try {
            Cursor cursor = trustedCursor();
            if (cursor.change() == 0) {
                lastReached = -1;
                throw new LedgerBusyException("the index of dossiers is being built");
            }
            apply(cursor, cursor.change(), fillingOf(gapsAfter(shelf, filing)));
        } catch (SQLException e) {
            throw onDatabaseFailure(e);
        } finally {
            advanceLock.unlock();
        }
    }

    /** Replaced versions are read too: the row represents the successor until that change is indexed. */
    private TermUpdate fillingOf(List<TermRow> gaps) {
        TermUpdate update = new TermUpdate();
        for (TermRow gap : gaps) {
            VersionStatus status = reader.status(new DossierId(terms.organisation(), gap.dossier()), gap.version())
                    .orElseThrow(() -> new LedgerBusyException("the ledger has lost blocks"));
            if (VersionReader.stageOf(status) == Stage.DISCARDED || addVersion(status, update)) {
                update.removeTerm(gap.term(), gap.filing());
            }
        }
        return update;
    }

    private void lock() {
        try {
            if (!advanceLock.tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new LedgerBusyException("the index of dossiers is busy");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
    }

    /**
     * Validates the stored cursor against its fingerprint: the kinds may have changed, the ledger may have lost blocks, or the
     * database may have lost rows.
     */
    private Cursor trustedCursor() throws SQLException {
        Optional<Cursor> stored = table.cursor(terms.scope());
        crashesAtCursor = crashes.getAsLong();
        if (stored.isPresent() && isOnCurrentChain(stored.get())) {
            return stored.get();
        }
        Cursor start = cursorAt(0);
        table.reset(terms.scope(), start);
        return start;
    }

    private boolean isOnCurrentChain(Cursor cursor) {
        return ServiceAccount.await(ChainCursor.find(serviceAccount.ledger(), cursor.height()))
                .map(this::fingerprintOf)
                .equals(Optional.of(cursor.fingerprint()));
    }

    /** Rows depend on the entire state from which they were computed, so call this after the last read for them. */
    private Cursor cursorAt(long change) {
        ChainCursor block = ChainCursor.after(serviceAccount.blockOfState());
        return new Cursor(change, block.height(), fingerprintOf(block));
    }

    private String fingerprintOf(ChainCursor block) {
        Hash hash = block.hash().orElseThrow();
        return Sha256.hash(Bytes.utf8(hash.toHex() + " " + crashesAtCursor + " " + kinds.fingerprint()))
                .toHex();
    }

    /** A version that no custodian serves becomes a gap and ends the batch, so the callers' backoff bounds the number of gaps. */
    private long indexBatch(Cursor from) throws SQLException {
        TermUpdate update = new TermUpdate();
        long change = from.change();
        for (VersionStatus status :
                serviceAccount.query(new ChangesAfter(new Numbered(terms.organisation(), change)))) {
            change++;
            boolean isOpen = reader.isReadable(status);
            if (isOpen || status.head().shelf() == Shelf.SHARED) { // an earlier version may have been sent to us
                removeReplaced(status, update);
            }
            try {
                if (isOpen) {
                    index(status, change == status.stored().position(), update);
                }
            } catch (LedgerBusyException e) {
                addGap(status, update);
                apply(from, change, update);
                throw e;
            }
        }
        apply(from, change, update);
        return change;
    }

    /** The new cursor also covers the existing rows, so their block must still be on the chain. */
    private void apply(Cursor from, long change, TermUpdate update) throws SQLException {
        Cursor to = cursorAt(change);
        if (!isOnCurrentChain(from)) {
            lastReached = -1;
            throw new LedgerBusyException("the ledger has lost blocks");
        }
        table.apply(terms.scope(), from, to, update);
        if (update.hasMarks()) {
            needsReview.set(true);
        }
    }

    /** The status is current, and a version never returns to an earlier stage, so obsolete versions can be skipped permanently. */
    private void index(VersionStatus status, boolean isFiling, TermUpdate update) {
        Stage stage = VersionReader.stageOf(status);
        boolean hasUse = stage == Stage.DRAFT || stage == Stage.CURRENT;
        if (!isFiling) {
            if (hasUse) {
                kinds.typesOn(status.head().shelf())
                        .forEach(type -> update.removeTerm(
                                terms.ofDrafts(type), status.stored().position()));
            } else {
                update.removeVersion(status.stored().commitment());
            }
        } else if (hasUse && !addVersion(status, update)) {
            addGap(status, update);
        }
    }

    private void removeReplaced(VersionStatus status, TermUpdate update) {
        if (status.stored().verdict() == Verdict.ACCEPTED && status.stored().base() > 0) {
            reader.status(status.id().dossier(), status.stored().base())
                    .ifPresent(base -> update.removeVersion(base.stored().commitment()));
        }
    }

    /**
     * Returns false if the version is expired but not erased, since a legal hold or extended retention can revive it. A version
     * that does not match its kind must not block searches; it is read again at the next start.
     */
    private boolean addVersion(VersionStatus status, TermUpdate update) {
        try {
            Optional<Version<Record>> version = reader.parse(status);
            version.ifPresent(found -> addTerms(found, status.stored().position(), update));
            return version.isPresent() || status.keptUntil().isEmpty() || reader.isRetained(status);
        } catch (MalformedException e) {
            LOG.warn("{} is left out of the index: {}", status.id(), e.getMessage());
            addMark(terms.ofMalformed(status.head().shelf()), status, update);
            return true;
        } catch (LedgerBusyException e) {
            unavailable.put(status.head().shelf(), status);
            needsReview.set(true);
            throw e;
        }
    }

    private void addGap(VersionStatus status, TermUpdate update) {
        addMark(terms.ofGaps(status.head().shelf()), status, update);
    }

    private void addMark(String term, VersionStatus status, TermUpdate update) {
        TermRow row = new TermRow(
                term,
                status.stored().position(),
                status.id().dossier().id(),
                status.id().number());
        update.addMark(row, status.stored().commitment(), terms.scope());
    }

    private void addTerms(Version<Record> version, long filing, TermUpdate update) {
        Kind<Record> kind = kinds.of(version.value().getClass());
        Set<String> all = terms.all(kind, version.value());
        if (version.stage() == Stage.DRAFT) {
            all.add(terms.ofDrafts(kind.type()));
        }
        String scope = terms.scope();
        all.forEach(term ->
                update.add(new TermRow(term, filing, version.id(), version.number()), version.commitment(), scope));
    }

    List<TermRow> rows(String term, List<String> alsoTerms, long after, int max) {
        try {
            return table.rows(term, alsoTerms, after, max);
        } catch (SQLException e) {
            throw onDatabaseFailure(e);
        }
    }

    List<TermRow> rowsBefore(String term, long before, int max) {
        try {
            return table.rowsBefore(term, before, max);
        } catch (SQLException e) {
            throw onDatabaseFailure(e);
        }
    }

    List<TermRow> rows(List<String> anyTerms) {
        try {
            return table.rows(anyTerms);
        } catch (SQLException e) {
            throw onDatabaseFailure(e);
        }
    }

    private LedgerBusyException onDatabaseFailure(SQLException failure) {
        hasTables = false; // they may have been dropped
        lastReached = -1;
        return SqlConnections.busy(failure);
    }
}
