package org.tallystick.gateway.internal.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteAccess;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.gateway.internal.routes.RouteWorker;

class OpenApiTest {
    /** Generators copy the title into their logs and into comments of the code. */
    @Test
    void theTitleHasNoControlCharacterOfTheLedgersName() {
        Map<String, Object> document =
                OpenApi.describe(List.of(), List.of(), "Fryslân\u001b[8m\n", URI.create("http://localhost/"));

        assertThat(((Map<?, ?>) document.get("info")).get("title")).isEqualTo("Tallystick: Fryslân\\u001b[8m\\u000a");
    }

    @Test
    void theOperationsOfAnExperimentalContractAreMarked() {
        Route query = Route.post("/v1/contracts/{contract}/queries/{name}")
                .id("query")
                .summary("Queries")
                .access(RouteAccess.CONTRACT)
                .on(RouteWorker.QUERIES)
                .describedForEach(ContractMember.QUERY)
                .respondJson(Object.class, request -> Map.of());

        assertThat(List.of(new FeesContract(), new StakingContract(), new BridgeContract()))
                .allSatisfy(
                        contract -> assertThat(pathsOf(query, contract)).contains("summary=Queries (experimental),"));
        assertThat(pathsOf(query, new TokenContract())).contains("summary=Queries,");
    }

    private static String pathsOf(Route route, RecordContract contract) {
        return OpenApi.describe(
                        List.of(route), List.of(contract.codec().schema()), "test", URI.create("http://localhost/"))
                .get("paths")
                .toString();
    }
}
