package org.tallystick.application;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Orders.Step;
import org.tallystick.contract.Call;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Repository of an organisation's personal data: versioned records stored off-chain as attachments. {@link Clerk} writes them.
 *
 * <p>Thread-safe; methods block. Erased and expired versions are absent. A temporarily unreadable version is never reported as
 * absent: the method throws {@link LedgerBusyException}. A {@code Class} argument may be an interface of several kinds.
 *
 * <p>Lookups, pages and searches have no snapshot isolation. A dossier that is revised during a call appears once in the
 * result, in the old or new version. A dossier that is revised between two pages moves to the newest position.
 */
public interface Dossiers {
    /** The maximum number of versions in a result. */
    int MAX_PAGE = 1_000;

    /** The maximum size of a version's file, in bytes. */
    int MAX_FILE_BYTES = 16 << 20;

    /** The lifecycle stage of a version. */
    enum Stage {
        /** An order can adopt it. */
        DRAFT,
        /** The current version. */
        CURRENT,
        /** Formerly current. */
        REPLACED,
        /** Never was current, and never will be. */
        DISCARDED
    }

    /**
     * A version of a dossier.
     *
     * @param id the dossier id
     * @param number the version number, starting at 1 and including drafts
     * @param commitment the attachment's commitment
     * @param at when it was filed
     * @param hasFile whether {@link Dossiers#file} has content
     */
    record Version<T>(Hash id, int number, Hash commitment, Instant at, Stage stage, boolean hasFile, T value) {
        /** Creates the next version, with no file and no receiver. This version must still be current when the new one is filed. */
        public <N extends Record> Edit<N> revise(N next) {
            return new Edit<>(id, number, next, Bytes.EMPTY, Optional.empty());
        }

        /** Omits the value, which must not be logged. */
        @Override
        public String toString() {
            return "version " + number + " of " + id.shortHex();
        }
    }

    /**
     * A version to file.
     *
     * @param base the current version number; 0 if there must be no current version
     * @param value a record of a kind registered by the application; at most 32,000 bytes as JSON
     * @param file a file such as a photo, or empty
     * @param receiver the other organisation that can read this version
     */
    record Edit<T extends Record>(Hash id, int base, T value, Bytes file, Optional<String> receiver) {
        /** The first version of a dossier with a random id. */
        public static <T extends Record> Edit<T> create(T value) {
            return create(Secrets.random(), value);
        }

        /** Creates the first version of a dossier. The id stays on-chain, so it must not be derived from personal data. */
        public static <T extends Record> Edit<T> create(Hash id, T value) {
            return new Edit<>(id, 0, value, Bytes.EMPTY, Optional.empty());
        }

        /** Returns a copy with a file of at most {@link #MAX_FILE_BYTES}. */
        public Edit<T> withFile(Bytes content) {
            return new Edit<>(id, base, value, content, receiver);
        }

        /**
         * Returns a copy that one other organisation's service can also read, through {@link Kit#dossiersOf}. Requires a
         * {@linkplain Kind#shared() shared} kind. Sender and receiver are visible on the ledger.
         */
        public Edit<T> sharedWith(String organisation) {
            return new Edit<>(id, base, value, file, Optional.of(organisation));
        }

        /** Omits the value, which must not be logged. */
        @Override
        public String toString() {
            return "edit of " + id.shortHex();
        }
    }

    /**
     * An index for exact-match lookups. Values are compared by their JSON; the database stores only keyed hashes.
     *
     * @param name unique within the kind. Rename it when {@code values} changes, to rebuild the index
     * @param isUnique whether only one dossier may have a given value
     * @param values extracts the indexed values; must be a pure function
     */
    record Index<T>(Class<T> type, String name, boolean isUnique, Function<T, Collection<?>> values) {
        /** Creates a non-unique index. */
        public static <T> Index<T> of(Class<T> type, String name, Function<T, Collection<?>> values) {
            return new Index<>(type, name, false, values);
        }

        /** An index with a unique constraint. */
        public static <T> Index<T> unique(Class<T> type, String name, Function<T, Collection<?>> values) {
            return new Index<>(type, name, true, values);
        }
    }

