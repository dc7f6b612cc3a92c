package org.tallystick.gateway.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Preview;
import org.tallystick.api.Projection;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.gateway.internal.Documents.PreviewDocument;
import org.tallystick.gateway.internal.Documents.QueryAnswer;
import org.tallystick.gateway.internal.Documents.RowDocument;
import org.tallystick.gateway.internal.Documents.RowList;
import org.tallystick.gateway.internal.Documents.SchemaList;
import org.tallystick.gateway.internal.Route.Worker;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.internal.schema.JsonValueReader;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.schema.ValueJson;

/** Schemas, queries, lists and previews. */
final class ContractRoutes {
    private final Ledger ledger;
    private final DocumentMaker maker;
    private final Duration patience;
    private final Map<SchemaDecoder, Object> printed = new HashMap<>(); // only on the thread of blocks
    private final Map<String, Future<?>> last = new HashMap<>(); // by kind of query; only on their thread

    ContractRoutes(Ledger ledger, Duration patience) {
        this.ledger = ledger;
        this.maker = new DocumentMaker(ledger);
        this.patience = patience;
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                        "listContracts GET /v1/contracts",
                        Route.CLIENT,
                        Worker.BLOCKS,
                        SchemaList.class,
                        "The schemas in force, with labels",
                        request -> schemas()),
                Route.of(
                        "query POST /v1/contracts/{contract}/queries/{name}",
                        Route.CONTRACT,
                        Worker.QUERIES,
                        QueryAnswer.class,
                        "Asks a contract",
                        this::query),
                Route.of(
                        "list GET /v1/contracts/{contract}/rows/{name} where order after limit",
                        Route.CONTRACT,
                        Worker.LISTS,
                        RowList.class,
                        "Rows of a table, or events of one type, from the projection",
                        this::list),
                Route.of(
                        "previewProposal GET /v1/proposals/{id}/preview language",
                        Route.ALL,
                        Worker.QUERIES,
                        PreviewDocument.class,
                        "What an open proposal would change now",
                        this::preview));
    }

    private SchemaList schemas() throws MalformedException {
        Collection<SchemaDecoder> inForce = ledger.state().schemas().values();
        printed.keySet().retainAll(inForce);
        for (SchemaDecoder decoder : inForce) {
            if (!printed.containsKey(decoder)) {
                printed.put(
                        decoder,
                        JsonText.valueOf(JsonText.parse(decoder.schema().toJson())));
            }
        }
        return new SchemaList(inForce.stream().map(printed::get).toList());
    }

    /** Java cannot stop a contract's code that reads no state, so a kind of query that has not returned is not begun again. */
    private <T> T bounded(String kind, Supplier<Future<T>> work) throws InterruptedException, ExecutionException {
        if (last.containsKey(kind) && !last.get(kind).isDone()) {
            throw HttpProblem.busy("an earlier " + kind + " has not returned");
        }
        Future<T> answer = work.get();
        last.put(kind, answer);
        try {
            T value = answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            last.remove(kind);
            return value;
        } catch (TimeoutException e) {
            throw new HttpProblem(504, "TIMEOUT", kind + " did not return within " + patience.toMillis() + " ms");
        }
    }

    private QueryAnswer query(GatewayRequest request) throws Exception {
        SchemaDecoder decoder = maker.decoder(request.get("contract"));
        ContractSchema.Operation operation =
                DocumentMaker.operation(decoder.schema().queries(), request.get("name"));
        RecordValue query = (RecordValue) JsonValueReader.read(operation.type(), request.json());
        QueryResult result = bounded(
                "query " + request.scope,
                () -> ledger.state().queryAs(request.reader, decoder.schema().contract(), decoder.encode(query)));
        if (result instanceof QueryResult.Reverted why) {
            throw new HttpProblem(
                    422,
                    why.code(),
                    why.reason().map(maker::describe).orElse(why.message()),
                    why.reason().map(maker::revert));
        }
        QueryResult.Answer answer = (QueryResult.Answer) result;
        return new QueryAnswer(
                answer.at().height(),
                Optional.ofNullable(ValueJson.write(operation.answer(), decoder.answer(query, answer.value()))));
    }

    private RowList list(GatewayRequest request) {
        Projection projection = ledger.service(Projection.class)
                .orElseThrow(
                        () -> new HttpProblem(501, "NO_PROJECTION", "this node has no projection; lists need one"));
        ContractId contract = maker.decoder(request.get("contract")).schema().contract();
        String name = request.get("name");
        Optional<String> order = request.find("order");
        Optional<ListCursor> after = request.find("after").map(ListCursor::parse);
        after.ifPresent(cursor -> cursor.position().requireOn(ledger));
        Projection.RowPage page = projection.list(new Projection.Selection(
                contract,
                name,
                request.parameters.getOrDefault("where", List.of()).stream()
                        .map(ContractRoutes::filter)
                        .toList(),
                order.map(field -> field.replaceFirst("^-", "")).filter(field -> !field.isEmpty()),
                order.orElse("").startsWith("-"),
                after.map(ListCursor::row),
                (int) request.number("limit", 50, 1, Projection.MAX_ROWS)));
        long seen = after.map(cursor -> cursor.position().seenHeight()).orElse(0L);
        if (page.height() < seen) { // a change in between would be neither in the pages nor in the stream after them
            throw ChainPosition.behind("this node's list", page.height(), seen);
        }
        ChainPosition position = ChainPosition.after(page.height(), page.block());
        if (after.isPresent()) {
            position.requireOn(ledger); // both pages are then of one history
        }
        List<RowDocument> rows = new ArrayList<>();
        for (Projection.Row row : page.rows()) {
            if (row.transaction().isPresent()) {
                rows.add(maker.row(
                        new ContractEvent(contract, name, row.value()),
                        row.height(),
                        row.transaction().get(),
                        row.time().orElseThrow(),
                        row.sender().orElseThrow()));
            } else {
                maker.row(
                                new LedgerState.StateEntry(contract.name(), row.key(), Optional.of(row.value())),
                                row.height())
                        .ifPresent(rows::add);
            }
        }
        Optional<String> next = page.next().map(row -> new ListCursor(position, row).toString());
        return new RowList(page.height(), position.toString(), rows, next);
    }

    /** Where a list goes on: after a row as the projection names it, in the history of the page before. */
    private record ListCursor(ChainPosition position, String row) {
        static ListCursor parse(String text) {
            String[] parts = text.split("~", 2);
            if (parts.length < 2 || ChainPosition.parse(parts[0]).seen().isEmpty()) {
                throw new IllegalArgumentException("after is the member next of the page before");
            }
            return new ListCursor(ChainPosition.parse(parts[0]), parts[1]);
        }

        @Override
        public String toString() {
            return position + "~" + row;
        }
    }

    private static Projection.Filter filter(String text) {
        String[] parts = text.split(":", 3);
        if (parts.length < 3 || !parts[1].matches("eq|ne|[lg][te]")) {
            throw new IllegalArgumentException("where is FIELD:COMPARISON:VALUE, with eq, ne, lt, le, gt or ge");
        }
        return new Projection.Filter(
                parts[0], Projection.Comparison.valueOf(parts[1].toUpperCase(Locale.ROOT)), parts[2]);
    }

    private PreviewDocument preview(GatewayRequest request) throws Exception {
        Hash id = Hash.fromHex(request.get("id"));
        OpenProposal open = ledger.governance().status().join().stream()
                .flatMap(status -> status.open().stream())
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> HttpProblem.notFound("open proposal " + id));
        Preview preview = bounded(
                "preview",
                () -> ledger.governance()
                        .preview(
                                open.proposal(),
                                Locale.forLanguageTag(request.find("language").orElse("en"))));
        return new PreviewDocument(
                preview.sentences(),
                preview.obstacle(),
                preview.changes(),
                preview.validators().stream()
                        .flatMap(change -> change.warnings().stream())
                        .map(warning -> warning.message())
                        .toList());
    }
}
