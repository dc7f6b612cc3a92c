package org.tallystick.gateway.internal;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.gateway.internal.Documents.RowDocument;
import org.tallystick.gateway.internal.Route.Worker;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Server-sent events for all readers. A block is turned into messages once, on one thread. A reader is only a position: it gets
 * the next piece when the socket has taken the last, so a slow one holds no more memory than that piece and misses nothing.
 * Each block must follow from the reader's {@link ChainPosition}, so no reader gets messages of two histories.
 */
final class EventFeed {
    static final String TYPE = "text/event-stream";

    /** What it costs to write a piece, beside the time to make it. */
    private static final double WRITE_MILLIS = 0.05;

    private static final int MAX_PIECE = 32 << 10;
    private static final int MAX_BLOCKS_A_PIECE = 32;
    private static final long MAX_CACHED_BYTES = 16 << 20;
    private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Ledger ledger;
    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final FairWorker worker;
    private final Map<String, Batch> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long cachedBytes;
    private ChainPosition cachedHistory = ChainPosition.parse("0"); // all blocks in the cache lead to it

    /** A stream of {@code blocks}, {@code events} or {@code rows}. */
    record Wanted(String kind, Optional<String> contract, Optional<String> name, ChainPosition from) {
        boolean matches(Message message) {
            return contract.map(message.contract()::equals).orElse(true)
                    && name.map(message.name()::equals).orElse(true);
        }
    }

    /** The messages of a block. An entry that no schema describes keeps its index, so that all nodes count alike. */
    private record Batch(Hash parent, Hash hash, List<Optional<Message>> messages) {
        long bytes() {
            return 200
                    + messages.stream()
                            .mapToLong(entry -> 100L
                                    + entry.map(message -> message.json().length())
                                            .orElse(0))
                            .sum();
        }
    }

    /** Some messages as text, and the position after them. */
    private record Piece(String text, ChainPosition next) {}

    private record Message(String contract, String name, String json) {
        static Message of(RowDocument row) {
            return new Message(row.contract(), row.name(), RecordJson.text(row));
        }
    }

