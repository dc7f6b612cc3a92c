package org.tallystick.application.internal;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.ChangesAfter;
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

/**
 * Keeps the terms of an organisation's current versions and drafts in SQL. It follows the numbered changes in the contract's state
 * from a cursor, so it needs no blocks, and builds itself again in an empty database. A row may outlive its version's stage;
 * readers ask the ledger. Safe for use by several threads.
 */
final class DossierIndex {
    private static final Logger LOG = LoggerFactory.getLogger(DossierIndex.class);
    private static final int MAX_BATCHES_OF_A_REQUEST = 100;
    private static final int LOCK_SECONDS = 5;

    private final ServiceLink link;
    private final Catalogue catalogue;
    private final VersionReader reader;
    private final TermTable table;
    private final LongSupplier crashes;
    private final SearchTerms terms;
    private final ReentrantLock advancing = new ReentrantLock(/* fair= */ true);
    private long crashesAtCursor; // guarded by advancing; a crash during a batch must not get into its witness
    private volatile boolean hasTables;
    private volatile long behind;
    private volatile Optional<VersionStatus> undelivered = Optional.empty();
    private volatile long lastReached = -1; // below 0 until the first look, and after a failure

    DossierIndex(String organisation, ServiceLink link, Catalogue catalogue, VersionReader reader, SqlLists lists) {
        this.link = link;
        this.catalogue = catalogue;
        this.reader = reader;
        this.table = new TermTable(lists.database());
        this.crashes = () -> lists.projection().crashes();
        this.terms = new SearchTerms(organisation, link::secret);
    }

    SearchTerms terms() {
        return terms;
    }

    /** How many changes were left at the last look. */
    long behind() {
        return behind;
    }

    /**
     * For the node's health. The index never goes on without a version that is kept: a holder may only be away, and a gap would let a
     * unique value be taken twice, or an erasure overlook a dossier. Callers are not told which version it is.
     */
    Optional<String> warning() {
        return undelivered.map(
                status -> "Searches wait for version " + status.id().number() + " of dossier "
                        + status.id().dossier().id() + ", which is the attachment "
                        + status.stored().commitment()
                        + ". Bring back one of its holders. If no holder has it any more, have the governors erase that attachment.");
    }

    /** Whether the last look found the cursor at a change. It asks no database; a request always does, and so notices a restore. */
    boolean hasReached(long change) {
        return lastReached == change;
    }

    /** Returns once all changes that the node has now are indexed, with the number of the last. */
    long catchUp() {
        long wanted = link.counters(terms.organisation()).changes();
        for (int batch = 0; batch < MAX_BATCHES_OF_A_REQUEST; batch++) {
            if (advance(wanted) >= wanted) {
                return wanted;
            }
        }
        throw new LedgerBusyException("the index of dossiers is being built; " + behind + " changes are left");
    }

    /** Indexes one batch unless the cursor has reached a change, and returns the cursor. */
    long advance(long wanted) {
        lock();
        try {
            if (!hasTables) {
                table.create();
                hasTables = true;
            }
            Cursor cursor = trustedCursor();
            long reached = cursor.change() >= wanted ? cursor.change() : indexBatch(cursor);
            behind = Math.max(0, wanted - reached);
            lastReached = reached;
            undelivered = Optional.empty();
            return reached;
        } catch (SQLException e) {
            throw lost(e);
        } finally {
            advancing.unlock();
        }
    }

    private void lock() {
        try {
            if (!advancing.tryLock(LOCK_SECONDS, TimeUnit.SECONDS)) {
                throw new LedgerBusyException("the index of dossiers is busy");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
    }

    /**
     * A number is never trusted without what it stood for: the kinds may have changed, the ledger may have lost blocks, or the database
     * rows.
     */
    private Cursor trustedCursor() throws SQLException {
        Optional<Cursor> stored = table.cursor(terms.scope());
        crashesAtCursor = crashes.getAsLong();
        if (stored.isPresent() && isOfThisHistory(stored.get())) {
            return stored.get();
        }
        Cursor start = cursorAt(0);
        table.reset(terms.scope(), start);
        return start;
    }

    private boolean isOfThisHistory(Cursor cursor) {
        return ServiceLink.await(link.ledger().chain().blockHash(cursor.height()))
                .map(this::witnessOf)
                .equals(Optional.of(cursor.witness()));
    }

    /** Rows depend on the whole state in which they were made, so call this after the last read for them. */
    private Cursor cursorAt(long change) {
        BlockRef block = link.blockOfState();
        return new Cursor(change, block.height(), witnessOf(block.hash()));
    }

    private String witnessOf(Hash block) {
        return Sha256.hash(Bytes.utf8(block.toHex() + " " + crashesAtCursor + " " + catalogue.outline()))
                .toHex();
    }

    private long indexBatch(Cursor from) throws SQLException {
        TermUpdate update = new TermUpdate();
        long change = from.change();
        for (VersionStatus status : link.query(new ChangesAfter(new Numbered(terms.organisation(), change)))) {
            change++;
            if (reader.isOpenToUs(status)) {
                index(status, change == status.stored().position(), update);
            } else if (status.head().shelf() == Shelf.SHARED) {
                removeReplaced(status, update); // an earlier version may have been sent to us
            }
        }
        table.apply(terms.scope(), from, cursorAt(change), update);
        return change;
    }

    /** The status is that of now, and a version never returns to an earlier stage; so what has no use now is left out for good. */
    private void index(VersionStatus status, boolean isFiling, TermUpdate update) {
        Stage stage = VersionReader.stageOf(status);
        if (stage == Stage.DRAFT || stage == Stage.CURRENT) {
            readable(status).ifPresent(version -> {
                if (isFiling) {
                    addTerms(version, status.stored().position(), update);
                } else {
                    update.removeTerm(
                            terms.ofDrafts(version.value().getClass()),
                            status.stored().position());
                }
            });
        } else if (!isFiling) {
            update.removeVersion(status.stored().commitment());
        }
        removeReplaced(status, update);
    }

    private void removeReplaced(VersionStatus status, TermUpdate update) {
        if (status.stored().verdict() == Verdict.ACCEPTED && status.stored().base() > 0) {
            reader.status(status.id().dossier(), status.stored().base())
                    .ifPresent(base -> update.removeVersion(base.stored().commitment()));
        }
    }

    /** One version that does not fit its kind must not stop all searching. */
    private Optional<Version<Record>> readable(VersionStatus status) {
        try {
            return reader.parse(status);
        } catch (MalformedException e) {
            LOG.warn("{} is left out of the index: {}", status.id(), e.getMessage());
            return Optional.empty();
        } catch (LedgerBusyException e) {
            undelivered = Optional.of(status);
            throw e;
        }
    }

    private void addTerms(Version<Record> version, long filing, TermUpdate update) {
        Kind<Record> kind = catalogue.of(version.value().getClass());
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
            throw lost(e);
        }
    }

    List<TermRow> rowsBefore(String term, long before, int max) {
        try {
            return table.rowsBefore(term, before, max);
        } catch (SQLException e) {
            throw lost(e);
        }
    }

    List<TermRow> rows(List<String> anyTerms) {
        try {
            return table.rows(anyTerms);
        } catch (SQLException e) {
            throw lost(e);
        }
    }

    private LedgerBusyException lost(SQLException fault) {
        hasTables = false; // they may have been dropped
        lastReached = -1;
        return SqlConnections.busy(fault);
    }
}
