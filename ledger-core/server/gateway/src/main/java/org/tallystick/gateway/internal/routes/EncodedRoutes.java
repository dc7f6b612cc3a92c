package org.tallystick.gateway.internal.routes;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.api.ProvenQuery;
import org.tallystick.api.QueryBatch;
import org.tallystick.api.QueryResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.attachments.PartyRecords.FindParties;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.client.remote.QueryBatchCodec;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.contract.ReleaseRules;
import org.tallystick.internal.common.schema.BuiltInVersions;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.support.internal.Throwables;

/**
 * The binary routes of the remote Java client, with the bodies of {@link WireCodec}. {@link SubmitRoute} and
 * {@link StreamRoutes} have the rest. They need the same scopes as their JSON counterparts, except that a sender may see its
 * own transactions.
 */
public final class EncodedRoutes {
    static final String PREFIX = "/v1/encoded/";

    /** The code with which the node reverts a query that reaches its limit. */
    private static final String OUT_OF_RESOURCES = "out-of-resources";

    private final Ledger ledger;
    private final WorkBudgets budgets;
    private final ReaderAuthorizer authorizer;
    /** Used only on the query worker. */
    private final QueryDeadline deadline;

    public EncodedRoutes(
            Ledger ledger, WorkBudgets budgets, ReaderAuthorizer authorizer, ContractRoutes contractRoutes) {
        this.budgets = budgets;
        this.ledger = ledger;
        this.authorizer = authorizer;
        this.deadline = contractRoutes.deadline();
    }

    public List<Route> routes() {
        return List.of(
                get("ledger", "getEncodedLedger", "the genesis, the parameters and the schemas")
                        .respondBytes(request -> description()),
                get("head", "getEncodedHead", "the latest block, and the first one retained")
                        .respondBytes(request ->
                                body(ledger, out -> out.u64(ledger.chain().firstRetained()))),
                get("lanes/{account}/{lane}", "getEncodedLane", "the next sequence number of a lane")
                        .on(RouteWorker.INLINE)
                        .respondAsync(ResponseFormat.BINARY, this::lane),
                get("transactions/{id}", "getEncodedStatus", "the status of a transaction")
                        .respondBytes(this::status),
                post("quotes", "quoteEncoded", "estimates the fee of a call (experimental)")
                        .on(RouteWorker.QUERIES)
                        .respondBytes(this::quote),
                post("queries/{contract}/{name}", "queryEncoded", "queries a smart contract")
                        .access(RouteAccess.CONTRACT)
                        .on(RouteWorker.QUERIES)
                        .respondBytes(this::query),
                post("query-batches/{contract}/{name}", "queryEncodedBatch", "runs several queries, with one proof")
                        .access(RouteAccess.CONTRACT)
                        .on(RouteWorker.QUERIES)
                        .respondBytes(this::queryBatch),
                post("history/{contract}/{name}", "getEncodedHistory", "the changes of one key of a table")
                        .access(RouteAccess.HISTORY)
                        .respondBytes(this::history),
                post("history/{contract}/{name}/value", "getEncodedValueAsOf", "an earlier value of one key of a table")
                        .access(RouteAccess.HISTORY)
                        .respondBytes(this::valueAsOf),
                post("proofs", "proveEncoded", "proves anything but the result of a query")
                        .respondBytes(this::prove),
                post("query-proofs", "proveEncodedQuery", "proves the result of a query")
                        .on(RouteWorker.QUERIES)
                        .respondBytes(this::proveQuery),
                post("party-proofs", "proveEncodedParties", "proves which nodes may receive the reader's private data")
                        .access(RouteAccess.SIGNED_IN_CLIENT)
                        .on(RouteWorker.QUERIES)
                        .respondBytes(this::proveParties),
                post("sequence-proofs", "proveEncodedSequence", "proves which transaction has used a sequence number")
                        .respondBytes(this::proveSequence));
    }

    private static Route.RouteBuilder get(String path, String id, String summary) {
        return describe(Route.get(PREFIX + path), id, summary);
    }

    private static Route.RouteBuilder post(String path, String id, String summary) {
        return describe(Route.post(PREFIX + path), id, summary).accepts(byte[].class);
    }

    private static Route.RouteBuilder describe(Route.RouteBuilder route, String id, String summary) {
        return route.id(id)
                .summary("For the Java client: " + summary)
                .access(RouteAccess.CLIENT)
                .on(RouteWorker.BLOCKS);
    }

