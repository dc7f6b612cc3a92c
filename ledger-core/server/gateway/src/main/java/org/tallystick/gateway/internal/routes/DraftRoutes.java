package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Documents.BatchDraft;
import org.tallystick.gateway.internal.response.Documents.Draft;
import org.tallystick.gateway.internal.response.Documents.LaneState;
import org.tallystick.gateway.internal.response.Documents.Prepared;
import org.tallystick.gateway.internal.response.Documents.PreparedFee;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.internal.client.CallDefaults;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.spi.runtime.NodeRuntime;

/** Routes that help a client build a transaction. The gateway has no keys and never signs. */
public final class DraftRoutes {
    /** How long a transaction stays valid, unless half of the ledger's maximum is shorter. */
    private static final Duration VALIDITY = Duration.ofMinutes(2);

    private final Ledger ledger;
    private final ActiveSchemas schemas;
    private final FeeQuotes quotes;
    private final ReaderAuthorizer authorizer;
    private final DraftLanes lanes;
    private final DraftVariation variation;

    public DraftRoutes(Ledger ledger, ReaderAuthorizer authorizer, NodeRuntime runtime, CacheShares caches) {
        this.lanes = new DraftLanes(new LedgerLaneReader(ledger), runtime::nanoTime, caches);
        this.variation = new DraftVariation(runtime.random());
        this.authorizer = authorizer;
        this.ledger = ledger;
        this.schemas = new ActiveSchemas(ledger);
        this.quotes = new FeeQuotes(ledger, authorizer);
    }