    /**
     * Storage options for one record type. Old versions stay readable if the type keeps its name and gains only
     * {@code Optional} fields.
     *
     * @param isListed whether the auditor's organisation reads it too
     * @param isGuarded whether only an order makes a version current
     * @param isSelfRegistered whether callers that are not staff may cause a draft
     * @param isShared whether a version can have a receiver; such a kind is neither listed nor guarded
     * @param searchable the texts in which {@link Dossiers#search} looks
     * @param changeView see {@link #showsChanges(Function)}; empty if the kind has not opted in
     */
    record Kind<T extends Record>(
            Class<T> type,
            boolean isListed,
            boolean isGuarded,
            boolean isSelfRegistered,
            boolean isShared,
            List<Index<T>> indexes,
            Function<T, List<String>> searchable,
            Optional<Function<Version<T>, T>> changeView) {
        /** Rejects a shared kind that is listed or guarded. */
        public Kind {
            if (isShared && (isListed || isGuarded)) {
                throw new IllegalArgumentException(
                        type.getSimpleName() + " is shared, so it is neither listed nor guarded");
            }
        }

        /** A kind that is private and not guarded. */
        public static <T extends Record> Kind<T> of(Class<T> type) {
            return new Kind<>(type, false, false, false, false, List.of(), value -> List.of(), Optional.empty());
        }

        /** Returns a copy that the auditor's organisation can also read. Reads are not recorded in the journal. */
        public Kind<T> listed() {
            return new Kind<>(type, true, isGuarded, isSelfRegistered, isShared, indexes, searchable, changeView);
        }

        /** Returns a copy whose new versions are drafts until an order adopts them. */
        public Kind<T> guarded() {
            return new Kind<>(type, isListed, true, isSelfRegistered, isShared, indexes, searchable, changeView);
        }

        /** Returns a guarded copy for which non-staff callers may submit drafts, such as a shop that registers itself. */
        public Kind<T> selfRegistered() {
            return new Kind<>(type, isListed, true, true, isShared, indexes, searchable, changeView);
        }

        /**
         * Returns a copy whose versions can be {@linkplain Edit#sharedWith shared with} one other organisation. A version
         * without a receiver, such as the receiver's own copy, is private.
         */
        public Kind<T> shared() {
            return new Kind<>(type, isListed, isGuarded, isSelfRegistered, true, indexes, searchable, changeView);
        }

        /** Returns a copy with an additional index. */
        public Kind<T> with(Index<T> index) {
            List<Index<T>> all =
                    Stream.concat(indexes.stream(), Stream.of(index)).toList();
            return new Kind<>(type, isListed, isGuarded, isSelfRegistered, isShared, all, searchable, changeView);
        }

        /** Returns a copy with keyword search over the given texts. The first is the title that an approver sees above a change. */
        public Kind<T> searchedBy(Function<T, List<String>> texts) {
            return new Kind<>(type, isListed, isGuarded, isSelfRegistered, isShared, indexes, texts, changeView);
        }

        /**
         * Returns a copy whose versions staff with oversight can read in full, with {@code ShowChange}. Without this, the kit shows a
         * private version only in the order that adopts it.
         */
        public Kind<T> showsChanges() {
            return showsChanges(Version::value);
        }

        /**
         * Like {@link #showsChanges()}, but {@code ShowChange} and an order's steps show only what the view returns. An order's notes
         * and its counts of changed fields use the stored values.
         *
         * @param view redacts a version or a draft. It runs on the request's thread and may block; if it throws, nothing is shown
         */
        public Kind<T> showsChanges(Function<Version<T>, T> view) {
            return new Kind<>(
                    type, isListed, isGuarded, isSelfRegistered, isShared, indexes, searchable, Optional.of(view));
        }
    }

    /**
     * A page of versions, in filing order.
     *
     * @param next the cursor for the next page; empty on the last page
     */
    record Page<T>(List<Version<T>> versions, Optional<Long> next) {}

    /** The current version; empty if there is none, or if it is of another kind. Needs no database. */
    <T> Optional<Version<T>> find(Hash id, Class<T> kind);

    /** Like {@link #find}, but rejects the operation with {@code NotFound} if absent. */
    default <T> Version<T> get(Hash id, Class<T> kind) {
        return find(id, kind).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    /** Returns a version in any stage by its number, starting at 1. */
    <T> Optional<Version<T>> version(Hash id, int number, Class<T> kind);

    /** The last version that was filed, if it is a draft. */
    <T> Optional<Version<T>> draftOf(Hash id, Class<T> kind);

    /** Returns the current and replaced versions, newest first; at most {@link #MAX_PAGE}, not counting drafts. */
    <T> List<Version<T>> history(Hash id, Class<T> kind);

    /** Returns a version's file; rejects the operation with {@code NotFound} if it has been erased. */
    Bytes file(Version<?> version);

    /**
     * Returns all current versions with the given index value, in filing order.
     *
     * @throws IllegalStateException if there are more than {@link #MAX_PAGE}; use pagination for such values
     */
    <T> List<Version<T>> lookup(Index<T> index, Object value);

    /**
     * Returns the current versions that match any of the values, unordered and without duplicates. Much faster than individual
     * lookups for many values.
     *
     * @throws IllegalArgumentException unless the index is unique, which bounds the result
     */
    <T> List<Version<T>> lookupAll(Index<T> index, Collection<?> values);

    /** Returns a page of the current versions with the given index value, after a position; pass 0 for the first page. */
    <T> Page<T> lookup(Index<T> index, Object value, long after, int max);

    /** Returns a page of the current versions of one kind, after a position; pass 0 for the first page. */
    <T extends Record> Page<T> all(Class<T> kind, long after, int max);

    /** Returns a page of current versions before a position, newest first; 0 starts with the newest. */
    <T extends Record> Page<T> newest(Class<T> kind, long before, int max);

    /** Returns a page of the drafts of one kind, after a position; pass 0 for the first page. */
    <T extends Record> Page<T> drafts(Class<T> kind, long after, int max);

    /**
     * Searches current versions by word prefix, ignoring case and accents. Every word of the text must match; whole-word
     * matches come first. A text of one or two letters matches only whole words, and an empty text returns the first dossiers.
     * Scans at most {@link #MAX_PAGE}.
     */
    <T extends Record> List<Version<T>> search(Class<T> kind, String text, int max);

    /**
     * Returns the step that makes a draft current, with the full retention period. It reverts if another version became current
     * meanwhile.
     */
    Step adoption(Version<?> draft);

    /** A call that reverts unless a version is current. Put it into a step that relies on the version, such as on its IBAN. */
    Call<?> whileCurrent(Version<?> version);

    /** A call that reverts once a dossier has had a current version. */
    Call<?> whileAbsent(Hash id);

    /**
     * Returns the steps that erase all versions of the dossiers. A step reverts if one of its dossiers gets a new version
     * meanwhile.
     */
    List<Step> erasure(List<Hash> ids);
}