    /** Returns a response body: the envelope, and the content. */
    static Bytes body(Ledger ledger, Consumer<CanonicalWriter> content) {
        return body(ledger, revisionOf(ledger), content);
    }

    private static Bytes body(Ledger ledger, long revision, Consumer<CanonicalWriter> content) {
        WireCodec.Envelope envelope = new WireCodec.Envelope(ledger.chainId(), StoredHead.of(ledger), revision);
        return WireCodec.encode(out -> content.accept(out.part(start -> WireCodec.write(envelope, start))));
    }

    /** Epochs and versions only grow, so their sum changes whenever one of them does. */
    private static long revisionOf(Ledger ledger) {
        long revision = ledger.config().epoch();
        for (SchemaDecoder decoder : ledger.state().schemas().values()) {
            revision += decoder.schema().version();
        }
        return revision;
    }

    private Bytes description() {
        long revision = revisionOf(ledger); // first, so that a concurrent change makes the client ask again
        List<ContractSchema> schemas = ledger.state().schemas().values().stream()
                .map(SchemaDecoder::schema)
                .toList();
        WireCodec.LedgerDescription description =
                new WireCodec.LedgerDescription(ledger.genesis(), ledger.config(), schemas);
        return body(ledger, revision, out -> WireCodec.write(description, out));
    }

    private CompletableFuture<GatewayResponse> lane(AuthorizedRequest request) {
        AccountId account = AccountId.fromHex(request.parameters().get("account"));
        long lane = request.parameters().number("lane", 0, Transaction.MAX_LANE).orElseThrow();
        long height = StoredHead.of(ledger).height();
        return authorizer
                .authorizeSender(request, account)
                .thenCompose(allowed -> ledger.state().nextSequence(account, (int) lane))
                .thenApply(sequence -> {
                    WireCodec.LanePosition position = new WireCodec.LanePosition(height, sequence);
                    return GatewayResponse.ok(MediaTypes.BINARY, body(ledger, out -> WireCodec.write(position, out)));
                });
    }

    /** An id can be computed from a guess, so the transactions that a client may not see look like absent ones. */
    private Bytes status(AuthorizedRequest request) {
        Hash id = Hash.fromHex(request.parameters().get("id"));
        TransactionStatus status = authorizer.mayRead(request, AccessScope.ALL) || isSentByReader(id, request)
                ? ledger.chain().status(id).join()
                : new TransactionStatus.Unknown();
        return body(ledger, out -> WireCodec.write(status, out));
    }

    private boolean isSentByReader(Hash id, AuthorizedRequest request) {
        return request.reader().isPresent()
                && ledger.chain()
                        .transaction(id)
                        .join()
                        .map(signed -> signed.body().sender())
                        .equals(request.reader());
    }

    private Bytes quote(AuthorizedRequest request) throws MalformedException {
        WireCodec.QuotedCall call = CanonicalReader.whole(request.takeBytes(), "call", WireCodec::readQuotedCall);
        Optional<Fee.Quote> quote =
                new FeeQuotes(ledger, authorizer).quote(request, call.sender(), call.contract(), call.call());
        return body(ledger, out -> WireCodec.writeQuote(quote, out));
    }

    private Bytes query(AuthorizedRequest request) throws InterruptedException, ExecutionException {
        QueryResult result = runQuery(request);
        chargeIfAborted(request, result);
        return body(ledger, out -> WireCodec.write(result, out));
    }

    private void chargeIfAborted(AuthorizedRequest request, QueryResult result) {
        if (result instanceof QueryResult.Reverted reverted && reverted.code().equals(OUT_OF_RESOURCES)) {
            request.progress().markWasted();
            budgets.charge(request.payer(), WorkBudgets.QUERY_PENALTY_MILLIS);
        }
    }

    private QueryResult runQuery(AuthorizedRequest request) throws InterruptedException, ExecutionException {
        ContractId contract = new ContractId(request.parameters().get("contract"));
        Bytes query = request.takeBytes();
        SchemaDecoder decoder = ledger.state().schemas().get(contract.name());
        if (decoder == null) {
            return new QueryResult.Reverted("unknown-contract", ReleaseRules.describeMissing(contract.name()));
        }
        try {
            requireNamedQuery(request, decoder, query);
        } catch (MalformedException e) {
            int version = decoder.schema().version();
            return new QueryResult.Reverted(
                    "malformed-query", BuiltInVersions.describeUnreadQuery(contract.name(), version, e.getMessage()));
        }
        try {
            return deadline.await(
                    kindOf(request),
                    () -> ledger.state().asReader(request.readerForContracts()).query(contract, query));
        } catch (HttpProblem problem) {
            return asRevert(problem);
        }
    }

