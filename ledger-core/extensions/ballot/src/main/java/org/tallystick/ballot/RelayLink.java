package org.tallystick.ballot;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.internal.common.http.BoundedHttp;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;

/** An HTTP client for one untrusted relay. Any misbehaviour causes an {@link IOException}. Thread-safe. */
final class RelayLink {
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    /** Longer than a gateway waits for a ballot to become final. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final BoundedHttp http = new BoundedHttp("voter", MAX_RESPONSE_BYTES, TIMEOUT);
    private final Poll contract = new Poll();
    private final URI gateway;

    /** @param gateway the address without {@code /relay} */
    RelayLink(URI gateway) {
        this.gateway = gateway;
    }

    /** Fetches the genesis and checks it against the chain id. */
    Genesis genesis(Hash chainId) throws IOException {
        try {
            Genesis genesis = GenesisCodec.decode(Bytes.fromHex(member(get("/v1/genesis"), "encoded")));
            if (!GenesisCodec.chainId(genesis).equals(chainId)) {
                throw failure("serves another ledger");
            }
            return genesis;
        } catch (MalformedException | IllegalArgumentException e) {
            throw failure("has sent no genesis");
        }
    }

    /** Returns a view of this relay that verifies proofs with the given fetcher. */
    ProvingRelay checkedBy(ProofFetcher fetcher) {
        return new ProvingRelay() {
            @Override
            public Proven<Overview> overview(String poll) throws IOException {
                Verified proof = prove(pathOf(poll) + "/record.proof", fetcher);
                return new Proven<>(
                        provenResult(proof, new OverviewOf(poll)),
                        proof.proof().subject().height());
            }

            @Override
            public Proven<Listing> listing(String poll, Bytes credential) throws IOException {
                Verified proof = prove(pathOf(poll) + "/voters/" + credential.toHex(), fetcher);
                Optional<Voter> voter = provenResult(proof, new VoterOf(poll, credential)); // also requires the head
                Head head = provenResult(proof, new HeadOf(poll)).orElseThrow();
                return new Proven<>(
                        new Listing(head, voter), proof.proof().subject().height());
            }

            @Override
            public Verdict cast(String poll, Bytes ballot) throws IOException {
                return RelayLink.this.cast(poll, ballot);
            }
        };
    }

    Verdict cast(String poll, Bytes ballot) throws IOException {
        BoundedHttp.Response response =
                http.post(address(pathOf(poll) + "/ballots"), "application/octet-stream", ballot.toArray());
        return response.status() == HttpURLConnection.HTTP_OK ? Verdict.RECORDED : verdictIn(response);
    }

    private Verified prove(String path, ProofFetcher fetcher) throws IOException {
        VerificationResult result = fetcher.fetch(
                trusted -> get(path + "?since=" + trusted.config().epoch()
                        + (trusted.height() == 0 ? "" : "&link=" + trusted.height())),
                epoch -> get("/v1/proofs/epochs?since=" + epoch));
        if (result instanceof VerificationResult.Rejected rejected) {
            throw failure("returned an invalid proof: " + rejected.message());
        }
        return (Verified) result;
    }

    private <T> T provenResult(Verified proof, Query<T> query) throws IOException {
        try {
            return proof.answer(contract, query);
        } catch (ContractRevert | LedgerException e) {
            throw failure("returned a proof for different rows");
        }
    }

    private Bytes get(String path) throws IOException {
        BoundedHttp.Response response = http.get(address(path));
        if (response.status() != HttpURLConnection.HTTP_OK) {
            boolean isUnknown = verdictIn(response) == Verdict.UNKNOWN_POLL;
            throw failure(isUnknown ? "knows no such poll" : "returned HTTP status " + response.status());
        }
        return response.body();
    }

    private static Verdict verdictIn(BoundedHttp.Response problem) {
        String reason = member(problem.body(), "reason");
        return Stream.of(Verdict.values())
                .filter(verdict -> verdict.name().equals(reason))
                .findFirst()
                .orElse(Verdict.BUSY);
    }

    /** Returns the named string member of a JSON object, or an empty string if there is none. */
    private static String member(Bytes json, String name) {
        try {
            JsonNode member = JsonText.parse(json.toArray()).members().get(name);
            return member == null ? "" : member.text();
        } catch (MalformedException e) {
            return "";
        }
    }

    private static String pathOf(String poll) {
        return "/polls/" + URLEncoder.encode(poll, StandardCharsets.UTF_8);
    }

    private URI address(String path) {
        return URI.create(gateway.toString().replaceFirst("/$", "") + "/relay" + path);
    }

    private IOException failure(String what) {
        return new IOException(BoundedHttp.hostOf(gateway) + " " + what);
    }
}
