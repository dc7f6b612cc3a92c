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
 * An organisation's personal data: records with an id and versions, in attachments. {@link Clerk} files them.
 *
 * <p>Safe for use by several threads; methods block. A version that is erased, or past its term, is absent. One that cannot be read
 * now is never absent: the method throws {@link LedgerBusyException}. A {@code Class} argument may be an interface of several kinds.
 *
 * <p>Lookups, pages and searches read no snapshot. A dossier that is revised during a call is in its answer once, in the old or the new
 * version. One that is revised between two pages moves to the place of the newest.
 */
public interface Dossiers {
    /** The most versions in an answer. */
    int MAX_PAGE = 1_000;

    /** The most bytes of a version's file. */
    int MAX_FILE_BYTES = 16 << 20;

    /** Where a version stands. */
    enum Stage {
        /** An order can adopt it. */
        DRAFT,
        /** It counts. */
        CURRENT,
        /** It has counted. */
        REPLACED,
        /** It has never counted, and never will. */
        DISCARDED
    }

    /**
     * A version of a dossier.
     *
     * @param id of the dossier
     * @param number counts its versions from 1, drafts included
     * @param commitment of the attachment
     * @param at when it was filed
     * @param hasFile whether {@link Dossiers#file} has bytes
     */
    record Version<T>(Hash id, int number, Hash commitment, Instant at, Stage stage, boolean hasFile, T value) {
        /** The next version after this one, which must still be current when that is filed. It has no file and no receiver. */
        public <N extends Record> Edit<N> revise(N next) {
            return new Edit<>(id, number, next, Bytes.EMPTY, Optional.empty());
        }

        /** Without the value, which must not reach a log. */
        @Override
        public String toString() {
            return "version " + number + " of " + id.shortHex();
        }
    }

    /**
     * A version to file.
     *
     * @param base the number of the current version; 0 if there must be none
     * @param value of a kind that the application keeps; at most 32 KiB as JSON
     * @param file such as a photo; or empty
     * @param receiver the other organisation that reads this version
     */
    record Edit<T extends Record>(Hash id, int base, T value, Bytes file, Optional<String> receiver) {
        /** The first version of a dossier with a random id. */
        public static <T extends Record> Edit<T> create(T value) {
            return create(Secrets.random(), value);
        }

        /** The first version of a dossier. Its id stays on the ledger, so it must not follow from personal data. */
        public static <T extends Record> Edit<T> create(Hash id, T value) {
            return new Edit<>(id, 0, value, Bytes.EMPTY, Optional.empty());
        }

        /** The same with a file of at most {@link #MAX_FILE_BYTES}. */
        public Edit<T> withFile(Bytes content) {
            return new Edit<>(id, base, value, content, receiver);
        }

        /**
         * The same, and one other organisation's service reads this version too, through {@link Kit#dossiersOf}. Only for a
         * {@linkplain Kind#shared() shared} kind. The ledger shows who shares with whom.
         */
        public Edit<T> sharedWith(String organisation) {
            return new Edit<>(id, base, value, file, Optional.of(organisation));
        }

        /** Without the value, which must not reach a log. */
        @Override
        public String toString() {
            return "edit of " + id.shortHex();
        }
    }

    /**
     * Finds dossiers by exact values, which are compared by their JSON. The database has only keyed hashes of them.
     *
     * @param name unique in its kind. Give it another when {@code values} changes, so that the index is built again
     * @param isUnique whether only one dossier may have a value
     * @param values depends on nothing but its argument
     */
    record Index<T>(Class<T> type, String name, boolean isUnique, Function<T, Collection<?>> values) {
        /** An index in which dossiers may share a value. */
        public static <T> Index<T> of(Class<T> type, String name, Function<T, Collection<?>> values) {
            return new Index<>(type, name, false, values);
        }

        /** An index in which they may not. */
        public static <T> Index<T> unique(Class<T> type, String name, Function<T, Collection<?>> values) {
            return new Index<>(type, name, true, values);
        }
    }