    /** The path has selected the scope, so the body must be the query that the path names. */
    private static void requireNamedQuery(AuthorizedRequest request, SchemaDecoder decoder, Bytes query)
            throws MalformedException {
        if (!decoder.query(query).type().name().equals(request.parameters().get("name"))) {
            throw HttpProblem.malformed("the body is not the query that the path names");
        }
    }

    private static String kindOf(AuthorizedRequest request) {
        return "query " + AccessScope.ofContract(request.parameters()).path();
    }

    /** The proof discloses all that the queries have read, so the client needs the scope of each namespace in it. */
    private Bytes queryBatch(AuthorizedRequest request)
            throws MalformedException, InterruptedException, ExecutionException {
        QueryBatchCodec.BatchRequest wanted =
                CanonicalReader.whole(request.takeBytes(), "request", QueryBatchCodec::readRequest);
        QueryBatch batch = runBatch(request, wanted);
        batch.results().forEach(result -> result.ifPresent(present -> chargeIfAborted(request, present)));
        batch.proof().ifPresent(proof -> requireNamespaces(request, namespacesIn(proof), new HashSet<>()));
        return body(ledger, out -> QueryBatchCodec.write(batch, out));
    }

    /** Gives no results if it cannot tell which query is at fault. The client then sends each alone. */
    private QueryBatch runBatch(AuthorizedRequest request, QueryBatchCodec.BatchRequest wanted)
            throws MalformedException, InterruptedException, ExecutionException {
        QueryBatch unserved =
                new QueryBatch(Collections.nCopies(wanted.queries().size(), Optional.empty()), Optional.empty());
        ContractId contract = new ContractId(request.parameters().get("contract"));
        SchemaDecoder decoder = ledger.state().schemas().get(contract.name());
        if (decoder == null) {
            return unserved;
        }
        for (Bytes query : wanted.queries()) {
            requireNamedQuery(request, decoder, query);
        }
        try {
            return deadline.await(
                    kindOf(request),
                    () -> ledger.state()
                            .queryBatch(request.readerForContracts(), contract, wanted.queries(), wanted.proof()));
        } catch (HttpProblem problem) {
            chargeIfAborted(request, asRevert(problem));
            return unserved;
        }
    }

    /** A client would retry a timeout, and pay the penalty each time. Throws any other problem. */
    private static QueryResult.Reverted asRevert(HttpProblem problem) {
        if (problem.status() != HttpStatus.GATEWAY_TIMEOUT) {
            throw problem;
        }
        return new QueryResult.Reverted(OUT_OF_RESOURCES, problem.getMessage() + "; narrow the query");
    }

    private Bytes history(AuthorizedRequest request) throws MalformedException {
        ContractId contract = new ContractId(request.parameters().get("contract"));
        String table = request.parameters().get("name");
        HistoryQuery<Bytes> query = CanonicalReader.whole(
                request.takeBytes(), "request", in -> WireCodec.readHistoryQuery(in, contract, table));
        WireCodec.HistoryAnswer answer = ledger.history(
                        query.allowPartial()) // the client checks the gaps, and may ask another gateway
                .thenApply(page -> new WireCodec.HistoryAnswer(Optional.of(page), false, ""))
                .exceptionally(thrown -> {
                    Throwable cause = Throwables.unwrap(thrown);
                    boolean isLost = cause instanceof HistoryMismatchException;
                    if (!isLost && !(cause instanceof IllegalArgumentException)) {
                        throw new CompletionException(cause);
                    }
                    return new WireCodec.HistoryAnswer(Optional.empty(), isLost, cause.getMessage());
                })
                .join();
        return body(ledger, out -> WireCodec.write(answer, out));
    }