    DraftLanes lanes() {
        return lanes;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/accounts/{account}/lanes/{lane}")
                        .id("getLane")
                        .summary(
                                "For a client that encodes its own transactions: the values for the next one in a lane, modulo the number of lanes")
                        .access(RouteAccess.CLIENT)
                        .on(RouteWorker.INLINE)
                        .respondAsync(ResponseFormat.json(LaneState.class), this::lane),
                Route.post("/v1/contracts/{contract}/calls/{name}")
                        .id("prepare")
                        .summary(
                                "Encodes a call as a new transaction, for a client that trusts this gateway; sign the message, then submit")
                        .describedForEach(ContractMember.CALL)
                        .access(RouteAccess.CLIENT)
                        .on(quotes.workerOfDrafts())
                        .respondJson(Prepared.class, this::prepare),
                Route.post("/v1/batches")
                        .id("prepareBatch")
                        .summary("Encodes several calls as one atomic transaction; sign the message, then submit")
                        .accepts(BatchDraft.class)
                        .access(RouteAccess.CLIENT)
                        .on(quotes.workerOfDrafts())
                        .respondJson(Prepared.class, this::prepareAll),
                quotes.route());
    }

    private CompletableFuture<GatewayResponse> lane(AuthorizedRequest request) {
        AccountId account = AccountId.fromHex(request.parameters().get("account"));
        long lane = request.parameters().number("lane", 0, Transaction.MAX_LANE).orElseThrow();
        return authorizer
                .authorizeSender(request, account)
                .thenCompose(allowed -> laneState(account, (int) lane))
                .thenApply(state -> GatewayResponse.json(HttpStatus.OK, state));
    }

    private CompletableFuture<LaneState> laneState(AccountId account, int requestedLane) {
        Parameters limits = ledger.config().parameters();
        int lane = requestedLane % limits.maxLanes();
        Instant validUntil = validUntil();
        long resourceLimit = variation.resourceLimit(limits.maxResourceLimit());
        return ledger.state()
                .nextSequence(account, lane)
                .thenApply(sequence -> new LaneState(lane, sequence, validUntil, resourceLimit));
    }

    private Duration validity() {
        long lifetime = ledger.config().parameters().maxTransactionLifetimeMs();
        return Duration.ofMillis(Math.min(VALIDITY.toMillis(), lifetime / 2));
    }

    private Instant validUntil() {
        return ledger.now().plus(validity());
    }

    /** The body of the request is a {@link Draft}. */
    private Prepared prepare(AuthorizedRequest request) throws MalformedException {
        SchemaDecoder decoder = schemas.require(request.parameters().get("contract"));
        RecordType callType = callType(decoder, request.parameters().get("name"));
        Map<String, JsonNode> draft = membersOfDraft(request.takeJson(), "call");
        return prepared(request, draft, decoder.schema().contract(), encode(decoder, callType, draft.get("call")));
    }

    /** The body of the request is a {@link BatchDraft}. */
    private Prepared prepareAll(AuthorizedRequest request) throws MalformedException {
        Map<String, JsonNode> draft = membersOfDraft(request.takeJson(), "calls");
        List<BatchContract.Part> parts = new ArrayList<>();
        for (JsonNode json : draft.get("calls").list(BatchContract.MAX_CALLS)) {
            Map<String, JsonNode> part = json.object(Set.of("contract", "name", "value"));
            SchemaDecoder decoder = schemas.require(part.get("contract").text());
            Bytes call = encode(decoder, callType(decoder, part.get("name").text()), part.get("value"));
            parts.add(new BatchContract.Part(decoder.schema().contract().name(), call));
        }
        return prepared(request, draft, BatchContract.ID, new BatchContract.Batch(parts).encode());
    }

    private static RecordType callType(SchemaDecoder decoder, String name) {
        return ActiveSchemas.operation(decoder.schema().calls(), name).type();
    }

    private static Bytes encode(SchemaDecoder decoder, RecordType type, JsonNode fields) throws MalformedException {
        return decoder.encode(JsonValueReader.readWithDefaults(
                type, fields, CallDefaults.of(decoder.schema().contract(), type)));
    }

    private Prepared prepared(AuthorizedRequest request, Map<String, JsonNode> draft, ContractId contract, Bytes call)
            throws MalformedException {
        AccountId sender = AccountId.fromHex(draft.get("sender").text());
        authorizer.requireSender(request, sender);
        authorizer.relayRefusal(request, sender).ifPresent(refusal -> {
            throw HttpProblem.rejected(refusal);
        });
        OptionalInt lane = laneOf(draft);
        // A draft that names its lane may replace a pending transaction, and must then not expire earlier.
        Instant validUntil = lane.isPresent() ? validUntil() : variation.validUntil(validUntil(), validity());
        Transaction.Builder builder = Transaction.builder(ledger.chainId(), sender)
                .laneAndSequence(0, 0) // until the draft is known to be valid
                .validUntil(validUntil)
                .call(contract, call)
                .resourceLimit(
                        variation.resourceLimit(ledger.config().parameters().maxResourceLimit()));
        JsonNode key = draft.get("idempotencyKey");
        if (key != null) {
            builder.idempotencyKey(key.create(() -> Transaction.requireIdempotencyKey(key.text())));
        }
        quotes.offer(request, builder, draft.get("fee"), variation);
        requireKeyIfIntended(request, builder.build());
        boolean isBySender = request.reader().equals(Optional.of(sender));
        Transaction body = lanes.assign(
                new DraftLanes.LaneRequest(sender, request.payer(), isBySender, lane, validity()), builder);
        Hash id = TransactionCodec.id(body);
        Bytes message = Bytes.wrap(TransactionCodec.signingMessage(ledger.chainId(), id));
        Optional<Bytes> ofSponsor =
                body.sponsor().map(sponsor -> Bytes.wrap(TransactionCodec.sponsorMessage(ledger.chainId(), id)));
        return new Prepared(
                id,
                TransactionCodec.encodeBody(body),
                message,
                body.fee().map(fee -> new PreparedFee(fee.max().units(), ofSponsor)));
    }

    /** Other APIs take the key as a header. Here it must be signed, and ignoring the header would let a call run twice. */
    static void requireKeyIfIntended(AuthorizedRequest request, Transaction body) {
        if (body.idempotencyKey().isEmpty()
                && request.head().headers().find("idempotency-key").isPresent()) {
            throw HttpProblem.malformed(
                    "the header Idempotency-Key has no effect; put \"idempotencyKey\" into the draft of the call");
        }
    }

    private static Map<String, JsonNode> membersOfDraft(JsonNode json, String content) throws MalformedException {
        return members(json, Set.of("sender", content), Set.of("lane", "fee", "idempotencyKey"));
    }

    /** Returns an object's members, omitting optional members that are null; empty if the object is absent. */
    static Map<String, JsonNode> members(JsonNode json, Set<String> required, Set<String> optional)
            throws MalformedException {
        if (json == null) {
            return Map.of();
        }
        Set<String> present = json.members().keySet();
        Set<String> names = new TreeSet<>(optional);
        names.addAll(required);
        if (names.containsAll(present)) { // otherwise the error lists the optional names too
            names.removeIf(name -> optional.contains(name) && !present.contains(name));
        }
        Map<String, JsonNode> members = new HashMap<>(json.object(names));
        members.entrySet()
                .removeIf(member ->
                        optional.contains(member.getKey()) && member.getValue().isNull());
        return members;
    }

    private static OptionalInt laneOf(Map<String, JsonNode> draft) throws MalformedException {
        JsonNode lane = draft.get("lane");
        return lane == null ? OptionalInt.empty() : OptionalInt.of(lane.natural());
    }
}
