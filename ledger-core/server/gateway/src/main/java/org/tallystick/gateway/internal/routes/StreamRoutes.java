package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.EventStream;
import org.tallystick.gateway.internal.response.EventStream.StreamKind;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;

/** Opens streams of blocks, events and changed rows. The {@link EventFeed} produces their messages. */
public final class StreamRoutes {
    /** How long a polling client that has caught up is told to wait. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Ledger ledger;
    private final EventFeed feed;
    private final ActiveSchemas schemas;

    public StreamRoutes(Ledger ledger, EventFeed feed) {
        this.ledger = ledger;
        this.feed = feed;
        this.schemas = new ActiveSchemas(ledger);
    }

    public List<Route> routes() {
        ResponseFormat format = ResponseFormat.text(MediaTypes.EVENT_STREAM);
        return List.of(
                Route.get("/v1/streams/blocks")
                        .id("streamBlocks")
                        .summary("Each final block as a BlockLine")
                        .query("from", "wait")
                        .access(RouteAccess.CHAIN)
                        .on(RouteWorker.BLOCKS)
                        .respondAsync(format, request -> open(StreamKind.BLOCKS, request)),
                Route.get("/v1/streams/events")
                        .id("streamEvents")
                        .summary("Each event as a RowDocument")
                        .query("from", "contract", "name", "wait")
                        .access(RouteAccess.CONTRACT)
                        .on(RouteWorker.BLOCKS)
                        .respondAsync(format, request -> open(StreamKind.EVENTS, request)),
                Route.get("/v1/streams/rows")
                        .id("streamRows")
                        .summary("Each change of a table as a RowDocument")
                        .query("from", "contract", "name", "wait")
                        .access(RouteAccess.CONTRACT)
                        .on(RouteWorker.BLOCKS)
                        .respondAsync(format, request -> open(StreamKind.ROWS, request)),
                encoded("receipts", RouteAccess.ALL)
                        .id("streamEncodedReceipts")
                        .summary("For the Java client: each receipt with an event of a type")
                        .respondAsync(format, request -> openEncoded(StreamKind.RECEIPTS, request)),
                encoded("events", RouteAccess.CONTRACT)
                        .id("streamEncodedEvents")
                        .summary("For the Java client: each event of a type")
                        .respondAsync(format, request -> openEncoded(StreamKind.ENCODED_EVENTS, request)));
    }

    private static Route.RouteBuilder encoded(String kind, RouteAccess access) {
        return Route.post(EncodedRoutes.PREFIX + kind + "/{contract}/{name}")
                .accepts(byte[].class)
                .query("from", "chain")
                .describeParameter("chain", "The chain id that the client expects")
                .access(access)
                .on(RouteWorker.BLOCKS);
    }

    /** Accepts unknown names, as an embedded subscription does: the application may have the classes of a coming release. */
    private CompletableFuture<EventStream> openEncoded(StreamKind kind, AuthorizedRequest request)
            throws MalformedException {
        RequestParameters parameters = request.parameters();
        if (parameters
                .find("chain")
                .map(Hash::fromHex)
                .filter(id -> !id.equals(ledger.chainId()))
                .isPresent()) {
            throw new HttpProblem(ProblemType.WRONG_CHAIN, "this gateway serves the ledger " + ledger.chainId());
        }
        ChainPosition from = startOf(request.head());
        from.requireOn(ledger);
        requireRetained(kind, from.height());
        SubjectFilter subjects = SubjectFilter.decode(request.takeBytes());
        return CompletableFuture.completedFuture(new EventStream(
                kind, parameters.find("contract"), AccessScope.selectedName(parameters), subjects, from));
    }

    /**
     * Returns a stream or, with {@code wait=false}, one chunk as a buffered response, for clients that cannot hold a connection
     * open.
     */
    private CompletableFuture<? extends GatewayReply> open(StreamKind kind, AuthorizedRequest request) {
        RequestParameters parameters = request.parameters();
        boolean staysOpen = staysOpen(parameters);
        ChainPosition from = startOf(request.head());
        from.requireOn(ledger);
        EventStream stream = new EventStream(kind, parameters.find("contract"), parameters.find("name"), from);
        requireKnownNames(stream);
        requireRetained(kind, from.height());
        if (staysOpen) {
            return CompletableFuture.completedFuture(stream);
        }
        return feed.nextChunk(stream, from, request).thenApply(this::asBufferedResponse);
    }

    private static boolean staysOpen(RequestParameters parameters) {
        return switch (parameters.find("wait").orElse("true")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("wait must be true or false");
        };
    }

    /** A reconnecting browser repeats its original URL and adds {@code Last-Event-ID}, so the header takes precedence. */
    private ChainPosition startOf(GatewayRequest head) {
        return head.headers()
                .find("last-event-id")
                .or(() -> head.parameters().find("from"))
                .map(ChainPosition::parse)
                .orElseGet(() -> ChainPosition.after(ledger.head()));
    }

    /** A misspelt name would otherwise yield a stream that never emits anything. */
    private void requireKnownNames(EventStream stream) {
        if (stream.contract().isEmpty()) {
            return;
        }
        ContractSchema schema = schemas.require(stream.contract().get()).schema();
        List<String> names = stream.kind() == StreamKind.ROWS
                ? schema.tables().stream().map(ContractSchema.Table::name).toList()
                : schema.events().stream().map(RecordType::name).toList();
        if (stream.name().isPresent() && !names.contains(stream.name().get())) {
            throw ActiveSchemas.unknownName(
                    stream.kind() == StreamKind.ROWS ? "table" : "event",
                    stream.name().get(),
                    names);
        }
    }

    private void requireRetained(StreamKind kind, long height) {
        boolean isKept = kind == StreamKind.ROWS
                ? ledger.state().changes(height, 1).isPresent()
                : ledger.chain().nextAvailable(height) == height;
        if (!isKept) {
            throw MessageCache.pruned(ledger, kind, height);
        }
    }

    private GatewayResponse asBufferedResponse(EventFeed.StreamChunk chunk) {
        Duration retry = feed.isFollowedByMore(chunk) ? Duration.ZERO : POLL_INTERVAL;
        String text = chunk.text() + "retry: " + retry.toMillis() + "\n\n";
        return GatewayResponse.ok(MediaTypes.EVENT_STREAM, Bytes.utf8(text));
    }
}