    private Bytes valueAsOf(AuthorizedRequest request) throws MalformedException {
        WireCodec.AsOfRequest wanted =
                CanonicalReader.whole(request.takeBytes(), "request", WireCodec::readAsOfRequest);
        ContractId contract = new ContractId(request.parameters().get("contract"));
        HistoryQuery<Bytes> key =
                HistoryQuery.encoded(contract, request.parameters().get("name"), wanted.key());
        WireCodec.AsOfAnswer answer = ledger.valueAsOf(key, wanted.asOf())
                .thenApply(value -> new WireCodec.AsOfAnswer(value, Optional.empty()))
                .exceptionally(thrown -> {
                    Throwable cause = Throwables.unwrap(thrown);
                    if (cause instanceof HistoryUnavailableException || cause instanceof IllegalArgumentException) {
                        return new WireCodec.AsOfAnswer(Optional.empty(), Optional.of((RuntimeException) cause));
                    }
                    throw new CompletionException(cause);
                })
                .join();
        return body(ledger, out -> WireCodec.write(answer, out));
    }

    private Bytes prove(AuthorizedRequest request) throws MalformedException {
        ProofRequest wanted = CanonicalReader.whole(request.takeBytes(), "request", WireCodec::readProofRequest);
        authorizer.requireRead(request, scopeOf(wanted.subject(), request));
        return proofBody(ledger.prove(wanted).join());
    }

    private AccessScope scopeOf(Subject subject, AuthorizedRequest request) {
        if (subject instanceof Subject.AnswerTo) {
            throw HttpProblem.malformed("send the proof request for a query to " + PREFIX + "query-proofs");
        } else if (subject instanceof Subject.ValueOf value) {
            return AccessScope.ofNamespace(value.space());
        }
        boolean isForAnyClient = subject instanceof Subject.Epochs
                || subject instanceof Subject.HistoryOf
                || subject instanceof Subject.SchemasAt
                || (subject instanceof Subject.TransactionWith sent && isSentByReader(sent.id(), request))
                || (subject instanceof Subject.ReceiptOf receipt && isSentByReader(receipt.id(), request));
        return isForAnyClient ? AccessScope.CLIENT : AccessScope.ALL;
    }

    /** The proof discloses all that the query has read, so the client needs the scope of each namespace in it. */
    private Bytes proveQuery(AuthorizedRequest request)
            throws MalformedException, InterruptedException, ExecutionException {
        ProofRequest wanted = CanonicalReader.whole(request.takeBytes(), "request", WireCodec::readQueryProofRequest);
        if (!(wanted.subject() instanceof Subject.AnswerTo answer)) {
            throw HttpProblem.malformed("send other proof requests to " + PREFIX + "proofs");
        }
        String contract = answer.contract().name();
        Set<String> allowed = new HashSet<>();
        requireNamespaces(
                request,
                Stream.concat(Stream.of(contract), wanted.furtherKeys().stream().map(Subject.ValueOf::space)),
                allowed);
        if (!ledger.state().schemas().containsKey(contract)
                && ledger.state().versions(answer.contract()).join().isEmpty()) {
            return proofBody(new ProofResult.Unknown(ReleaseRules.describeMissing(contract)));
        }
        String kind = "proof of a query of " + contract + nameOf(answer);
        if (request.head().headers().find(WireCodec.WITH_RESULT_HEADER).isEmpty()) {
            ProofResult result = deadline.await(kind, () -> ledger.prove(wanted));
            requireNamespaces(request, namespacesIn(result), allowed);
            return proofBody(result);
        }
        ProvenQuery proven = proveAsReader(request, kind, wanted);
        chargeIfAborted(request, proven.result());
        requireNamespaces(request, namespacesIn(proven.proof()), allowed);
        return provenBody(proven);
    }

    /** An admitted account needs no right to read for this proof, which has the member directory and its own membership. */
    private Bytes proveParties(AuthorizedRequest request)
            throws MalformedException, InterruptedException, ExecutionException {
        ProofRequest wanted = CanonicalReader.whole(request.takeBytes(), "request", WireCodec::readQueryProofRequest);
        AccountId reader = request.reader().orElseThrow();
        new ActiveSchemas(ledger).require(AttachmentsContract.ID.name());
        boolean isOwnQuery = wanted.furtherKeys().isEmpty()
                && wanted.subject() instanceof Subject.AnswerTo answer
                && answer.contract().equals(AttachmentsContract.ID)
                && ledger.state().codec(FindParties.class).query(answer.query()) instanceof FindParties find
                && find.sender().equals(reader);
        if (!isOwnQuery) {
            throw HttpProblem.malformed("expected the query FindParties of the signed-in account");
        }
        authorizer.requireAdmitted(reader);
        return provenBody(proveAsReader(request, "proof of parties", wanted));
    }

