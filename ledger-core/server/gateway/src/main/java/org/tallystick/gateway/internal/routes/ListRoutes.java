package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Projection;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.Documents.RowDocument;
import org.tallystick.gateway.internal.response.Documents.RowList;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;

/** Paginated lists of a table's rows or of one event type, from the node's {@link Projection}. */
public final class ListRoutes {
    private static final long DEFAULT_PAGE_SIZE = 50;
    private static final String DESCENDING = "-";
    private static final Pattern FILTER =
            Pattern.compile("(?<field>[^:]*):(?<comparison>eq|ne|lt|le|gt|ge):(?<value>.*)", Pattern.DOTALL);

    private final Ledger ledger;
    private final ActiveSchemas schemas;
    private final DocumentMapper documents;

    /**
     * A pagination cursor.
     *
     * @param position the chain position of the previous page
     * @param row the projection's key of that page's last row
     */
    private record ListCursor(ChainPosition position, String row) {
        private static final String SEPARATOR = "~";

        static ListCursor parse(String text) {
            String[] parts = text.split(SEPARATOR, 2);
            if (parts.length == 2) {
                ChainPosition position = ChainPosition.parse(parts[0]);
                if (position.seen().isPresent()) {
                    return new ListCursor(position, parts[1]);
                }
            }
            throw new IllegalArgumentException("after must be the value of next from the previous page");
        }

        @Override
        public String toString() {
            return position + SEPARATOR + row;
        }
    }

    public ListRoutes(Ledger ledger) {
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
        this.documents = new DocumentMapper(ledger);
    }

    public List<Route> routes() {
        return List.of(Route.get("/v1/contracts/{contract}/rows/{name}")
                .id("list")
                .summary("Rows of a table, or events of one type, from the projection")
                .describedForEach(ContractMember.TABLE_OR_EVENT)
                .query("where", "order", "after", "limit")
                .access(RouteAccess.CONTRACT)
                .on(RouteWorker.LISTS)
                .respondJson(RowList.class, request -> list(request.parameters())));
    }

    private RowList list(RequestParameters parameters) {
        Projection projection = ledger.service(Projection.class).orElseThrow(ListRoutes::noProjection);
        ContractId contract =
                schemas.require(parameters.get("contract")).schema().contract();
        Optional<ListCursor> after = parameters.find("after").map(ListCursor::parse);
        after.ifPresent(cursor -> cursor.position().requireOn(ledger));

        Projection.Selection selection = selection(contract, parameters, after);
        Projection.RowPage page = projection.list(selection);
        ChainPosition position = ChainPosition.after(page.height(), page.block());
        after.ifPresent(cursor -> requireContinues(cursor.position(), position));

        List<RowDocument> rows = page.rows().stream()
                .flatMap(row -> documentOf(contract, parameters.get("name"), row).stream())
                .toList();
        Optional<String> next = page.next().map(row -> new ListCursor(position, row).toString());
        return new RowList(page.height(), position.toString(), rows, next);
    }

    private static HttpProblem noProjection() {
        return new HttpProblem(ProblemType.NO_PROJECTION, "this node has no projection; lists need one");
    }

    /**
     * A page must not be older than the previous page, or a change in between would appear neither in the pages nor in the
     * subsequent stream. Both pages must also be on the node's chain.
     */
    private void requireContinues(ChainPosition previous, ChainPosition current) {
        if (current.seenHeight() < previous.seenHeight()) {
            throw ChainPosition.behind("this node's list", current.seenHeight(), previous.seenHeight());
        }
        current.requireOn(ledger);
    }

    private static Projection.Selection selection(
            ContractId contract, RequestParameters parameters, Optional<ListCursor> after) {
        List<Projection.Filter> filters =
                parameters.all("where").stream().map(ListRoutes::parseFilter).toList();
        String order = parameters.find("order").orElse("");
        boolean isDescending = order.startsWith(DESCENDING);
        String orderField = isDescending ? order.substring(DESCENDING.length()) : order;
        long pageSize = parameters.number("limit", 1, Projection.MAX_ROWS).orElse(DEFAULT_PAGE_SIZE);
        return new Projection.Selection(
                contract,
                parameters.get("name"),
                filters,
                orderField.isEmpty() ? Optional.empty() : Optional.of(orderField),
                isDescending,
                after.map(ListCursor::row),
                (int) pageSize);
    }

    private static Projection.Filter parseFilter(String text) {
        Matcher parts = FILTER.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("where must be FIELD:COMPARISON:VALUE, with eq, ne, lt, le, gt or ge");
        }
        String comparison = parts.group("comparison").toUpperCase(Locale.ROOT);
        return new Projection.Filter(
                parts.group("field"), Projection.Comparison.valueOf(comparison), parts.group("value"));
    }

    /** A row with a transaction is an event. A table row is omitted if the active schema cannot decode it. */
    private Optional<RowDocument> documentOf(ContractId contract, String name, Projection.Row row) {
        if (row.transaction().isEmpty()) {
            LedgerState.StateEntry entry =
                    new LedgerState.StateEntry(contract.name(), row.key(), Optional.of(row.value()));
            return documents.tableRow(entry, row.height());
        }
        return Optional.of(documents.eventRow(
                new ContractEvent(contract, name, row.value()),
                row.height(),
                row.transaction().get(),
                row.time().orElseThrow(),
                row.sender().orElseThrow()));
    }
}
