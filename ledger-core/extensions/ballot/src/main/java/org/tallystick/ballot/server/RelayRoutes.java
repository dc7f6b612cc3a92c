package org.tallystick.ballot.server;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.ballot.PollExport;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.spi.AccessRule;
import org.tallystick.gateway.spi.RouteException;
import org.tallystick.gateway.spi.RouteProvider;
import org.tallystick.gateway.spi.RouteRegistry;
import org.tallystick.gateway.spi.RouteRequest;
import org.tallystick.gateway.spi.RouteSpec;
import org.tallystick.gateway.spi.StreamedFile;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The public routes of a {@link Relay} under {@code /relay}, for voters and auditors: poll proofs, ballot submission and the
 * election record. Nothing else of the ledger is exposed except its genesis and health.
 *
 * <p>No route authenticates, and none rejects a request for an exceeded rate limit, since many voters can share an address with
 * an attacker. Thread-safe.
 */
@SuppressWarnings("exports") // the gateway is an optional dependency
public final class RelayRoutes implements RouteProvider {
    private static final String PREFIX = "/relay";
    private static final String POLL = "/polls/{poll}";

    private final Relay relay;
    private final List<URI> others;
    private final ContractCodec codec = new Poll().codec();

    /** The bytes of the genesis, whose hash is the chain id. */
    record EncodedGenesis(Hash chainId, Bytes encoded) {}

    /** The ids of polls, without proof. */
    record PollIds(List<String> polls) {}

    /** The fallback relays and, if there are any, this node's checkpoint for verifying their proofs. */
    record OtherRelays(List<String> relays, Optional<Bytes> checkpoint) {}

    /** The relay's unverified acknowledgement of a ballot. Only the proof of its row shows that the ledger has it. */
    record BallotAnswer(String outcome) {}

    /** The schema of the poll contract, if the ledger has it, in the format of {@code /v1/contracts}. */
    record PollSchemaList(List<Object> contracts) {}

    /**
     * Creates the routes for {@link HttpGateway#routes}.
     *
     * @param relay a service of the gateway's node, registered before the gateway
     * @throws IllegalArgumentException if the URL of another relay is not the address of a gateway
     */
    public RelayRoutes(Relay relay) {
        this.relay = Objects.requireNonNull(relay, "relay");
        this.others = relay.others().stream()
                .map(gateway -> HttpGateway.normalizeAddress(gateway).toString())
                .map(gateway -> URI.create(gateway.replaceFirst("/$", "") + PREFIX))
                .toList();
    }

    @Override
    public String prefix() {
        return PREFIX;
    }

    @Override
    public int maxBodyBytes() {
        return PollRecords.MAX_BALLOT;
    }

    /** A voting page may be hosted anywhere. */
    @Override
    public boolean allowsAnyOrigin() {
        return true;
    }

    /** A voting page fails over to the other relays. */
    @Override
    public List<URI> connectSources() {
        return others;
    }

    @Override
    public boolean makesLedgerVisible() {
        return true;
    }

    @Override
    public void addRoutes(RouteRegistry routes, Ledger ledger) {
        addPollRoutes(routes, ledger);
        addClientRoutes(routes, ledger);
    }

    private void addPollRoutes(RouteRegistry routes, Ledger ledger) {
        get(routes, "/others", "listOtherRelays", "The relays to try when this one fails")
                .onIoThread()
                .respondJson(OtherRelays.class, request -> otherRelays(ledger));
        get(routes, "/polls", "listPolls", "The ids of the polls, at most 1,000 after the one given")
                .query("after", "The last id of the previous page")
                .respondJson(PollIds.class, this::polls);
        routes.post(POLL + "/ballots", "castBallot", "Casts a binary ballot and waits until it is final; idempotent")
                .access(AccessRule.ANYONE)
                .respondJsonAsync(
                        BallotAnswer.class,
                        request -> relay.cast(request.pathParameter("poll"), request.body())
                                .thenApply(RelayRoutes::toResponse));
        get(routes, POLL + "/voters/{credential}", "proveVoter", "A proof file of what a credential has cast")
                .respondProof(this::voterProof);
        get(routes, POLL + "/record.proof", "provePoll", "A proof file of a poll's head, terms and election")
                .respondProof(request -> proofOf(new OverviewOf(knownPoll(request))));
        get(routes, POLL + "/record.bel", "exportPoll", "The record of a poll so far, as a Belenios archive")
                .query("ballots", "Ends the record after this many ballots; default: the whole record")
                .respondFile("application/x-tar", request -> export(ledger, request));
    }

