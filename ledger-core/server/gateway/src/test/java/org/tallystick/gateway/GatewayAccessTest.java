package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.FOUNDATION;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.net.URI;
import java.net.URL;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.store.InMemoryAttachments;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class GatewayAccessTest extends GatewayFixture {
    private static final String WHO = "/v1/contracts/grants/queries/WhoAsks";

    @Test
    void onlyHealthIsPublic() {
        open();
        JsonNode paths = json(get("/v1/openapi.json")).get("paths");
        String nonMember = statement(gateway.audience(), Town.id(FAMILY), 300, FAMILY);
        assertThat(paths.size()).isGreaterThan(50);
        paths.properties()
                .forEach(path -> path.getValue().propertyNames().forEach(method -> {
                    String address = path.getKey().replaceAll("\\{\\w+}", "1");
                    for (String shown : Arrays.asList(null, nonMember)) {
                        token = shown;
                        assertThat(outcome(method.equals("get") ? get(address) : post(address, "{}")))
                                .as(address)
                                .isEqualTo(
                                        address.startsWith("/health/")
                                                ? "200"
                                                : shown == null ? "401 NO_STATEMENT" : "403 MissingRole");
                    }
                }));
    }

    @Test
    void aStatementCountsForOneGatewayAShortTimeAndThePresentKeys() {
        gateway.reader(Town.id(FAMILY));
        open();
        AccountId id = Town.id(FAMILY);
        List<PublicKey> keys = Stream.of(MUNICIPALITY.publicKey(), FOUNDATION.publicKey())
                .sorted()
                .toList();
        ledger.account(FAMILY)
                .call(new AccountsContract.ChangeKeys(new AccountsContract.Keys(keys, 2, List.of())))
                .join();
        Map.of(
                        statement(gateway.audience(), id, 60, MUNICIPALITY, FOUNDATION),
                        "200",
                        statement(URI.create("https://other.example"), id, 60, MUNICIPALITY, FOUNDATION),
                        "401 BAD_SIGNATURE",
                        statement(gateway.audience(), id, -1, MUNICIPALITY, FOUNDATION),
                        "401 EXPIRED",
                        statement(gateway.audience(), id, 900, MUNICIPALITY, FOUNDATION),
                        "401 VALID_TOO_LONG",
                        statement(gateway.audience(), id, 60, MUNICIPALITY, MUNICIPALITY),
                        "401 WRONG_SIGNERS",
                        statement(gateway.audience(), id, 60, FAMILY),
                        "401 WRONG_SIGNERS",
                        statement(gateway.audience(), Town.id(MUNICIPALITY), 60, FAMILY),
                        "401 WRONG_SIGNERS",
                        statement(gateway.audience(), id, 60, MUNICIPALITY) + "."
                                + FOUNDATION.publicKey().encoded().toHex() + "." + "0".repeat(128),
                        "401 BAD_SIGNATURE",
                        statement(gateway.audience(), id, 60),
                        "401 MALFORMED")
                .forEach((shown, expected) -> {
                    token = shown;
                    assertThat(outcome(get("/v1/status"))).isEqualTo(expected);
                });
    }

    @Test
    void theFindingsAndValidatorsAreServedOnlyToReaders() {
        open();
        assertThat(get("/v1/status").body().replaceAll("\\s", ""))
                .contains("\"connection\":\"SELF\"", "\"lag\":\"0\"", "\"connectedTo\":[]", "\"findings\":[]");

        token = null;
        assertThat(get("/v1/status").statusCode()).isEqualTo(401);
    }

    @Test
    void aProbeGivesNoWarningAway() {
        open(Town.node(directory).service(new LedgerService() {
            @Override
            public void start(Ledger started) {}

            @Override
            public List<String> warnings() {
                return List.of("a weak spot");
            }

            @Override
            public void close() {}
        }));
        assertThat(get("/v1/status").body()).contains("a weak spot");

        token = null;
        assertThat(get("/health/ready").body()).contains("RUNNING").doesNotContain("a weak spot", "findings");
    }

    @Test
    void aStatementGetsOneSignatureCheckedUnlessItHasTheKeysOfItsAccountOnceEach() {
        gateway.reader(Town.id(FAMILY));
        open();
        AccountId id = Town.id(FAMILY);
        String neverChecked = "." + FOUNDATION.publicKey().encoded().toHex() + "." + "0".repeat(128);
        for (String padded : List.of(
                statement(gateway.audience(), id, 60, FAMILY) + neverChecked,
                statement(gateway.audience(), id, 60, FAMILY, FAMILY))) {
            token = padded;
            assertThat(outcome(get("/v1/status"))).isEqualTo("401 WRONG_SIGNERS");
        }
    }

    @Test
    void aRoleCoversItsScopeUntilItIsRevokedAlsoInAnOpenStream() {
        open();
        AccessContract.Holder holder = new AccessContract.Holder(HttpGateway.ROLE, Town.id(FAMILY), "contracts/grants");
        Town.decide(ledger, new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED));
        signIn(FAMILY);
        assertThat(json(post(WHO, "{}")).get("value").asString())
                .isEqualTo(Town.id(FAMILY).toString());
        assertThat(Stream.of(
                                "blocks",
                                "streams/events",
                                "streams/events?name=grants",
                                "contracts/token/rows/balances",
                                "proofs/state/token/01")
                        .map(path -> outcome(get("/v1/" + path))))
                .containsOnly("403 MissingRole");
        Stream<String> events = lines(request("/v1/streams/events?contract=grants"));
        Town.decide(ledger, new AccessContract.Revoke(holder));
        await().until(() -> outcome(post(WHO, "{}")).equals("403 MissingRole"));
        // Each scope's decision has its own second; this request has the scope of the stream.
        await().until(() ->
                outcome(get("/v1/streams/events?contract=grants&from=x")).equals("403 MissingRole"));
        Town.call(ledger, Town.grant(1, 1, "secret"));
        assertThat(events.collect(Collectors.joining()))
                .contains("event: problem", "MissingRole")
                .doesNotContain("secret");
    }

    @Test
    void theRemovalOfItsOrganisationEndsAReadersRequestsAndStreams() {
        PublicKey governor = Town.MUNICIPALITY.publicKey();
        Genesis closed = Genesis.builder("closed", BftEngine.NAME, Instant.EPOCH)
                .validator(new Validator(
                        "Town hall",
                        Town.key(11).publicKey(),
                        new NodeId(Town.key(10).publicKey())))
                .governance(
                        new Governance(List.of(new Governor("Town hall", Town.id(Town.MUNICIPALITY), governor)), 1, 1))
                .closedNetwork()
                .contract(ContractRefs.of(new Grants()))
                .build();
        open(Town.node(directory).genesis(closed));
        Proposal admission = ledger.governance()
                .proposal(
                        new MembersContract.AdmitOrganisation("delft"),
                        new MembersContract.AdmitAccount("delft", Town.id(FAMILY)),
                        new AccessContract.Grant(
                                new AccessContract.Holder(HttpGateway.ROLE, Town.id(FAMILY), ""),
                                AccessContract.Terms.UNLIMITED));
        Town.call(ledger, new GovernanceContract.Propose(admission));
        signIn(FAMILY);
        assertThat(post(WHO, "{}").statusCode()).isEqualTo(200);
        Stream<String> events = lines(request("/v1/streams/events?contract=grants"));

        Proposal removal = ledger.governance().proposal(new MembersContract.RemoveOrganisation("delft"));
        Town.call(ledger, new GovernanceContract.Propose(removal));
        await().until(() ->
                outcome(get("/v1/streams/events?contract=grants&from=x")).equals("403 MissingRole"));
        Town.call(ledger, Town.grant(1, 1, "secret"));
        assertThat(events.collect(Collectors.joining())).contains("MissingRole").doesNotContain("secret");
    }

    @Test
    void aPublicQueryKnowsThatItsReaderHasNotSignedIn() {
        gateway.publicScope("contracts/grants/WhoAsks").publicScope("contracts/grants/Fi");
        open();
        token = null;
        assertThat(json(post(WHO, "{}")).get("value").asString()).isEqualTo(Hash.ZERO.toHex());
        assertThat(outcome(post("/v1/contracts/grants/queries/Find", "{}"))).isEqualTo("401 NO_STATEMENT");
        assertThat(outcome(get("/v1/proofs/state/grants/01?name=WhoAsks"))).isEqualTo("400 MALFORMED");
        assertThat(ledger.query(new Grants.WhoAsks()).join()).isEmpty();
    }

    @Test
    void otherSitesAndReboundNamesAreRejected() throws Exception {
        gateway.publicScope("").allowOrigin(URI.create("https://friend.example"));
        open();
        for (String origin : List.of("https://evil.example", "null", "http://127.0.0.1:1")) {
            assertThat(outcome(send(request("/v1/status").header("origin", origin))))
                    .isEqualTo("403 FOREIGN_ORIGIN");
        }
        assertThat(outcome(send(request("/v1/status").header("sec-fetch-site", "cross-site"))))
                .isEqualTo("403 FOREIGN_ORIGIN");
        HttpRequest.Builder preflight = request("/v1/transactions")
                .header("origin", "https://friend.example")
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody());
        assertThat(send(preflight).headers().allValues("access-control-allow-origin"))
                .containsExactly("https://friend.example");
        assertThat(status(raw("GET /health/live HTTP/1.1\nHost: evil.example:"
                        + gateway.uri().getPort() + "\n\n")))
                .isEqualTo("421");
        assertThat(status(raw("GET /v1/status HTTP/1.1\nHost: 10.0.0.7:8443\n\n")))
                .isEqualTo("421");
        assertThat(status(raw("GET /health/live HTTP/1.1\nHost: 10.0.0.7:8443\n\n")))
                .isEqualTo("200");
    }

    @Test
    void personalDataIsForItsReadersAloneWhateverIsPublic() {
        InMemoryAttachments attachments = new InMemoryAttachments();
        gateway.publicScope("");
        open(Town.node(directory).attachments(attachments, attachments));
        Town.decide(
                ledger,
                new AttachmentRecords.SetClass(
                        new Deposit.DataClass("Town hall", "benefits"),
                        1,
                        0,
                        List.of(ledger.nodeId().key())));
        Grants.Prove prove = new Grants.Prove(Attachment.of(new Grants.Bill("Jansen", Blob.of(Bytes.utf8("scanned")))));
        String path = "/v1/attachments/"
                + ledger.account(FAMILY) // a batch deposits and registers as a single call does
                        .call(CallBatch.of(Town.grant(1, 1, ""), prove))
                        .join()
                        .value()
                        .of(prove);
        assertThat(Stream.of(path, path + "/scan").map(target -> outcome(get(target))))
                .containsOnly("422 MayNotRead");
        assertThat(get("/v1/transactions").body()).contains("Prove").doesNotContain("Jansen");
        signIn(FAMILY);
        assertThat(get(path).body() + get(path + "/scan").body()).contains("Jansen", "scanned");
        token = null;
        assertThat(Stream.of(path, "/v1/me").map(target -> outcome(get(target))))
                .containsOnly("401 NO_STATEMENT");
    }

    @Test
    void anApplicationHasPublicFilesAndKnowsItsCallers() throws Exception {
        URL page = Files.writeString(directory.resolve("page"), "Hello").toUri().toURL();
        gateway.publicScope("client").application(new WebApplication() {
            @Override
            public Map<String, URL> files() {
                return Map.of("index.html", page, "shop/index.html", page);
            }

            @Override
            public CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json) {
                return operation.equals("size")
                        ? CompletableFuture.completedFuture(Bytes.utf8(caller.account() + " " + json.size()))
                        : CompletableFuture.failedFuture(new WebApplication.OperationRejectedException("NoSuchThing"));
            }

            @Override
            public CompletableFuture<Optional<Document>> document(String path) {
                Document list = new Document("application/statuslist+jwt", Bytes.utf8("a list"));
                return CompletableFuture.completedFuture(Optional.of(list).filter(found -> path.equals("status/3")));
            }
        });
        open();
        assertThat(post("/app/size", "1".repeat(3 << 20)).body()).isEqualTo(Town.id(MUNICIPALITY) + " " + (3 << 20));
        assertThat(outcome(post("/app/other", "{}"))).isEqualTo("422 NoSuchThing");
        assertThat(status(raw("POST /app/size HTTP/1.1\nHost: HOST\nContent-Length: 4194305\n\n")))
                .isEqualTo("413");
        token = null;
        assertThat(outcome(post("/app/size", "{}"))).isEqualTo("401 NO_STATEMENT");
        assertThat(get("/app/").body()).isEqualTo("Hello");
        assertThat(send(request("/app/shop/").header("sec-fetch-site", "cross-site"))
                        .body())
                .as("a link from another site")
                .isEqualTo("Hello");
        assertThat(get("/app/public/status/3").body()).isEqualTo("a list");
        assertThat(get("/app/public/status/4").statusCode()).isEqualTo(404);
        String foreign = " HTTP/1.1\nHost: HOST\nOrigin: https://wallet.example\nConnection: close\n\n";
        assertThat(new String(
                        raw("GET /app/public/status/3" + foreign)
                                .getInputStream()
                                .readAllBytes(),
                        StandardCharsets.UTF_8))
                .contains("access-control-allow-origin: *", "content-type: application/statuslist+jwt");
        assertThat(status(raw("POST /app/public/status/3" + foreign))).isEqualTo("403");
        assertThat(status(raw("GET /app/public/../../v1/genesis" + foreign))).isEqualTo("404");
    }
}
