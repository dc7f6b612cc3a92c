package org.tallystick.gateway;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.gateway.Documents.RowDocument;
import org.tallystick.gateway.Route.Worker;
import org.tallystick.model.AccountId;
import org.tallystick.model.Receipt;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.SchemaDecoder;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Server-sent events for all readers. A block is turned into messages once, on one thread. A reader is only a position: it gets
 * the next piece when the socket has taken the last, so a slow one holds no more memory than that piece and misses nothing.
 */
final class EventFeed {
    private static final int MAX_PIECE = 32 << 10;
    private static final int MAX_BLOCKS_A_PIECE = 32;
    private static final long MAX_CACHED_BYTES = 16 << 20;
    private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Ledger ledger;
    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Executor thread;
    private final int maxFollowers;
    private final List<Object> payers = new ArrayList<>(); // one for each follower; on the server's thread
    private final Map<String, List<Message>> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long cachedBytes;

    /** A stream of {@code blocks}, {@code events} or {@code rows}. */
    record Wanted(String kind, Optional<String> contract, Optional<String> name, Position from) {}

    /** A place in a stream: a block, and an index among its items. */
    record Position(long height, int index) {
        Position next() {
            return new Position(height, index + 1);
        }
    }

    private record Message(String contract, String name, String json) {
        static Message of(RowDocument row) {
            return new Message(row.contract(), row.name(), RecordJson.text(row));
        }
    }

    EventFeed(Ledger ledger, NodeRuntime runtime, WorkBudgets budgets, int maxFollowers) {
        this.ledger = ledger;
        this.runtime = runtime;
        this.budgets = budgets;
        this.maxFollowers = maxFollowers;
        this.thread = runtime.serial("feed");
    }

    static List<Route> routes(Ledger ledger) {
        String type = "text/event-stream";
        Route.Handler handler = request -> wanted(ledger, request);
        return List.of(
                Route.of(
                        "streamBlocks GET /v1/streams/blocks from",
                        Route.ALL,
                        Worker.NONE,
                        type,
                        "Each final block as a BlockLine",
                        handler),
                Route.of(
                        "streamEvents GET /v1/streams/events from contract name",
                        Route.CONTRACT,
                        Worker.NONE,
                        type,
                        "Each event as a RowDocument",
                        handler),
                Route.of(
                        "streamRows GET /v1/streams/rows from contract name",
                        Route.CONTRACT,
                        Worker.NONE,
                        type,
                        "Each change of a table as a RowDocument",
                        handler));
    }

