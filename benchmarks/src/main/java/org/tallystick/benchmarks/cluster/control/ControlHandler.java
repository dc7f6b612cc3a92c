package org.tallystick.benchmarks.cluster.control;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.BlockRef;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.QueryResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.benchmarks.cluster.counters.MeteredStorage;
import org.tallystick.benchmarks.cluster.counters.NodeCounters;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/** Handles the load generator's control requests on a node. */
public final class ControlHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ControlHandler.class);

    /** The size at which a block response is cut off; the client requests the remainder. */
    private static final int BLOCKS_TARGET = 1 << 20;

    /** The maximum number of buffered response bytes. */
    private static final int MAX_BUFFERED_BYTES = 64 << 20;

    private static final int INPUT_BUFFER_BYTES = 64 << 10;

    private final Ledger ledger;
    private final Path directory;
    private final MeteredStorage storage;
    private final ControlChannel channel;

    private final FrameBuffer responses = new FrameBuffer(MAX_BUFFERED_BYTES);
    private final AtomicInteger inFlight = new AtomicInteger();

    /** Takes the node's directory, which {@link SyncProbe} and {@link NodeUsage} need. */
    public ControlHandler(Ledger ledger, Path directory, MeteredStorage storage, ControlChannel channel) {
        this.ledger = ledger;
        this.directory = directory;
        this.storage = storage;
        this.channel = channel;
    }

    /** Serves requests concurrently until the channel closes. */
    public void serve() throws IOException {
        Thread writer = new Thread(this::writeUntilClosed, "control-write");
        writer.setDaemon(true);
        writer.start();
        DataInputStream requests = new DataInputStream(new BufferedInputStream(channel.in(), INPUT_BUFFER_BYTES));
        for (ControlFrame frame = ControlFrame.read(requests); frame != null; frame = ControlFrame.read(requests)) {
            handle(frame);
        }
    }

    private void writeUntilClosed() {
        try {
            while (responses.awaitContent()) {
                flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void flush() {
        try {
            responses.writeTo(channel.out());
        } catch (IOException e) {
            LOG.debug("the load generator has closed its end: {}", e.toString());
            responses.close();
        }
    }

    /**
     * The response to the only request in flight is written by the thread that completes it. Others go to the writer thread, which
     * combines them. The reading thread never writes, since both ends could then wait for each other to read.
     */
    private void handle(ControlFrame frame) {
        Thread reader = Thread.currentThread();
        inFlight.incrementAndGet();
        CompletableFuture<byte[]> response;
        try {
            response = respond(frame);
        } catch (MalformedException | RuntimeException e) {
            response = CompletableFuture.failedFuture(e);
        }
        response.whenComplete((payload, error) -> {
            if (error == null) {
                responses.add(frame.kind(), frame.number(), payload);
            } else {
                LOG.debug("a control request of kind {} failed", frame.kind(), error);
                responses.add(ControlKind.ERROR, frame.number(), ControlCodec.encodeText(error.toString()));
            }
            if (inFlight.decrementAndGet() == 0 && !Thread.currentThread().equals(reader)) {
                flush();
            } else {
                responses.signal();
            }
        });
    }

    private CompletableFuture<byte[]> respond(ControlFrame frame) throws MalformedException {
        return switch (frame.kind()) {
            case SUBMIT -> submit(frame.payload());
            case STATUS -> status(Hash.of(frame.payload()));
            case REPORT -> CompletableFuture.completedFuture(ControlCodec.encode(report()));
            case BLOCKS, BLOCKS_WITH_CONTENT -> {
                ControlCodec.Range range = ControlCodec.range(frame.payload());
                yield CompletableFuture.supplyAsync(
                        () -> blocks(range, frame.kind() == ControlKind.BLOCKS_WITH_CONTENT));
            }
            case QUERY -> query(ControlCodec.queryRequest(frame.payload()));
            case SEQUENCES -> sequences(ControlCodec.lanes(frame.payload()));
            case SYNCS -> {
                long nanos = ControlCodec.range(frame.payload()).from();
                yield CompletableFuture.supplyAsync(() -> syncs(nanos));
            }
            case USAGE ->
                CompletableFuture.supplyAsync(
                        () -> NodeUsage.measure(directory.resolve("store")).encode());
            case COUNTERS ->
                CompletableFuture.completedFuture(
                        NodeCounters.read(ledger, storage).encode());
            case ERROR -> throw new MalformedException("ERROR is not a request kind");
        };
    }

    private CompletableFuture<byte[]> submit(byte[] payload) throws MalformedException {
        return ledger.submitForOutcome(
                        EncodedTransaction.decode(Bytes.wrap(payload)).transaction())
                .thenApply(result -> ControlCodec.encode(toResponse(result)));
    }

    private static ControlResponse toResponse(SubmitResult result) {
        if (result instanceof SubmitResult.Final done) {
            return toResponse(done.receipt());
        }
        if (result.refusal().isPresent()) { // the load generator knows whether it has sent the transaction before
            Rejection refusal = result.refusal().get();
            return new ControlResponse.Rejected(refusal.reason(), refusal.message());
        }
        if (result instanceof SubmitResult.Dropped dropped) {
            return new ControlResponse.Dropped(dropped.reason());
        }
        return new ControlResponse.Indeterminate(((SubmitResult.Indeterminate) result).reason());
    }

    private static ControlResponse toResponse(Receipt receipt) {
        return new ControlResponse.Final(receipt.succeeded(), receipt.height(), describe(receipt.outcome()));
    }

    private static String describe(Outcome outcome) {
        if (outcome instanceof Outcome.Reverted reverted) {
            return reverted.code();
        }
        return outcome instanceof Outcome.Failed failed ? failed.cause().name() : "";
    }

    private CompletableFuture<byte[]> status(Hash id) {
        return ledger.chain().status(id).thenApply(status -> ControlCodec.encode(toResponse(status)));
    }

    private ControlResponse toResponse(TransactionStatus status) {
        if (status instanceof TransactionStatus.Final done) {
            return toResponse(done.receipt());
        }
        if (status instanceof TransactionStatus.Pending) {
            return new ControlResponse.Pending();
        }
        if (status instanceof TransactionStatus.Dropped dropped) {
            return new ControlResponse.Dropped(dropped.reason());
        }
        return new ControlResponse.Unknown(ledger.head().timestamp().toEpochMilli());
    }

    /** Returns the node's status. */
    private NodeReport report() {
        Health health = ledger.health();
        BlockRef head = ledger.head();
        return new NodeReport(
                health.isRunning(),
                health.state() == Health.State.FAILED,
                describe(health),
                head.height(),
                head.hash(),
                head.stateRoot(),
                head.timestamp().toEpochMilli(),
                ledger.operations().peers().size());
    }

    private String describe(Health health) {
        if (!health.isRunning() || health.has(Health.Cause.STORE_CORRUPT)) {
            return health.toString();
        }
        return ledger.config().validators().indexOf(ledger.nodeId()).isPresent() ? "VALIDATOR" : "OBSERVER";
    }

    private byte[] syncs(long nanos) {
        try {
            return ControlCodec.encodeNumbers(SyncProbe.measure(directory, nanos));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] blocks(ControlCodec.Range range, boolean withContent) {
        CanonicalWriter out = new CanonicalWriter(64 << 10);
        for (long height = range.from(); height < range.from() + range.count(); height++) {
            // Read sequentially, to limit memory use and the impact on other readers.
            Optional<FinalBlock> block = ledger.chain().block(height).join();
            if (block.isEmpty() || out.size() > BLOCKS_TARGET) {
                break;
            }
            ControlCodec.write(summary(block.get(), withContent), out);
        }
        return out.toArray();
    }

    /** Summarises a block, recomputing the transaction ids. */
    private static BlockSummary summary(FinalBlock block, boolean withContent) {
        List<BlockSummary.Entry> entries = new ArrayList<>();
        for (int i = 0; i < block.receipts().size(); i++) {
            Transaction body = block.block().transactions().get(i).body();
            entries.add(new BlockSummary.Entry(
                    TransactionCodec.id(body),
                    block.receipts().get(i).succeeded(),
                    withContent
                            ? Optional.of(new BlockSummary.Content(body.sender(), body.call()))
                            : Optional.empty()));
        }
        return new BlockSummary(
                block.height(),
                block.hash(),
                block.block().header().parent(),
                block.block().header().stateRoot(),
                entries);
    }

    private CompletableFuture<byte[]> query(ControlCodec.QueryRequest request) {
        return ledger.state()
                .query(request.contract(), request.query())
                .handle((result, error) -> ControlCodec.encode(error == null ? toResponse(result) : toResponse(error)));
    }

    private static ControlResponse toResponse(QueryResult result) {
        return result instanceof QueryResult.Answer queryResponse
                ? new ControlResponse.Value(queryResponse.at().height(), queryResponse.value())
                : new ControlResponse.Rejected(Rejection.Reason.BAD_CALL, result.toString());
    }

    private static ControlResponse toResponse(Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        return cause instanceof LedgerBusyException
                ? new ControlResponse.Rejected(Rejection.Reason.BUSY, cause.getMessage())
                : new ControlResponse.Indeterminate(cause.toString());
    }

    private CompletableFuture<byte[]> sequences(List<ControlCodec.Lane> lanes) {
        List<CompletableFuture<Long>> numbers = lanes.stream()
                .map(lane -> ledger.state().nextSequence(lane.account(), lane.lane()))
                .collect(Collectors.toList());
        return all(numbers).thenApply(ControlCodec::encodeNumbers);
    }

    private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(
                        ignored -> futures.stream().map(CompletableFuture::join).toList());
    }
}
