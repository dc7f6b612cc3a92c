package org.tallystick.gateway.internal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.gateway.internal.Documents.LaneState;
import org.tallystick.gateway.internal.Documents.Prepared;
import org.tallystick.gateway.internal.Documents.Standing;
import org.tallystick.gateway.internal.Documents.TransactionDocument;
import org.tallystick.gateway.internal.Route.Worker;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.schema.JsonValueReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.SchemaDecoder;

/** Prepares and submits transactions. The gateway has no keys: it never signs. */
final class TransactionRoutes {
    private static final long VALID_MS = 120_000;
    private static final String SUBMIT = "submit";
    /** The JSON of a stop or a vote is smaller. */
    private static final int MAX_URGENT_BYTES = 8 << 10;

    private final Ledger ledger;
    private final WorkBudgets budgets;
    private final Readers readers;
    /**
     * The requests that wait, by the hash of their transaction with its signatures. A request leaves when it ends, whatever
     * becomes of its transaction, so there is at most one for each connection.
     */
    private final Map<Hash, Waiter> waiting = new ConcurrentHashMap<>();

    /** @param height of the last block when the request came */
    private record Waiter(GatewayRequest request, Transaction body, long height) {}

    TransactionRoutes(Ledger ledger, WorkBudgets budgets, Readers readers) {
        this.ledger = ledger;
        this.budgets = budgets;
        this.readers = readers;
    }

    /** Whether a request submits a transaction that is small enough to be looked at for a client without budget. */
    static boolean mayBeUrgent(Route route, GatewayRequest request) {
        long announced = Long.parseLong(request.headers.get("content-length", "0"));
        return route.id().equals(SUBMIT) && Math.max(announced, request.size) <= MAX_URGENT_BYTES;
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                        SUBMIT + " POST /v1/transactions",
                        Route.CLIENT,
                        Worker.NONE,
                        TransactionDocument.class,
                        "Submits a signed transaction and waits until it is final; sending it again is harmless",
                        this::submit),
                Route.of(
                        "getLane GET /v1/accounts/{account}/lanes/{lane}",
                        Route.CLIENT,
                        Worker.NONE,
                        LaneState.class,
                        "What the next transaction in a lane needs; the lane counts modulo the ledger's number of lanes",
                        request -> lane(AccountId.fromHex(request.get("account")), (int)
                                request.number("lane", 0, 0, Transaction.MAX_LANE))),
                Route.of(
                        "prepare POST /v1/contracts/{contract}/calls/{name}",
                        Route.CLIENT,
                        Worker.BLOCKS,
                        Prepared.class,
                        "Encodes a call for a client that trusts this gateway; sign the message, then submit",
                        this::prepare));
    }

    private CompletableFuture<LaneState> lane(AccountId account, int wanted) {
        Parameters limits = ledger.config().parameters();
        int lane = wanted % limits.maxLanes();
        Instant until = ledger.now().plusMillis(Math.min(VALID_MS, limits.maxTransactionLifetimeMs() / 2));
        return ledger.state()
                .nextSequence(account, lane)
                .thenApply(next -> new LaneState(lane, next, until, limits.maxResourceLimit()));
    }

    private Prepared prepare(GatewayRequest request) throws MalformedException {
        SchemaDecoder decoder = new DocumentMaker(ledger).decoder(request.get("contract"));
        RecordType type = DocumentMaker.operation(decoder.schema().calls(), request.get("name"))
                .type();
        JsonNode json = request.json();
        JsonNode wanted = json.members().get("lane");
        Map<String, JsonNode> in =
                json.object(wanted == null ? Set.of("sender", "call") : Set.of("sender", "lane", "call"));
        AccountId sender = AccountId.fromHex(in.get("sender").text());
        LaneState lane = lane(sender, wanted == null || wanted.isNull() ? 0 : wanted.natural())
                .join();
        Transaction body = Transaction.builder(ledger.chainId(), sender)
                .place(lane.lane(), lane.sequence())
                .validUntil(lane.validUntil())
                .call(decoder.schema().contract(), decoder.encode((RecordValue)
                        JsonValueReader.read(type, in.get("call"))))
                .resourceLimit(lane.resourceLimit())
                .build();
        Hash id = TransactionCodec.id(body);
        return new Prepared(
                id,
                TransactionCodec.encodeBody(body),
                Bytes.wrap(TransactionCodec.signingMessage(ledger.chainId(), id)));
    }

    private static EncodedTransaction read(GatewayRequest request) throws MalformedException {
        Map<String, JsonNode> in = request.json().object(Set.of("body", "signatures"));
        SortedMap<PublicKey, Bytes> signatures = new TreeMap<>();
        for (JsonNode one : in.get("signatures").list(AccountRecord.MAX_KEYS)) {
            TransactionSignature witness = (TransactionSignature) JsonValueReader.read(FieldType.Basic.SIGNATURE, one);
            signatures.put(witness.key(), witness.signature());
        }
        CanonicalWriter out = new CanonicalWriter(request.size / 2)
                .raw(Bytes.fromHex(in.get("body").text()))
                .u8(signatures.size());
        signatures.forEach((key, signature) -> out.publicKey(key).raw(signature));
        return EncodedTransaction.decode(out.toBytes());
    }

    private CompletableFuture<Object> submit(GatewayRequest request) throws MalformedException {
        EncodedTransaction signed = read(request);
        if (request.hadBudget) {
            return submit(signed, request);
        }
        return readers.isUrgent(signed, request).thenCompose(urgent -> {
            if (!urgent) {
                throw budgets.exhausted();
            }
            return submit(signed, request);
        });
    }

    private CompletableFuture<Object> submit(EncodedTransaction signed, GatewayRequest request) {
        Hash id = signed.id();
        Hash leaf = signed.leaf();
        Waiter waiter =
                new Waiter(request, signed.transaction().body(), ledger.head().height());
        if (waiting.putIfAbsent(leaf, waiter) != null) {
            return CompletableFuture.completedFuture(indeterminate(id, "it is pending"));
        }
        request.answer.whenComplete((answer, fault) -> waiting.remove(leaf, waiter));
        request.transaction = Optional.of(id);
        // The node keeps this callback until the transaction ends, so it refers to nothing but hashes.
        return ledger.relay(signed.transaction(), request.payer.nameAtNode())
                .thenApply(result -> answer(id, waiting.get(leaf), result));
    }

    private Object answer(Hash id, Waiter waiter, SubmitResult result) {
        if (waiter == null) {
            throw HttpProblem.busy("the client has gone");
        } else if (result instanceof SubmitResult.Rejected rejected) {
            Rejection why = rejected.rejection();
            int status = why.reason() == Rejection.Reason.SEQUENCE_TAKEN ? 409 : why.isTransient() ? 503 : 422;
            throw new HttpProblem(status, why.reason().name(), why.message());
        } else if (result instanceof SubmitResult.Dropped dropped) {
            throw new HttpProblem(409, "DROPPED", dropped.reason());
        } else if (result instanceof SubmitResult.Indeterminate unknown) {
            return indeterminate(id, unknown.reason());
        }
        Receipt receipt = result.receiptOrThrow();
        waiter.request().madeFinal = receipt.height() > waiter.height(); // else it is a replay
        return new DocumentMaker(ledger).transaction(waiter.body(), receipt, Optional.empty());
    }

    static HttpAnswer indeterminate(Hash id, String why) {
        return HttpAnswer.json(
                202,
                new TransactionDocument(
                        id,
                        Standing.INDETERMINATE,
                        Optional.of(why + "; submit the same transaction again"),
                        Optional.empty()));
    }
}
