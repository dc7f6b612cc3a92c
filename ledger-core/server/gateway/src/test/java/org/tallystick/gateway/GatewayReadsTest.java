package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import tools.jackson.databind.JsonNode;

/** Blocks, proofs, lanes and previews, as a client sees them. */
@Tag("slow")
class GatewayReadsTest extends GatewayFixture {
    private static final String FAMILY = Town.id(Town.FAMILY).toString();

    private List<String> heightsOf(String path) {
        return json(get(path)).findValuesAsString("height");
    }

    private String nextSequence(int lane) {
        return json(get("/v1/accounts/" + FAMILY + "/lanes/" + lane))
                .get("sequence")
                .asString();
    }

    private void submitAsFamily(JsonNode prepared) {
        byte[] message = Bytes.fromHex(prepared.get("message").asString()).toArray();
        String signature =
                Town.FAMILY.publicKey() + ":" + Town.FAMILY.sign(message).toHex();
        Map<String, Object> submission = Map.of("body", prepared.get("body"), "signatures", List.of(signature));
        assertThat(outcome(post("/v1/transactions", submission))).isEqualTo("200");
    }

    @Test
    void theChainIsReadInPagesAndWhatItLacksIsNamed() {
        open();
        Town.call(ledger, Town.grant(1, 1, ""));
        Hash id = Town.call(ledger, Town.grant(2, 1, "")).transactionId();

        assertThat(heightsOf("/v1/blocks?before=2")).containsExactly("1", "0");
        assertThat(heightsOf("/v1/blocks?before=2&limit=1")).containsExactly("1");
        assertThat(json(get("/v1/transactions?limit=1")).findValuesAsString("id"))
                .containsExactly(id.toHex());
        assertThat(json(get("/v1/blocks/1?index=1")).get("transactions").size()).isZero();
        assertThat(outcome(get("/v1/proofs/transactions/" + id))).isEqualTo("200");
        assertThat(outcome(get("/v1/proofs/receipts/" + id))).isEqualTo("200");
        assertThat(Stream.of("transactions/" + Hash.ZERO, "proofs/transactions/" + Hash.ZERO, "proofs/erasures/1"))
                .map(path -> outcome(get("/v1/" + path)))
                .containsOnly("404 NOT_FOUND");
        assertThat(Stream.of("blocks?limit=101", "streams/blocks?wait=perhaps", "proofs/blocks/1?since=-1"))
                .map(path -> outcome(get("/v1/" + path)))
                .containsOnly("400 MALFORMED");
        assertThatIllegalStateException().as("a started gateway").isThrownBy(() -> gateway.publicScope(""));
    }

    @Test
    void aDraftTakesItsLaneAndAProposalShowsWhatItWouldDo() {
        open();
        int lanes = ledger.config().parameters().maxLanes();
        Map<String, Object> draft = Map.of("sender", FAMILY, "lane", lanes + 3, "call", Map.of("order", 1));

        submitAsFamily(json(post("/v1/contracts/grants/calls/Withdraw", draft)));

        assertThat(List.of(nextSequence(0), nextSequence(3), nextSequence(lanes + 3)))
                .containsExactly("0", "1", "1");
        assertThat(post("/v1/contracts/grants/calls/Take", draft).body()).contains("NOT_FOUND", "Withdraw");

        Proposal proposal = ledger.governance().proposal(Town.grant(1, 250, ""));
        Hash id = Town.call(ledger, new GovernanceContract.Propose(proposal)).transactionId();

        assertThat(get("/v1/proposals/" + id + "/preview?language=nl").body()).contains("toe aan");
        assertThat(outcome(get("/v1/proposals/" + Hash.ZERO + "/preview"))).isEqualTo("404 NOT_FOUND");
    }
}
