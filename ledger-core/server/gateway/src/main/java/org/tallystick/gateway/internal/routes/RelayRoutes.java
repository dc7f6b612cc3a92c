package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.ballot.PollExport;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.gateway.internal.access.WebOrigins;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.RequestParameters;
import org.tallystick.gateway.internal.response.Documents.BallotAnswer;
import org.tallystick.gateway.internal.response.Documents.EncodedGenesis;
import org.tallystick.gateway.internal.response.Documents.OtherRelays;
import org.tallystick.gateway.internal.response.Documents.PollIds;
import org.tallystick.gateway.internal.response.Documents.SchemaList;
import org.tallystick.gateway.internal.response.Download;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Bytes;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The public routes of a {@link Relay}, for voters and auditors: poll proofs, ballot submission and the election record.
 * Nothing else of the ledger is exposed except its genesis. No route authenticates, and none rejects a request for an exhausted
 * budget, since many voters can share an address with an attacker. Thread-safe.
 */
public final class RelayRoutes {
    /** The path prefix of a relay. */
    public static final String PREFIX = "/relay";

    private static final String POLL = "/polls/{poll}";
    private static final String TAR = "application/x-tar";

    private final Ledger ledger;
    private final Relay relay;
    private final ProofRoutes proofs;
    private final ContractCodec codec = new Poll().codec();
    private final GatewayResponse genesis;

    public RelayRoutes(Ledger ledger, Relay relay) {
        this.ledger = ledger;
        this.relay = relay;
        this.proofs = new ProofRoutes(ledger);
        Bytes encoded = GenesisCodec.encode(ledger.genesis().withoutClasses());
        this.genesis = GatewayResponse.json(HttpStatus.OK, new EncodedGenesis(ledger.chainId(), encoded));
    }

    /** The URLs of the other relays, each with the prefix and without a trailing slash. */
    public List<String> others() {
        return relay.others().stream()
                .map(gateway -> WebOrigins.normalize(gateway).toString().replaceFirst("/$", "") + PREFIX)
                .toList();
    }

    public List<Route> routes() {
        List<Route> all = new ArrayList<>(pollRoutes());
        all.addAll(clientRoutes());
        return all;
    }

    private List<Route> pollRoutes() {
        List<String> others = others();
        return List.of(
                get("/others", "listOtherRelays", "The relays to try when this one fails")
                        .access(RouteAccess.PUBLIC)
                        .on(RouteWorker.INLINE)
                        .respondJson(OtherRelays.class, request -> withCheckpoint(others)),
                get("/polls", "listPolls", "The ids of the polls, at most 1,000 after the one given")
                        .query("after")
                        .respondJson(PollIds.class, request -> polls(request.parameters())),
                Route.post(PREFIX + POLL + "/ballots")
                        .id("castBallot")
                        .summary("Casts a binary ballot and waits until it is final; idempotent")
                        .accepts(byte[].class)
                        .access(RouteAccess.OPEN)
                        .on(RouteWorker.BALLOTS)
                        .respondAsync(ResponseFormat.json(BallotAnswer.class), this::cast),
                get(POLL + "/voters/{credential}", "proveVoter", "A proof file of what a credential has cast")
                        .query("since", "link")
                        .respondBytes(request -> proveVoter(request.parameters())),
                get(POLL + "/record.proof", "provePoll", "A proof file of a poll's head, terms and election")
                        .query("since", "link")
                        .respondBytes(request -> provePoll(request.parameters())),
                get(POLL + "/record.bel", "exportPoll", "The record of a poll so far, as a Belenios archive")
                        .query("ballots")
                        .on(RouteWorker.DOWNLOADS)
                        .respondAsync(
                                new ResponseFormat(TAR, byte[].class),
                                request -> CompletableFuture.completedFuture(export(request.parameters()))));
    }

    /** A voter has no checkpoint. Without one, former validators could mount a long-range attack through another relay. */
    private OtherRelays withCheckpoint(List<String> others) {
        return new OtherRelays(
                others,
                others.isEmpty()
                        ? Optional.empty()
                        : Optional.of(ledger.governance().checkpoint().toBytes()));
    }