    private static Wanted wanted(Ledger ledger, GatewayRequest request) {
        String from = request.headers.get(
                "last-event-id",
                request.find("from").orElse(Long.toString(ledger.head().height() + 1)));
        if (!from.matches("[0-9]{1,18}(\\.[0-9]{1,9})?")) {
            throw new IllegalArgumentException("a position is HEIGHT or HEIGHT.INDEX");
        }
        String[] parts = (from + ".0").split("\\.");
        Wanted wanted = new Wanted(
                request.path.split("/")[3],
                request.find("contract"),
                request.find("name"),
                new Position(Long.parseLong(parts[0]), Integer.parseInt(parts[1])));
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
        if (rows ? ledger.state().changes(height, 1).isEmpty() : height < ledger.firstKept()) {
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
                                ? "read the list, and follow from the height after it"
                                : "the first block is " + ledger.firstKept()));
    }

    /** On the server's thread. The follower begins when it is woken, and ends with its channel. */
    Follower follow(Wanted wanted, Object payer, Channel channel, Supplier<CompletableFuture<Void>> access) {
        int each = Math.max(1, maxFollowers / 5);
        if (payers.size() >= maxFollowers || Collections.frequency(payers, payer) >= each) {
            throw HttpProblem.busy("at most " + maxFollowers + " streams are open, and " + each + " for one client");
        }
        payers.add(payer);
        channel.closeFuture().addListener(closed -> payers.remove(payer));
        return new Follower(wanted, payer, channel, access);
    }

    /** The messages of a block; empty while it is not final. */
    private Optional<List<Message>> messages(String kind, long height) {
        List<Message> messages = cache.get(kind + height);
        if (messages == null) {
            messages = height > ledger.head().height()
                    ? null
                    : kind.equals("rows") ? rows(height).orElse(null) : ofBlock(kind, height);
            if (messages != null) {
                while (cachedBytes > MAX_CACHED_BYTES) {
                    cachedBytes -= size(cache.remove(cache.keySet().iterator().next()));
                }
                cache.put(kind + height, messages);
                cachedBytes += size(messages);
            }
        }
        return Optional.ofNullable(messages);
    }

    private static long size(List<Message> messages) {
        return 200
                + messages.stream()
                        .mapToLong(message -> 100L + message.json().length())
                        .sum();
    }

    /** In the order of their keys, so that a position means the same on every node. */
    private Optional<List<Message>> rows(long height) {
        return ledger.state().changes(height, 1).orElseThrow(() -> pruned(ledger, "rows", height)).stream()
                .findFirst()
                .map(block -> block.entries().stream()
                        .sorted(Comparator.comparing(LedgerState.StateEntry::contract)
                                .thenComparing(LedgerState.StateEntry::key))
                        .flatMap(entry -> new DocumentMaker(ledger).row(entry, height).stream())
                        .map(Message::of)
                        .toList());
    }

    private List<Message> ofBlock(String kind, long height) {
        FinalBlock block = ledger.block(height).join().orElseThrow(() -> pruned(ledger, kind, height));
        DocumentMaker maker = new DocumentMaker(ledger);
        if (kind.equals("blocks")) {
            return List.of(new Message("", "", RecordJson.text(maker.line(block))));
        }
        List<Message> messages = new ArrayList<>();
        for (Receipt receipt : block.receipts()) {
            AccountId sender =
                    block.block().transactions().get(receipt.index()).body().sender();
            receipt.events()
                    .forEach(event -> messages.add(
                            Message.of(maker.row(event, height, receipt.transactionId(), block.timestamp(), sender))));
        }
        return messages;
    }

    /** One stream. The server's thread and the feed's take turns with it. */
    final class Follower {
        /** When it last had nothing left to write. */
        long progressAt = runtime.nanoTime();

        private final Wanted wanted;
        private final Object payer;
        private final Channel channel;
        private final Supplier<CompletableFuture<Void>> access;
        private Position next;
        private long heartbeatAt = progressAt;
        private boolean busy;

        private Follower(Wanted wanted, Object payer, Channel channel, Supplier<CompletableFuture<Void>> access) {
            this.wanted = wanted;
            this.payer = payer;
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
                        .thenApplyAsync(allowed -> piece(), thread)
                        .whenCompleteAsync(this::write, channel.eventLoop());
            }
        }

        private String piece() {
            long began = runtime.nanoTime();
            StringBuilder out = new StringBuilder();
            for (int blocks = 0;
                    blocks < MAX_BLOCKS_A_PIECE && out.length() < MAX_PIECE && budgets.allows(payer);
                    blocks++) {
                List<Message> all = messages(wanted.kind(), next.height()).orElse(null);
                if (all == null) {
                    break;
                }
                while (next.index() < all.size() && out.length() < MAX_PIECE) {
                    Message one = all.get(next.index());
                    next = next.next();
                    if (wanted.contract().map(one.contract()::equals).orElse(true)
                            && wanted.name().map(one.name()::equals).orElse(true)) {
                        id(out).append("data: ").append(one.json()).append("\n\n");
                    }
                }
                next = next.index() < all.size() ? next : new Position(next.height() + 1, 0);
            }
            budgets.charge(payer, (runtime.nanoTime() - began) / 1e6 + out.length() / 256_000.0);
            return id(out).append('\n').toString(); // moves the client's position past what the filter left out
        }

        private StringBuilder id(StringBuilder out) {
            return out.append("id: ")
                    .append(next.height())
                    .append('.')
                    .append(next.index())
                    .append('\n');
        }

        private void write(String piece, Throwable fault) {
            if (fault != null) {
                String last = "event: problem\ndata: "
                        + RecordJson.text(HttpProblem.of(fault).document()) + "\n\n";
                channel.writeAndFlush(new DefaultLastHttpContent(
                                Unpooled.wrappedBuffer(last.getBytes(StandardCharsets.UTF_8))))
                        .addListener(ChannelFutureListener.CLOSE);
                return;
            }
            channel.writeAndFlush(
                            new DefaultHttpContent(Unpooled.wrappedBuffer(piece.getBytes(StandardCharsets.UTF_8))))
                    .addListener(written -> {
                        heartbeatAt = runtime.nanoTime() + HEARTBEAT_NANOS;
                        busy = !written.isSuccess();
                        if (piece.length() >= MAX_PIECE
                                || next.height() + MAX_BLOCKS_A_PIECE
                                        < ledger.head().height()) {
                            wake();
                        }
                    });
        }
    }
}
