package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import tools.jackson.databind.JsonNode;

/** Roles that are limited to some contracts. */
@Tag("slow")
class GatewayReadRightsTest extends GatewayFixture {
    private static final ContractId GRANTS = new Grants().id();
    private static final PrivateKey CARER = Town.key(40);
    private static final String DENIED = "403 MissingRole";

    private void openWithRoles() {
        gateway.readerRole("officer", "town", Set.of(GRANTS)).readerRole("carer", "town", Set.of());
        open();
        Town.decide(ledger, grant("officer", FAMILY), grant("carer", CARER));
    }

    private static Call<?> grant(String role, PrivateKey key) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, Town.id(key), "town"), AccessContract.Terms.UNLIMITED);
    }

    private Receipt callAll(Call<?>... calls) {
        return ledger.account(MUNICIPALITY)
                .callForOutcome(CallBatch.of(calls))
                .join()
                .receiptOrThrow();
    }

    private List<String> outcomesOf(Receipt receipt) {
        return List.of("transactions/", "proofs/transactions/", "proofs/receipts/").stream()
                .map(path -> outcome(get("/v1/" + path + receipt.transactionId().toHex())))
                .toList();
    }

    @Test
    void aTransactionNeedsEachOfItsContractsAndAHiddenOneIsCounted() {
        openWithRoles();
        Receipt own = callAll(Town.grant(1, 1, "secret"), Town.grant(2, 1, "secret"));
        Receipt mixed = callAll(Town.grant(3, 1, "secret"), grant("other", CARER));

        signIn(FAMILY);
        assertThat(outcomesOf(own)).containsOnly("200");
        assertThat(outcomesOf(mixed)).containsOnly(DENIED);
        assertThat(outcome(get("/v1/transactions/" + "ab".repeat(32)))).isEqualTo(DENIED);
        assertThat(json(get("/v1/transactions")).get("transactions")).hasSize(1);
        assertThat(json(get("/v1/status")).get("readableContracts").toString()).isEqualTo("[\"grants\"]");

        signIn(CARER);
        assertThat(outcomesOf(own)).containsOnly(DENIED);
        JsonNode block = json(get("/v1/blocks/" + own.height()));
        assertThat(block.get("transactions")).isEmpty();
        assertThat(block.get("hidden").asInt()).isEqualTo(1);
        assertThat(outcome(get("/v1/proofs/blocks/" + own.height()))).isEqualTo("200");

        signIn(MUNICIPALITY);
        assertThat(outcomesOf(mixed)).containsOnly("200");
        assertThat(json(get("/v1/transactions")).hasNonNull("hidden")).isFalse();
        assertThat(json(get("/v1/status")).hasNonNull("readableContracts")).isFalse();
    }

    @Test
    void onlyAReaderOfTheWholeLedgerGetsTheAddressBook() {
        gateway.addressBook(new AddressBook(Map.of("carer", Town.id(CARER))));
        openWithRoles();

        signIn(MUNICIPALITY);
        assertThat(json(get("/v1/status")).get("accountNames").toString())
                .isEqualTo("[{\"account\":\"" + Town.id(CARER) + "\",\"name\":\"carer\"}]");
        signIn(FAMILY);
        assertThat(json(get("/v1/status")).get("accountNames")).isEmpty();
    }

    @Test
    void anAuxiliaryContractHidesNothingAndIsNotReadableAlone() {
        gateway.auxiliaryContracts(Set.of(AccessContract.ID));
        openWithRoles();
        Receipt mixed = callAll(Town.grant(1, 1, "secret"), grant("other", CARER));
        Receipt alone = callAll(grant("other", CARER), grant("another", CARER));

        signIn(FAMILY);
        assertThat(outcomesOf(mixed)).containsOnly("200");
        assertThat(outcomesOf(alone)).containsOnly(DENIED);
        assertThat(outcome(get("/v1/proofs/state/access/01"))).isEqualTo(DENIED);
        signIn(CARER);
        assertThat(outcomesOf(mixed)).containsOnly(DENIED);
    }

    @Test
    void noRouteGivesTheDataOfAContractToAnotherRole() {
        openWithRoles();
        Receipt receipt = Town.call(ledger, Town.grant(1, 1, "secret"));
        String id = receipt.transactionId().toHex();
        signIn(CARER);
        JsonNode paths = json(get("/v1/openapi.json")).get("paths");

        paths.properties().stream()
                .filter(path -> path.getValue().has("get") && !path.getKey().startsWith("/v1/streams/"))
                .forEach(path -> {
                    String address = path.getKey()
                            .replace("{id}", id)
                            .replace("{contract}", "grants")
                            .replaceAll("\\{(block|height)}", Long.toString(receipt.height()))
                            .replaceAll("\\{\\w+}", "1");
                    assertThat(get(address).body())
                            .as(address)
                            .doesNotContain("secret", Bytes.utf8("secret").toHex());
                });
        for (String stream : List.of("events", "rows", "events?contract=grants", "rows?contract=grants")) {
            assertThat(outcome(get("/v1/streams/" + stream))).as(stream).isEqualTo(DENIED);
        }
    }

    @Test
    void onlyTheAccountItselfLearnsItsSequenceNumbers() {
        gateway.publicScope("client");
        openWithRoles();
        Town.call(ledger, Town.grant(1, 1, "secret"));
        String sender = Town.id(MUNICIPALITY).toString();
        Transaction forged = Transaction.builder(ledger.chainId(), Town.id(MUNICIPALITY))
                .laneAndSequence(0, 1_000_000)
                .validUntil(Instant.now().plusSeconds(60))
                .call(GRANTS, Bytes.fromHex("01"))
                .resourceLimit(1_000)
                .build();
        Map<String, Object> submission = Map.of(
                "body",
                TransactionCodec.encodeBody(forged).toHex(),
                "signatures",
                List.of(MUNICIPALITY.publicKey() + ":" + "00".repeat(64)));

        signIn(CARER);
        assertThat(outcome(get("/v1/accounts/" + Town.id(CARER) + "/lanes/0"))).isEqualTo("200");
        assertThat(List.<HttpResponse<String>>of(
                        get("/v1/accounts/" + sender + "/lanes/0"),
                        get("/v1/encoded/lanes/" + sender + "/0"),
                        post("/v1/quotes", Map.of("sender", sender, "contract", "grants", "call", "01")),
                        post(
                                "/v1/contracts/grants/calls/Withdraw",
                                Map.of("sender", sender, "call", Map.of("order", "1")))))
                .extracting(GatewayFixture::outcome)
                .containsOnly(DENIED);
        assertThat(List.of(post("/v1/checks", submission), post("/v1/transactions", submission)))
                .allSatisfy(response ->
                        assertThat(outcome(response)).as(response.body()).isEqualTo("422 WRONG_SIGNERS"));
        token = null;
        assertThat(outcome(get("/v1/accounts/" + sender + "/lanes/0"))).isEqualTo("401 NO_STATEMENT");
        signIn(Town.FOUNDATION);
        assertThat(outcome(get("/v1/accounts/" + sender + "/lanes/0"))).isEqualTo("200");
    }
}
