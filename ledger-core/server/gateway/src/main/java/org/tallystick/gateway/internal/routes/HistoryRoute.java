package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.Documents.KeyChangeDocument;
import org.tallystick.gateway.internal.response.Documents.KeyHistoryDocument;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.contract.PersonalParts;
import org.tallystick.internal.schema.JsonValueReader;
import org.tallystick.internal.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema.Table;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The history of one key of a table, from the node's store. */
public final class HistoryRoute {
    private static final String KEY = "key";
    private static final String ENCODED_KEY = "encodedKey";

    private final Ledger ledger;
    private final ActiveSchemas schemas;

    public HistoryRoute(Ledger ledger) {
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
    }

    public Route route() {
        return Route.get("/v1/contracts/{contract}/history/{name}")
                .id("history")
                .summary("The changes of one key of a table, newest first")
                .describedForEach(ContractMember.TABLE)
                .query(KEY, ENCODED_KEY, "after", "limit")
                .describeParameter(
                        KEY, "The key: JSON for a record or a list, otherwise unquoted. A single value has none")
                .describeParameter(ENCODED_KEY, "Instead of key: its canonical encoding in hexadecimal")
                .access(RouteAccess.HISTORY)
                .on(RouteWorker.BLOCKS)
                .respondJson(KeyHistoryDocument.class, request -> history(request.parameters()));
    }

    private KeyHistoryDocument history(RequestParameters parameters) throws MalformedException {
        String contract = parameters.get("contract");
        SchemaDecoder decoder = schemas.require(contract);
        Table table = requireTable(decoder, parameters.get("name"));
        Bytes key = keyIn(parameters, decoder, table);
        long limit = parameters.number("limit", 1, HistoryQuery.MAX_LIMIT).orElse((long) HistoryQuery.DEFAULT_LIMIT);
        HistoryQuery<Bytes> first = HistoryQuery.encoded(decoder.schema().contract(), table.name(), key)
                .limit((int) limit);
        Optional<String> after = parameters.find("after");
        after.ifPresent(this::requireReached);
        KeyHistory<Bytes> page = read(after.map(first::after).orElse(first));

        SchemaDecoder latest = schemas.require(contract); // the page may have values of a version released since
        Bytes stateKey = latest.stateKey(table.name(), key);
        List<KeyChangeDocument> changes = new ArrayList<>();
        for (KeyChange<Bytes> change : page.changes()) {
            SchemaDecoder.Entry entry = latest.entry(stateKey, change.value()).orElseThrow();
            changes.add(new KeyChangeDocument(
                    change.height(),
                    change.time(),
                    change.origin(),
                    change.transaction(),
                    change.sender(),
                    change.isRemoval(),
                    entry.value().map(value -> ValueJson.write(entry.table().value(), value))));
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
