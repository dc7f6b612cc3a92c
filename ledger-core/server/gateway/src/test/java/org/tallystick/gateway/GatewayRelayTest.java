package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;
import tools.jackson.databind.JsonNode;

/** Whose transactions a listed reader may send, on a ledger without members. */
@Tag("slow")
class GatewayRelayTest extends GatewayFixture {
    private static final PrivateKey THROWAWAY = Town.key(40);
    private static final String ISSUE = "/v1/contracts/token/calls/Issue";
    private static final Map<String, String> CALL =
            Map.of("symbol", "EUR", "to", Town.id(FAMILY).toString(), "amount", "1");

    @BeforeEach
    void listTheReader() {
        gateway.reader(Town.id(FAMILY));
    }

    private static Map<String, Object> draftOf(PrivateKey sender) {
        return Map.of("sender", Town.id(sender).toString(), "call", CALL);
    }

    /** A governor fetches the draft; the reader is signed in afterwards. */
    private Map<String, Object> signedBy(PrivateKey sender) {
        signIn(MUNICIPALITY);
        JsonNode draft = json(post(ISSUE, draftOf(sender)));
        signIn(FAMILY);
        Bytes signature =
                sender.sign(Bytes.fromHex(draft.get("message").asString()).toArray());
        return Map.of("body", draft.get("body"), "signatures", List.of(sender.publicKey() + ":" + signature.toHex()));
    }

    @Test
    void aListedReaderSendsOnlyItsOwnTransactions() {
        open();
        Map<String, Object> foreign = signedBy(THROWAWAY);
        List<Object> calls = List.of(Map.of("contract", "token", "name", "Issue", "value", CALL));

        assertThat(List.of(
                        post("/v1/transactions", foreign),
                        post("/v1/checks", foreign),
                        post(ISSUE, draftOf(THROWAWAY)),
                        post("/v1/batches", Map.of("sender", Town.id(THROWAWAY).toString(), "calls", calls))))
                .allSatisfy(response -> {
                    assertThat(outcome(response)).isEqualTo("422 NOT_ADMITTED");
                    assertThat(response.body()).contains("sign in as the sender", "the role reader");
                });
        assertThat(ledger.head().height()).isZero();
        assertThat(outcome(post(ISSUE, draftOf(FAMILY)))).isEqualTo("200");
        assertThat(post("/v1/transactions", signedBy(FAMILY)).body()).contains("SUCCEEDED");
    }

    @Test
    void theRoleOfTheRefusalLetsItRelay() {
        open();
        AccessContract.Holder holder = new AccessContract.Holder(HttpGateway.ROLE, Town.id(FAMILY), "client");
        Town.decide(ledger, new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED));

        assertThat(post("/v1/transactions", signedBy(THROWAWAY)).body()).contains("SUCCEEDED");
    }

    @Test
    void beingListedTakesNothingAwayFromAPublicGatewaysClient() {
        gateway.publicScope("client");
        open();

        assertThat(post("/v1/transactions", signedBy(THROWAWAY)).body()).contains("SUCCEEDED");
    }

    @Test
    void aListedReaderCannotSponsorAnotherSender() {
        open(GatewayFeesTest.nodeWithFees(directory));
        signIn(FAMILY);
        Map<String, Object> sponsored = Map.of(
                "sender", Town.id(THROWAWAY).toString(),
                "fee", Map.of("sponsor", Town.id(FAMILY).toString()),
                "call", CALL);

        assertThat(outcome(post(ISSUE, sponsored))).isEqualTo("422 NOT_ADMITTED");
    }
}
