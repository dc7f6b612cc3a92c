package org.tallystick.api;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.support.Experimental;

/**
 * Selects one page of the {@linkplain KeyHistory history} of a key, or the key of an {@linkplain LedgerClient#valueAsOf as-of
 * read}. Immutable.
 *
 * @param <V> the values of the table
 */
public final class HistoryQuery<V> {
    /** The maximum number of changes per page, unless {@link #limit(int)} sets another. */
    public static final int DEFAULT_LIMIT = 100;

    /** The highest limit. */
    public static final int MAX_LIMIT = 1_000;

    private static final Pattern CURSOR_HEIGHT = Pattern.compile("([0-9]{1,18})\\.");

    private final Subject<V> subject;
    private final int limit;
    private final Optional<String> after;
    private final boolean allowsPartial;

    private interface ValueDecoder<V> {
        V decode(Bytes encoded) throws MalformedException;
    }

    private record Subject<V>(
            ContractId contract, String table, Bytes key, Optional<ContractCodec> codec, ValueDecoder<V> values) {}

    private HistoryQuery(Subject<V> subject, int limit, Optional<String> after, boolean allowsPartial) {
        this.subject = subject;
        this.limit = limit;
        this.after = after;
        this.allowsPartial = allowsPartial;
    }

    /**
     * Selects the newest changes of a key.
     *
     * @param table from any instance of the contract, of this or a compatible version
     * @throws IllegalArgumentException if the key exceeds the table's bounds
     */
    public static <K, V> HistoryQuery<V> of(StateMap<K, V> table, K key) {
        Bytes stateKey = table.stateKey(Objects.requireNonNull(key, "key"));
        return typed(table.contract(), table.name(), stateKey.slice(1, stateKey.size() - 1), table::decode);
    }

    /** Selects the newest changes of a single value. */
    public static <V> HistoryQuery<V> of(StateValue<V> value) {
        return typed(value.contract(), value.name(), Bytes.EMPTY, value::decode);
    }

    private static <V> HistoryQuery<V> typed(ContractCodec codec, String table, Bytes key, ValueDecoder<V> values) {
        return new HistoryQuery<>(
                new Subject<>(codec.id(), table, key, Optional.of(codec), values),
                DEFAULT_LIMIT,
                Optional.empty(),
                false);
    }

    /**
     * Selects the newest changes of a key with encoded values, for callers without the contract's classes.
     *
     * @param key from {@link org.tallystick.schema.decoder.SchemaDecoder#encodeKey}; zero-length for a single value
     */
    public static HistoryQuery<Bytes> encoded(ContractId contract, String table, Bytes key) {
        Subject<Bytes> subject = new Subject<>(
                Objects.requireNonNull(contract, "contract"),
                Objects.requireNonNull(table, "table"),
                Objects.requireNonNull(key, "key"),
                Optional.empty(),
                value -> value);
        return new HistoryQuery<>(subject, DEFAULT_LIMIT, Optional.empty(), false);
    }

    /**
     * Returns a copy with another page size.
     *
     * @param maxChanges from 1 to {@link #MAX_LIMIT}
     */
    public HistoryQuery<V> limit(int maxChanges) {
        if (maxChanges < 1 || maxChanges > MAX_LIMIT) {
            throw new IllegalArgumentException("limit must be from 1 to " + MAX_LIMIT + ", not " + maxChanges);
        }
        return new HistoryQuery<>(subject, maxChanges, after, allowsPartial);
    }

    /** Returns the maximum number of changes in the page. */
    public int limit() {
        return limit;
    }

    /**
     * Returns a copy that selects the next, older page. A cursor is valid on every node, and new blocks do not affect it.
     *
     * @param cursor the {@link KeyHistory#next} of the previous page
     */
    public HistoryQuery<V> after(String cursor) {
        return new HistoryQuery<>(subject, limit, Optional.of(cursor), allowsPartial);
    }

    /** Returns the cursor; empty for the first page. */
    public Optional<String> after() {
        return after;
    }

    /**
     * Returns a copy that accepts a page from which changes may be missing; see {@link KeyHistory#isTruncated}. By default, a page
     * that reaches blocks whose changes the node lacks fails with {@link HistoryUnavailableException}.
     */
    public HistoryQuery<V> allowPartial() {
        return new HistoryQuery<>(subject, limit, after, true);
    }