    private Bytes provenBody(ProvenQuery proven) {
        return body(ledger, out -> {
            WireCodec.write(proven.proof(), out);
            WireCodec.write(proven.result(), out);
        });
    }

    /** Returns a suffix with the name of a query, so that one which hangs does not block the others of its contract. */
    private String nameOf(Subject.AnswerTo answer) {
        SchemaDecoder decoder = ledger.state().schemas().get(answer.contract().name());
        try {
            return decoder == null
                    ? ""
                    : "/" + decoder.query(answer.query()).type().name();
        } catch (MalformedException e) {
            return "";
        }
    }

    private ProvenQuery proveAsReader(AuthorizedRequest request, String kind, ProofRequest wanted)
            throws InterruptedException, ExecutionException {
        try {
            return deadline.await(kind, () -> ledger.state().proveQuery(request.readerForContracts(), wanted));
        } catch (HttpProblem problem) {
            QueryResult.Reverted timeout = asRevert(problem);
            return new ProvenQuery(new ProofResult.Unknown(timeout.message()), timeout);
        }
    }

    private static Stream<String> namespacesIn(ProofResult result) {
        return result instanceof ProofResult.Created created ? namespacesIn(created.proof()) : Stream.empty();
    }

    private static Stream<String> namespacesIn(Proof proof) {
        return proof.claims().stream()
                .flatMap(claim -> claim instanceof Claim.Held held ? Stream.of(held.space()) : Stream.empty());
    }

    /** @param allowed the namespaces that have been checked, to which these are added */
    private void requireNamespaces(AuthorizedRequest request, Stream<String> namespaces, Set<String> allowed) {
        for (String space : namespaces.toList()) {
            if (allowed.add(space)) {
                authorizer.requireRead(request, AccessScope.ofNamespace(space));
            }
        }
    }

    /**
     * A client may sign a call again only once it has this proof. The request's valid signatures show that it may see the
     * transaction that competed with its own, or the lane in which its own has expired.
     */
    private Bytes proveSequence(AuthorizedRequest request) throws MalformedException {
        WireCodec.SequenceSearch search =
                CanonicalReader.whole(request.takeBytes(), "request", WireCodec::readSequenceSearch);
        Transaction own = search.transaction().body();
        if (!authorizer.isSignedBySender(EncodedTransaction.of(search.transaction()))) {
            throw HttpProblem.malformed("the transaction is not signed with the current keys of its sender");
        }
        boolean hasExpired = ledger.head().timestamp().toEpochMilli() > own.validUntil();
        if (ledger.state().nextSequence(own.sender(), own.lane()).join() <= own.sequence()) {
            Subject lane = new Subject.ValueOf(StateKeys.LEDGER, StateKeys.lane(own.sender(), own.lane()));
            return proofBody(
                    hasExpired
                            ? prove(lane, search)
                            : new ProofResult.NotFinalYet("no final transaction has used the sequence number"));
        }
        Hash ownId = TransactionCodec.id(own);
        Optional<Hash> user = ledger.chain().status(ownId).join() instanceof TransactionStatus.Final
                ? Optional.of(ownId)
                : findRival(search);
        return proofBody(user.map(id -> prove(new Subject.TransactionWith(id), search))
                .orElseGet(() -> new ProofResult.Unknown("the sequence number was not used in the blocks searched")));
    }

    private ProofResult prove(Subject subject, WireCodec.SequenceSearch search) {
        return ledger.prove(new ProofRequest(
                        subject, search.proof().sinceEpoch(), search.proof().links()))
                .join();
    }

    private Optional<Hash> findRival(WireCodec.SequenceSearch search) {
        long fromHeight = search.fromHeight();
        long blocks = Math.min(WireCodec.BLOCKS_PER_SEARCH, ledger.head().height() - fromHeight + 1);
        for (long i = 0; i < blocks; i++) {
            Optional<Hash> found = ledger.chain()
                    .block(fromHeight + i)
                    .join()
                    .flatMap(block -> block.block().transactions().stream()
                            .map(SignedTransaction::body)
                            .filter(search::hasSameSequence)
                            .findFirst()
                            .map(TransactionCodec::id));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Bytes proofBody(ProofResult result) {
        return body(ledger, out -> WireCodec.write(result, out));
    }
}