    /** Mirrors the gateway's own paths for polls only, so that the JavaScript client can connect and prove rows. */
    private void addClientRoutes(RouteRegistry routes, Ledger ledger) {
        Bytes genesis = GenesisCodec.encode(ledger.genesis().withoutClasses());
        get(routes, "/health/live", "getRelayLiveness", "As /health/live")
                .respondHealth(health -> !health.needsRestart());
        get(routes, "/health/ready", "getRelayReadiness", "As /health/ready").respondHealth(Health::isRunning);
        get(routes, "/v1/genesis", "getRelayGenesis", "The genesis, from which proofs are checked")
                .respondConstant(new EncodedGenesis(ledger.chainId(), genesis));
        get(routes, "/v1/contracts", "getPollSchema", "The schema of the contract poll")
                .respondJson(PollSchemaList.class, request -> schema(ledger));
        get(routes, "/v1/proofs/schemas/poll", "provePollSchema", "A proof file of that schema")
                .respondProof(request -> ProofRequest.ledgerValue(StateKeys.schema(codec.id())));
        get(routes, "/v1/proofs/epochs", "proveRelayEpochs", "As /v1/proofs/epochs")
                .respondProof(request -> ProofRequest.epochs());
        get(routes, "/v1/proofs/state/poll/{key}", "provePollState", "A proof file of a row of the contract poll")
                .respondProof(request -> ProofRequest.value(codec.id(), Bytes.fromHex(request.pathParameter("key"))));
    }

    private static RouteSpec get(RouteRegistry routes, String path, String id, String summary) {
        return routes.get(path, id, summary).access(AccessRule.ANYONE).onStoreWorker();
    }

    /** A voter has no checkpoint. Without one, former validators could mount a long-range attack through another relay. */
    private OtherRelays otherRelays(Ledger ledger) {
        return new OtherRelays(
                others.stream().map(URI::toString).toList(),
                others.isEmpty()
                        ? Optional.empty()
                        : Optional.of(ledger.governance().checkpoint().toBytes()));
    }

    private PollIds polls(RouteRequest request) {
        return new PollIds(relay.polls(request.queryParameter("after").orElse("")));
    }

    static BallotAnswer toResponse(Relay.Verdict verdict) {
        if (verdict != Relay.Verdict.RECORDED) {
            throw errorOf(verdict);
        }
        return new BallotAnswer(verdict.name());
    }

    private static RouteException errorOf(Relay.Verdict verdict) {
        return switch (verdict) {
            case UNKNOWN_POLL -> RouteException.notFound(verdict.name(), verdict.meaning());
            case BUSY, STOPPED -> RouteException.unavailable(verdict.name(), verdict.meaning());
            default -> RouteException.rejected(verdict.name(), verdict.meaning());
        };
    }

    private ProofRequest voterProof(RouteRequest request) {
        Bytes credential = Bytes.fromHex(request.pathParameter("credential"));
        return proofOf(new VoterOf(knownPoll(request), credential));
    }

    private ProofRequest proofOf(Query<?> query) {
        return ProofRequest.answer(codec.id(), codec.encode(query));
    }

    private StreamedFile export(Ledger ledger, RouteRequest request) {
        String poll = knownPoll(request);
        PollExport whole = PollExport.of(ledger, poll).orElseThrow(() -> errorOf(Relay.Verdict.NOT_OPEN_YET));
        PollExport wanted = request.number("ballots", 0, PollRecords.MAX_CREDENTIALS)
                .map(count -> whole.upTo(count.intValue()))
                .orElse(whole);
        return new StreamedFile(poll + ".bel", wanted.open(), wanted.heapBytes());
    }

    private String knownPoll(RouteRequest request) {
        String poll = request.pathParameter("poll");
        if (!relay.hasPoll(poll)) {
            throw errorOf(Relay.Verdict.UNKNOWN_POLL);
        }
        return poll;
    }

    private PollSchemaList schema(Ledger ledger) throws MalformedException {
        SchemaDecoder active = ledger.state().schemas().get(codec.id().name());
        if (active == null) {
            return new PollSchemaList(List.of());
        }
        return new PollSchemaList(
                List.of(JsonText.valueOf(JsonText.parse(active.schema().toJson()))));
    }
}