    /** Mirrors the gateway's own paths for polls only, so that the JavaScript client can connect and prove rows. */
    private List<Route> clientRoutes() {
        NodeRoutes node = new NodeRoutes(ledger, false);
        return List.of(
                node.probe(
                        get("/health/live", "getRelayLiveness", "As /health/live"), health -> !health.needsRestart()),
                node.probe(get("/health/ready", "getRelayReadiness", "As /health/ready"), Health::isRunning),
                get("/v1/genesis", "getRelayGenesis", "The genesis, from which proofs are checked")
                        .respond(ResponseFormat.json(EncodedGenesis.class), request -> genesis),
                get("/v1/contracts", "getPollSchema", "The schema of the contract poll")
                        .respondJson(SchemaList.class, request -> schema()),
                get("/v1/proofs/schemas/poll", "provePollSchema", "A proof file of that schema")
                        .query("since", "link")
                        .respondBytes(request -> proofs.prove(
                                ProofRequest.ledgerValue(StateKeys.schema(codec.id())), request.parameters())),
                get("/v1/proofs/epochs", "proveRelayEpochs", "As /v1/proofs/epochs")
                        .query("since", "link")
                        .respondBytes(request -> proofs.prove(ProofRequest.epochs(), request.parameters())),
                get("/v1/proofs/state/poll/{key}", "provePollState", "A proof file of a row of the contract poll")
                        .query("since", "link")
                        .respondBytes(request -> proveRow(request.parameters())));
    }

    private static Route.RouteBuilder get(String path, String id, String summary) {
        return Route.get(PREFIX + path)
                .id(id)
                .summary(summary)
                .access(RouteAccess.OPEN)
                .on(RouteWorker.BLOCKS);
    }

    private PollIds polls(RequestParameters parameters) {
        return new PollIds(relay.polls(parameters.find("after").orElse("")));
    }

    private CompletableFuture<GatewayResponse> cast(AuthorizedRequest request) {
        return relay.cast(request.parameters().get("poll"), request.takeBytes()).thenApply(RelayRoutes::toResponse);
    }

    static GatewayResponse toResponse(Relay.Verdict verdict) {
        if (verdict != Relay.Verdict.RECORDED) {
            throw problem(verdict);
        }
        return GatewayResponse.json(HttpStatus.OK, new BallotAnswer(verdict.name()));
    }

    private static HttpProblem problem(Relay.Verdict verdict) {
        HttpStatus status = switch (verdict) {
            case UNKNOWN_POLL -> HttpStatus.NOT_FOUND;
            case BUSY, STOPPED -> HttpStatus.SERVICE_UNAVAILABLE;
            default -> HttpStatus.UNPROCESSABLE_CONTENT;
        };
        return new HttpProblem(status, verdict.name(), verdict.meaning());
    }

    private Bytes proveVoter(RequestParameters parameters) {
        Bytes credential = Bytes.fromHex(parameters.get("credential"));
        return proveQueryResult(new VoterOf(knownPoll(parameters), credential), parameters);
    }

    private Bytes provePoll(RequestParameters parameters) {
        return proveQueryResult(new OverviewOf(knownPoll(parameters)), parameters);
    }

    private Bytes proveQueryResult(Query<?> query, RequestParameters parameters) {
        return proofs.prove(ProofRequest.answer(codec.id(), codec.encode(query)), parameters);
    }

    private Bytes proveRow(RequestParameters parameters) {
        return proofs.prove(ProofRequest.value(codec.id(), Bytes.fromHex(parameters.get("key"))), parameters);
    }

    private Download export(RequestParameters parameters) {
        String poll = knownPoll(parameters);
        PollExport whole = PollExport.of(ledger, poll).orElseThrow(() -> problem(Relay.Verdict.NOT_OPEN_YET));
        PollExport wanted = parameters
                .number("ballots", 0, Poll.MAX_CREDENTIALS)
                .map(count -> whole.upTo(count.intValue()))
                .orElse(whole);
        return new Download(poll + ".bel", TAR, wanted.open(), wanted.heapBytes());
    }

    private String knownPoll(RequestParameters parameters) {
        String poll = parameters.get("poll");
        if (!relay.hasPoll(poll)) {
            throw problem(Relay.Verdict.UNKNOWN_POLL);
        }
        return poll;
    }

    private SchemaList schema() throws MalformedException {
        SchemaDecoder active = ledger.state().schemas().get(codec.id().name());
        if (active == null) {
            return new SchemaList(List.of());
        }
        return new SchemaList(
                List.of(JsonText.valueOf(JsonText.parse(active.schema().toJson()))));
    }
}