    EventFeed(Ledger ledger, NodeRuntime runtime, WorkBudgets budgets) {
        this.ledger = ledger;
        this.runtime = runtime;
        this.budgets = budgets;
        this.worker = new FairWorker("feed", runtime, budgets);
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                        "streamBlocks GET /v1/streams/blocks from wait",
                        Route.ALL,
                        Worker.BLOCKS,
                        TYPE,
                        "Each final block as a BlockLine",
                        this::open),
                Route.of(
                        "streamEvents GET /v1/streams/events from contract name wait",
                        Route.CONTRACT,
                        Worker.BLOCKS,
                        TYPE,
                        "Each event as a RowDocument",
                        this::open),
                Route.of(
                        "streamRows GET /v1/streams/rows from contract name wait",
                        Route.CONTRACT,
                        Worker.BLOCKS,
                        TYPE,
                        "Each change of a table as a RowDocument",
                        this::open));
    }

    /** A stream; or with {@code wait=false} one piece as a whole answer, for clients that cannot keep a connection. */
    private Object open(GatewayRequest request) {
        String wait = request.find("wait").orElse("true");
        if (!wait.matches("true|false")) {
            throw new IllegalArgumentException("wait is true or false");
        }
        Wanted wanted = wanted(request);
        if (wait.equals("true")) {
            return wanted;
        }
        return request.queue(worker, request.payer, () -> piece(wanted, wanted.from(), request.payer))
                .thenApply(piece -> {
                    String retry = "retry: " + (isFollowedByMore(piece) ? 0 : 1_000) + "\n\n";
                    return new HttpAnswer(200, TYPE, Bytes.utf8(piece.text() + retry), false);
                });
    }

    private Wanted wanted(GatewayRequest request) {
        ChainPosition from = Optional.ofNullable(request.headers.get("last-event-id"))
                .or(() -> request.find("from"))
                .map(ChainPosition::parse)
                .orElseGet(() -> ChainPosition.after(ledger.head()));
        from.requireOn(ledger);
        Wanted wanted = new Wanted(request.path.split("/")[3], request.find("contract"), request.find("name"), from);
        boolean rows = wanted.kind().equals("rows");
        wanted.contract()
                .map(new DocumentMaker(ledger)::decoder)
                .map(SchemaDecoder::schema)
                .ifPresent(schema -> {
                    List<String> names = (rows
                                    ? schema.tables().stream().map(ContractSchema.Table::name)
                                    : schema.events().stream().map(RecordType::name))
                            .toList();
                    if (!wanted.name().map(names::contains).orElse(true)) {
                        throw HttpProblem.notFound(wanted.name().get() + " here; there are " + names);
                    }
                });
        long height = wanted.from().height();
        if (rows
                ? ledger.state().changes(height, 1).isEmpty()
                : height < ledger.chain().firstKept()) {
            throw pruned(ledger, wanted.kind(), height);
        }
        return wanted;
    }

    private static HttpProblem pruned(Ledger ledger, String kind, long height) {
        return new HttpProblem(
                410,
                "PRUNED",
                "the " + kind + " of height " + height + " are not kept here; "
                        + (kind.equals("rows")
                                ? "read the list, and follow from its position"
                                : "the first block is " + ledger.chain().firstKept()));
    }

    /** On the connection's thread. The follower begins when it is woken, and ends with its channel. */
    Follower follow(
            Wanted wanted,
            GatewayRequest request,
            Channel channel,
            GatewayPlaces.Lease lease,
            Supplier<CompletableFuture<Void>> access) {
        return new Follower(wanted, request, channel, lease, access);
    }

    /** The messages from a position on, up to the size of a piece. On the feed's thread. */
    private Piece piece(Wanted wanted, ChainPosition from, GatewayPayer payer) {
        boolean hasBudget = budgets.allows(payer);
        BlockRef head = ledger.head();
        forgetLostBlocks(head);
        from.requireConsistentWith(head);
        ChainPosition next = from.seenHeight() == head.height() && from.index() == 0 ? ChainPosition.after(head) : from;
        StringBuilder out = new StringBuilder();
        for (int blocks = 0; blocks < MAX_BLOCKS_A_PIECE && out.length() < MAX_PIECE && hasBudget; blocks++) {
            Optional<Batch> batch =
                    next.height() > head.height() ? Optional.empty() : batch(wanted.kind(), next.height());
            if (batch.isEmpty()) {
                break;
            }
            next = append(wanted, batch.get(), next, out);
        }
        if (hasBudget) {
            budgets.charge(payer, WRITE_MILLIS + out.length() / 256_000.0);
        }
        out.append("id: ").append(next).append("\n\n"); // moves the client's position past what the filter left out
        return new Piece(out.toString(), next);
    }

    /** Appends messages of one block until the piece is full; returns the position after them. */
    private static ChainPosition append(Wanted wanted, Batch batch, ChainPosition from, StringBuilder out) {
        from.requireLeadsInto(batch.parent(), batch.hash());
        for (int index = from.index(); index < batch.messages().size(); index++) {
            Optional<Message> message = batch.messages().get(index).filter(wanted::matches);
            if (message.isPresent()) {
                ChainPosition next = new ChainPosition(from.height(), index + 1, Optional.of(batch.hash()));
                out.append("id: " + next + "\ndata: " + message.get().json() + "\n\n");
                if (out.length() >= MAX_PIECE) {
                    return next;
                }
            }
        }
        return ChainPosition.after(from.height(), batch.hash());
    }

    private boolean isFollowedByMore(Piece piece) {
        return piece.text().length() >= MAX_PIECE
                || piece.next().height() + MAX_BLOCKS_A_PIECE < ledger.head().height();
    }

    /** A node can replace its store while the gateway runs. Empties the cache unless the last block follows from its blocks. */
    private void forgetLostBlocks(BlockRef head) {
        try {
            cachedHistory.requireOn(ledger);
        } catch (HttpProblem lost) {
            cache.clear();
            cachedBytes = 0;
        }
        cachedHistory = ChainPosition.after(head);
    }

    /** The messages of a final block; empty while its changes have not been published. */
    private Optional<Batch> batch(String kind, long height) {
        Batch cached = cache.get(kind + height);
        if (cached != null) {
            return Optional.of(cached);
        }
        Optional<Batch> made = kind.equals("rows") ? rows(height) : Optional.of(ofBlock(kind, height));
        made.ifPresent(batch -> {
            while (cachedBytes > MAX_CACHED_BYTES) {
                cachedBytes -= cache.remove(cache.keySet().iterator().next()).bytes();
            }
            cache.put(kind + height, batch);
            cachedBytes += batch.bytes();
        });
        return made;
    }

    /** In the order of their keys, so that a position means the same on every node. */
    private Optional<Batch> rows(long height) {
        return ledger.state().changes(height, 1).orElseThrow(() -> pruned(ledger, "rows", height)).stream()
                .findFirst()
                .map(block -> new Batch(
                        block.parent(),
                        block.block().hash(),
                        block.entries().stream()
                                .sorted(Comparator.comparing(LedgerState.StateEntry::contract)
                                        .thenComparing(LedgerState.StateEntry::key))
                                .map(entry -> new DocumentMaker(ledger)
                                        .row(entry, height)
                                        .map(Message::of))
                                .toList()));
    }

    private Batch ofBlock(String kind, long height) {
        FinalBlock block = ledger.chain().block(height).join().orElseThrow(() -> pruned(ledger, kind, height));
        DocumentMaker maker = new DocumentMaker(ledger);
        Hash parent = block.block().header().parent();
        if (kind.equals("blocks")) {
            Message line = new Message("", "", RecordJson.text(maker.line(block)));
            return new Batch(parent, block.hash(), List.of(Optional.of(line)));
        }
        List<Optional<Message>> messages = new ArrayList<>();
        for (Receipt receipt : block.receipts()) {
            AccountId sender =
                    block.block().transactions().get(receipt.index()).body().sender();
            receipt.events()
                    .forEach(event -> messages.add(Optional.of(
                            Message.of(maker.row(event, height, receipt.transactionId(), block.timestamp(), sender)))));
        }
        return new Batch(parent, block.hash(), messages);
    }

    /** One stream. The connection's thread and the feed's take turns with it. */
    final class Follower {
        /** When it last had nothing left to write. */
        long progressAt = runtime.nanoTime();

        private final Wanted wanted;
        private final GatewayRequest request;
        private final GatewayPayer payer;
        private final Channel channel;
        private final GatewayPlaces.Lease lease;
        private final Supplier<CompletableFuture<Void>> access;
        private ChainPosition next;
        private long heartbeatAt = progressAt;
        private boolean busy;

        private Follower(
                Wanted wanted,
                GatewayRequest request,
                Channel channel,
                GatewayPlaces.Lease lease,
                Supplier<CompletableFuture<Void>> access) {
            this.wanted = wanted;
            this.request = request;
            this.payer = request.payer;
            this.lease = lease;
            this.channel = channel;
            this.access = access;
            this.next = wanted.from();
        }

        /** Sends the next piece, if there is one and the last has gone. */
        void wake() {
            if (busy) {
                return;
            }
            progressAt = runtime.nanoTime();
            if (progressAt - heartbeatAt >= 0 || (next.height() <= ledger.head().height() && budgets.allows(payer))) {
                busy = true;
                CompletableFuture.completedFuture(access)
                        .thenCompose(Supplier::get)
                        .thenCompose(allowed -> request.queue(worker, payer, () -> piece(wanted, next, payer)))
                        .whenCompleteAsync(this::write, channel.eventLoop());
            }
        }

        private void write(Piece piece, Throwable fault) {
            if (!channel.isActive()) {
                return;
            }
            try {
                if (fault != null) {
                    throw HttpProblem.of(fault);
                }
                send(piece);
            } catch (HttpProblem problem) {
                String last = "event: problem\ndata: " + RecordJson.text(problem.document()) + "\n\n";
                channel.writeAndFlush(new DefaultLastHttpContent(
                                Unpooled.wrappedBuffer(last.getBytes(StandardCharsets.UTF_8))))
                        .addListener(ChannelFutureListener.CLOSE);
            }
        }

        private void send(Piece piece) {
            byte[] bytes = piece.text().getBytes(StandardCharsets.UTF_8);
            lease.holdBytes(bytes.length);
            next = piece.next();
            channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                    .addListener(written -> {
                        lease.holdBytes(0);
                        heartbeatAt = runtime.nanoTime() + HEARTBEAT_NANOS;
                        busy = !written.isSuccess();
                        if (isFollowedByMore(piece)) {
                            wake();
                        }
                    });
        }
    }
}
