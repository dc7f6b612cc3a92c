package org.tallystick.gateway;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.EncodedTransaction;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.gateway.Documents.LaneState;
import org.tallystick.gateway.Documents.Prepared;
import org.tallystick.gateway.Documents.Standing;
import org.tallystick.gateway.Documents.TransactionDocument;
import org.tallystick.gateway.Route.Worker;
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
import org.tallystick.schema.ValueJson;

/** Prepares and submits transactions. The gateway has no keys: it never signs. */
final class TransactionRoutes {
    private static final long VALID_MS = 120_000;
    private static final int MAX_PENDING = 5_000;
    private static final int MAX_PENDING_EACH = 1_000;
    private static final int FREE_BYTES = 8 << 10;

    private final Ledger ledger;
    private final WorkBudgets budgets;
    private final Set<Hash> pending = new HashSet<>(); // guarded by this, as what follows
    private final Map<Object, Integer> pendingOf = new HashMap<>();

    TransactionRoutes(Ledger ledger, WorkBudgets budgets) {
        this.ledger = ledger;
        this.budgets = budgets;
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                        "submit POST /v1/transactions",
                        Route.CLIENT,
                        Worker.NONE,
                        TransactionDocument.class,
                        "Submits a signed transaction and waits until it is final; sending it again is harmless",
                        request -> request.size <= FREE_BYTES
                                ? submit(request)
                                : budgets.spend(request.payer, () -> submit(request))),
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
        return ledger.nextSequence(account, lane)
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
                .call(decoder.schema().contract(), decoder.encode((RecordValue) ValueJson.read(type, in.get("call"))))
                .resourceLimit(lane.resourceLimit())
                .build();
        Hash id = TransactionCodec.id(body);
        return new Prepared(
                id,
                TransactionCodec.encodeBody(body),
                Bytes.wrap(TransactionCodec.signingMessage(ledger.chainId(), id)));
    }

    private Object submit(GatewayRequest request) throws MalformedException {
        Map<String, JsonNode> in = request.json().object(Set.of("body", "signatures"));
        SortedMap<PublicKey, Bytes> signatures = new TreeMap<>();
        for (JsonNode one : in.get("signatures").list(AccountRecord.MAX_KEYS)) {
            TransactionSignature read = (TransactionSignature) ValueJson.read(FieldType.Basic.SIGNATURE, one);
            signatures.put(read.key(), read.signature());
        }
        CanonicalWriter out = new CanonicalWriter(request.size / 2)
                .raw(Bytes.fromHex(in.get("body").text()))
                .u8(signatures.size());
        signatures.forEach((key, signature) -> out.publicKey(key).raw(signature));
        EncodedTransaction signed = TransactionCodec.decode(out.toBytes());
        if (!begin(signed.id(), request.payer)) {
            return indeterminate(signed.id(), "it is pending");
        }
        request.transaction = Optional.of(signed.id());
        long before = ledger.head().height();
        return ledger.submit(signed.transaction())
                .whenComplete((result, fault) -> end(signed.id(), request.payer))
                .thenApply(result -> {
                    if (result instanceof SubmitResult.Rejected rejected) {
                        Rejection why = rejected.rejection();
                        int status =
                                why.reason() == Rejection.Reason.SEQUENCE_TAKEN ? 409 : why.isTransient() ? 503 : 422;
                        throw new HttpProblem(status, why.reason().name(), why.message());
                    } else if (result instanceof SubmitResult.Dropped dropped) {
                        throw new HttpProblem(409, "DROPPED", dropped.reason());
                    } else if (result instanceof SubmitResult.Indeterminate unknown) {
                        return indeterminate(signed.id(), unknown.reason());
                    }
                    Receipt receipt = result.receiptOrThrow();
                    if (receipt.height() <= before) { // a replay
                        budgets.charge(request.payer, 5 + request.size / 16_000.0);
                    }
                    return new DocumentMaker(ledger)
                            .transaction(signed.transaction().body(), receipt, Optional.empty());
                });
    }

    /** A request stays in memory until its transaction ends, also when the client has gone; so one waits for each. */
    private synchronized boolean begin(Hash id, Object payer) {
        if (pending.contains(id)) {
            return false;
        } else if (pending.size() == MAX_PENDING || pendingOf.getOrDefault(payer, 0) == MAX_PENDING_EACH) {
            throw HttpProblem.busy(
                    "at most " + MAX_PENDING + " transactions are pending, and " + MAX_PENDING_EACH + " of one client");
        }
        pendingOf.merge(payer, 1, Integer::sum);
        return pending.add(id);
    }

    private synchronized void end(Hash id, Object payer) {
        pending.remove(id);
        pendingOf.compute(payer, (same, count) -> count == 1 ? null : count - 1);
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
