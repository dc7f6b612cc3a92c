package org.tallystick.gateway.internal.routes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.tallystick.api.AsOf;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.Ledger;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.Documents.KeyChangeDocument;
import org.tallystick.gateway.internal.response.Documents.KeyHistoryDocument;
import org.tallystick.gateway.internal.response.Documents.ValueAsOfDocument;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.internal.common.contract.PersonalParts;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema.Table;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The history of one key of a table, and its earlier values, from the node's store. */
public final class HistoryRoute {
    private static final String KEY = "key";
    private static final String ENCODED_KEY = "encodedKey";
    private static final String HEIGHT = "height";
    private static final String TIME = "time";
    private static final String PARTIAL = "partial";

    private final Ledger ledger;
    private final ActiveSchemas schemas;

    public HistoryRoute(Ledger ledger) {
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
    }

    public List<Route> routes() {
        return List.of(
                get("", "after", "limit", PARTIAL)
                        .id("history")
                        .summary("The changes of one key of a table, newest first")
                        .describedForEach(ContractMember.TABLE)
                        .describeParameter(
                                PARTIAL, "true to accept a page that reaches blocks whose changes the node lacks")
                        .respondJson(KeyHistoryDocument.class, request -> history(request.parameters())),
                get("/value", HEIGHT, TIME)
                        .id("valueAsOf")
                        .summary("The value of one key of a table as of a height or a time")
                        .describedForEach(ContractMember.TABLE_VALUE)
                        .describeParameter(HEIGHT, "The final block after which the key is read")
                        .describeParameter(TIME, "Instead of height: the last block at or before this time")
                        .respondJson(ValueAsOfDocument.class, request -> valueAsOf(request.parameters())));
    }

    private static Route.RouteBuilder get(String suffix, String... parameters) {
        return Route.get("/v1/contracts/{contract}/history/{name}" + suffix)
                .query(Stream.concat(Stream.of(KEY, ENCODED_KEY), Stream.of(parameters))
                        .toArray(String[]::new))
                .describeParameter(
                        KEY, "The key: JSON for a record or a list, otherwise unquoted. A single value has none")
                .describeParameter(ENCODED_KEY, "Instead of key: its canonical encoding in hexadecimal")
                .access(RouteAccess.HISTORY)
                .on(RouteWorker.BLOCKS);
    }

    private HistoryQuery<Bytes> queryIn(RequestParameters parameters) throws MalformedException {
        SchemaDecoder decoder = schemas.require(parameters.get("contract"));
        Table table = requireTable(decoder, parameters.get("name"));
        return HistoryQuery.encoded(decoder.schema().contract(), table.name(), keyIn(parameters, decoder, table));
    }

    /** Looks up the schema again, since the value may be of a version that was released during the read. */
    private Optional<Object> toJson(HistoryQuery<Bytes> query, Optional<Bytes> value) throws MalformedException {
        SchemaDecoder latest = schemas.require(query.contract().name());
        SchemaDecoder.Entry entry =
                latest.entry(latest.stateKey(query.table(), query.key()), value).orElseThrow();
        return entry.value().map(present -> ValueJson.write(entry.table().value(), present));
    }

    private ValueAsOfDocument valueAsOf(RequestParameters parameters) throws MalformedException {
        HistoryQuery<Bytes> query = queryIn(parameters);
        if (parameters.all(HEIGHT).size() + parameters.all(TIME).size() != 1) {
            throw HttpProblem.malformed("give the parameter height once, or time instead");
        }
        AsOf asOf = new AsOf(
                parameters.number(HEIGHT, 0, Long.MAX_VALUE),
                parameters.find(TIME).map(text -> (Instant) ValueJson.parse(FieldType.Basic.INSTANT, text)));
        Optional<Bytes> value = ledger.valueAsOf(query, asOf).join();
        return new ValueAsOfDocument(value.isPresent(), toJson(query, value));
    }

    private KeyHistoryDocument history(RequestParameters parameters) throws MalformedException {
        long limit = parameters.number("limit", 1, HistoryQuery.MAX_LIMIT).orElse((long) HistoryQuery.DEFAULT_LIMIT);
        HistoryQuery<Bytes> whole = queryIn(parameters).limit((int) limit);
        HistoryQuery<Bytes> first = switch (parameters.find(PARTIAL).orElse("false")) {
            case "true" -> whole.allowPartial();
            case "false" -> whole;
            default -> throw HttpProblem.malformed("partial must be true or false");
        };
        Optional<String> after = parameters.find("after");
        after.ifPresent(this::requireReached);
        KeyHistory<Bytes> page = read(after.map(first::after).orElse(first));

        List<KeyChangeDocument> changes = new ArrayList<>();
        for (KeyChange<Bytes> change : page.changes()) {
            changes.add(new KeyChangeDocument(
                    change.height(),
                    change.time(),
                    change.origin(),
                    change.transaction(),
                    change.sender(),
                    change.isRemoval(),
                    toJson(first, change.value())));
        }
        return new KeyHistoryDocument(changes, page.next(), page.recordedFrom(), page.gaps(), page.isTruncated());
    }

    static Table requireTable(SchemaDecoder decoder, String name) {
        List<String> names = decoder.schema().tables().stream().map(Table::name).toList();
        if (!names.contains(name)) {
            throw ActiveSchemas.unknownName("table", name, names);
        }
        return decoder.table(name);
    }

    /** Returns the encoded key that the parameter {@code key} or {@code encodedKey} gives. */
    static Bytes keyIn(RequestParameters parameters, SchemaDecoder decoder, Table table) throws MalformedException {
        int given = parameters.all(KEY).size() + parameters.all(ENCODED_KEY).size();
        Optional<String> text = parameters.find(KEY);
        if (table.key() == FieldType.Basic.NOTHING && given == 0) {
            return Bytes.EMPTY;
        } else if (table.key() == FieldType.Basic.NOTHING && text.isPresent()) {
            throw HttpProblem.malformed(table.name() + " is a single value; omit the parameter key");
        } else if (given != 1) {
            throw HttpProblem.malformed("give the parameter key once, or encodedKey instead");
        } else if (text.isEmpty()) {
            return Bytes.fromHex(parameters.get(ENCODED_KEY));
        }
        try {
            Object key = PersonalParts.isComposite(table.key())
                    ? JsonValueReader.read(table.key(), JsonText.parse(text.get()))
                    : ValueJson.parse(table.key(), text.get());
            return decoder.encodeKey(table.name(), key);
        } catch (IllegalArgumentException | MalformedException e) {
            throw HttpProblem.malformed("this is no key of table " + table.name() + ": " + e.getMessage());
        }
    }

    /** A cursor has the form of a position. The node itself would report this case only as busy. */
    private void requireReached(String cursor) {
        try {
            ChainPosition.parse(cursor).requireConsistentWith(ledger.head());
        } catch (IllegalArgumentException e) {
            throw HttpProblem.malformed("after must be the value of next from the previous page");
        }
    }

    private KeyHistory<Bytes> read(HistoryQuery<Bytes> query) {
        try {
            return ledger.history(query).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof HistoryMismatchException mismatch) {
                throw new HttpProblem(ProblemType.LOST_HISTORY, mismatch.getMessage());
            }
            throw e;
        }
    }
}