    /**
     * How an application keeps one record. Old versions stay readable if it gains only {@code Optional} fields and keeps its name.
     *
     * @param isListed whether the auditor's organisation reads it too
     * @param isGuarded whether only an order makes a version current
     * @param isSelfRegistered whether callers that are not staff may cause a draft
     * @param isShared whether a version can have a receiver; such a kind is neither listed nor guarded
     * @param searchable the texts in which {@link Dossiers#search} looks
     */
    record Kind<T extends Record>(
            Class<T> type,
            boolean isListed,
            boolean isGuarded,
            boolean isSelfRegistered,
            boolean isShared,
            List<Index<T>> indexes,
            Function<T, List<String>> searchable) {
        /** Rejects a shared kind that is listed or guarded. */
        public Kind {
            if (isShared && (isListed || isGuarded)) {
                throw new IllegalArgumentException(
                        type.getSimpleName() + " is shared, so it is neither listed nor guarded");
            }
        }

        /** A kind that is private and not guarded. */
        public static <T extends Record> Kind<T> of(Class<T> type) {
            return new Kind<>(type, false, false, false, false, List.of(), value -> List.of());
        }

        /** The same, and the auditor's organisation reads it too. Reading it is not entered in the journal. */
        public Kind<T> listed() {
            return new Kind<>(type, true, isGuarded, isSelfRegistered, isShared, indexes, searchable);
        }

        /** The same, and a filed version is a draft until an order adopts it. */
        public Kind<T> guarded() {
            return new Kind<>(type, isListed, true, isSelfRegistered, isShared, indexes, searchable);
        }

        /** The same, guarded, and callers that are not staff may cause a draft: a shop that registers. */
        public Kind<T> selfRegistered() {
            return new Kind<>(type, isListed, true, true, isShared, indexes, searchable);
        }

        /**
         * The same, and a version can be {@linkplain Edit#sharedWith shared with} one other organisation. A version without a
         * receiver, such as the receiver's own copy, is private.
         */
        public Kind<T> shared() {
            return new Kind<>(type, isListed, isGuarded, isSelfRegistered, true, indexes, searchable);
        }

        /** The same with a further index. */
        public Kind<T> with(Index<T> index) {
            List<Index<T>> all =
                    Stream.concat(indexes.stream(), Stream.of(index)).toList();
            return new Kind<>(type, isListed, isGuarded, isSelfRegistered, isShared, all, searchable);
        }

        /** The same, found by the words of some texts. The first is the title that an approver sees above a change. */
        public Kind<T> searchedBy(Function<T, List<String>> texts) {
            return new Kind<>(type, isListed, isGuarded, isSelfRegistered, isShared, indexes, texts);
        }
    }

    /**
     * Some versions, in the order in which they were filed.
     *
     * @param next where to continue; empty at the end
     */
    record Page<T>(List<Version<T>> versions, Optional<Long> next) {}

    /** The current version; empty if there is none, or if it is of another kind. Needs no database. */
    <T> Optional<Version<T>> find(Hash id, Class<T> kind);

    /** As {@link #find}, but refuses the operation with {@code NotFound}. */
    default <T> Version<T> get(Hash id, Class<T> kind) {
        return find(id, kind).orElseThrow(() -> Operation.refusal("NotFound"));
    }

    /** A version by its number, from 1, in any stage. */
    <T> Optional<Version<T>> version(Hash id, int number, Class<T> kind);

    /** The last version that was filed, if it is a draft. */
    <T> Optional<Version<T>> draftOf(Hash id, Class<T> kind);

    /** The versions that count or have counted, the newest first; at most {@link #MAX_PAGE}, however many drafts lie between. */
    <T> List<Version<T>> history(Hash id, Class<T> kind);

    /** The file of a version; refuses the operation with {@code NotFound} if that has been erased. */
    Bytes file(Version<?> version);

    /**
     * All current versions that have a value, in the order in which they were filed.
     *
     * @throws IllegalStateException if they are more than {@link #MAX_PAGE}; page through such a value
     */
    <T> List<Version<T>> lookup(Index<T> index, Object value);

    /**
     * The current versions that have any of some values, each once and in no order. For many values it is far faster than asking
     * for each.
     *
     * @throws IllegalArgumentException unless the index is unique, which bounds the answer
     */
    <T> List<Version<T>> lookupAll(Index<T> index, Collection<?> values);

    /** A page of the current versions that have a value, after a position; the first is 0. */
    <T> Page<T> lookup(Index<T> index, Object value, long after, int max);

    /** A page of all current versions of one kind, after a position; the first is 0. */
    <T extends Record> Page<T> all(Class<T> kind, long after, int max);

    /** The same, the newest first, before a position; 0 begins with the newest. */
    <T extends Record> Page<T> newest(Class<T> kind, long before, int max);

    /** A page of the drafts of one kind, after a position; the first is 0. */
    <T extends Record> Page<T> drafts(Class<T> kind, long after, int max);

    /**
     * Current versions in which each word of a text begins a word; accents and capitals do not count. Whole words come first. A
     * text of one or two letters finds only whole words, and an empty one the first dossiers. Examines at most {@link #MAX_PAGE}.
     */
    <T extends Record> List<Version<T>> search(Class<T> kind, String text, int max);

    /** The step that makes a draft current and gives it its full term. It reverts if another version became current meanwhile. */
    Step adoption(Version<?> draft);

    /** A call that reverts unless a version is current. Put it into a step that relies on the version, such as on its IBAN. */
    Call<?> whileCurrent(Version<?> version);

    /** The steps that erase all versions of some dossiers. A step reverts if one of its dossiers has got a version meanwhile. */
    List<Step> erasure(List<Hash> ids);
}