    /** Returns the contract that has the table. */
    public ContractId contract() {
        return subject.contract();
    }

    /** Returns the name of the table. */
    public String table() {
        return subject.table();
    }

    /** Returns the encoded key, without the table's number. */
    public Bytes key() {
        return subject.key();
    }

    /**
     * Checks this query against a ledger's schemas, and returns its state key. For implementations of {@link LedgerClient}.
     *
     * @param schemas by contract name
     * @throws IllegalArgumentException for an unknown contract or table, or a malformed key
     * @throws LedgerException if the caller's classes define the table or a record differently from the ledger
     */
    @Experimental
    public Bytes resolve(Map<String, SchemaDecoder> schemas) {
        SchemaDecoder decoder = schemas.get(contract().name());
        if (decoder == null) {
            throw new IllegalArgumentException(
                    "the ledger has no contract " + contract() + " with tables; it has " + schemas.keySet());
        }
        List<String> conflicts = subject.codec()
                .map(own -> decoder.conflictsWith(own.schema(), table()))
                .orElse(List.of());
        if (!conflicts.isEmpty()) {
            throw new LedgerException("this application's records of " + contract() + " differ from the ledger's: "
                    + String.join("; ", conflicts) + ". Build it with the classes of a released version");
        }
        return decoder.stateKey(table(), key());
    }

    /**
     * Decodes the values of a page. For implementations of {@link LedgerClient}.
     *
     * @throws HistoryUnavailableException if changes may be missing from the page, unless that is {@linkplain #allowPartial allowed}
     * @throws LedgerException if a later version of the contract has written a value that the caller's classes cannot represent
     */
    public KeyHistory<V> decode(KeyHistory<Bytes> encoded) {
        Optional<BlockRange> gap = gapReachedBy(encoded);
        if (gap.isPresent() && !allowsPartial) {
            throw new HistoryUnavailableException(
                    "the history of this key is incomplete: the node lacks the changes of " + gap.get()
                            + ". Use a node that has executed all blocks or, if this one retains them, run `tallystick store rebuild-history`"
                            + " (LedgerOperations.rebuildHistory). To read only the changes that it has, use --partial, partial=true or"
                            + " HistoryQuery.allowPartial()",
                    /* isNotFinalYet= */ false);
        }
        List<KeyChange<V>> changes = encoded.changes().stream()
                .map(change -> new KeyChange<>(
                        change.value().map(value -> decode(value, AsOf.height(change.height()))),
                        change.origin(),
                        change.transaction(),
                        change.sender(),
                        change.height(),
                        change.time()))
                .toList();
        return new KeyHistory<>(changes, encoded.next(), encoded.recordedFrom(), encoded.gaps());
    }

    /**
     * Returns the newest blocks between this query's cursor and the page's end whose changes the node lacks. For implementations of
     * {@link LedgerClient}.
     */
    @Experimental
    public Optional<BlockRange> gapReachedBy(KeyHistory<?> page) {
        long highest = after.flatMap(HistoryQuery::heightIn).orElse(Long.MAX_VALUE);
        long lowest = page.next().flatMap(HistoryQuery::heightIn).orElse(0L);
        Stream<BlockRange> unrecorded =
                page.recordedFrom() > 0 ? Stream.of(new BlockRange(0, page.recordedFrom() - 1)) : Stream.empty();
        return Stream.concat(unrecorded, page.gaps().stream())
                .filter(gap -> gap.from() <= highest && gap.to() >= lowest)
                .max(Comparator.comparingLong(BlockRange::to));
    }

    private static Optional<Long> heightIn(String cursor) {
        Matcher height = CURSOR_HEIGHT.matcher(cursor);
        return height.lookingAt() ? Optional.of(Long.parseLong(height.group(1))) : Optional.empty();
    }

    /** Like {@link #decode(KeyHistory)}, for the value that the key had as of a height or a time. */
    @Experimental
    public V decode(Bytes value, AsOf asOf) {
        try {
            return subject.values().decode(value);
        } catch (MalformedException e) {
            throw new LedgerException(
                    "this application cannot decode the value in table " + table()
                            + " of " + contract() + " as of " + asOf + ": " + e.getMessage()
                            + ". Build it with the classes of the contract's active version",
                    e);
        }
    }
}
