package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.PositionToken;
import org.tallystick.model.Hash;
import tools.jackson.databind.JsonNode;

/** The read barrier and position tokens over HTTP. */
class PositionRoutesTest extends GatewayFixture {
    @Test
    void aBarrierAndAPositionNameTheLatestBlock() {
        open();
        Town.call(ledger, Town.grant(1, 1, "first"));

        JsonNode position = json(send(request("/v1/read-barrier").POST(HttpRequest.BodyPublishers.noBody())));

        String positionToken = position.get("token").asString();
        assertThat(position.get("height").asString())
                .isEqualTo(Long.toString(ledger.head().height()));
        assertThat(positionToken).isEqualTo(ledger.positionToken().join());
        assertThat(json(post("/v1/read-barrier", "{}"))).isEqualTo(position);
        assertThat(json(get("/v1/position"))).isEqualTo(position);
        assertThat(json(get("/v1/position?after=" + positionToken))).isEqualTo(position);
        assertThat(json(get("/v1/openapi.json")).get("paths").propertyNames())
                .contains("/v1/read-barrier", "/v1/position");
    }

    @Test
    void invalidTokensAndUnauthenticatedClientsAreRejected() {
        open();

        assertThat(outcome(get("/v1/position?after=12"))).isEqualTo("400 MALFORMED");
        assertThat(get("/v1/position?after=" + PositionToken.of(Hash.ZERO, ledger.head()))
                        .body())
                .contains("belongs to the ledger");
        assertThat(outcome(get("/v1/position?after=" + new PositionToken(ledger.chainId(), 0, Hash.ZERO))))
                .isEqualTo("409 POSITION_MISMATCH");
        token = null;
        assertThat(post("/v1/read-barrier", "{}").statusCode()).isEqualTo(401);
    }
}
