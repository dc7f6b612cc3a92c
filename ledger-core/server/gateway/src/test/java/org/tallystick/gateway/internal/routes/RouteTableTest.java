package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.routes.RouteTable.RouteMatch;

class RouteTableTest {
    private final RouteTable table = new RouteTable(
            List.of(
                    route(Route.get("/health").id("health"), RouteAccess.PUBLIC),
                    route(Route.get("/rows/{contract}/{name}").id("read").query("limit"), RouteAccess.CONTRACT),
                    route(Route.post("/rows/{contract}/{name}").id("write"), RouteAccess.CLIENT)),
            new StaticFiles(Optional.empty()));

    private static Route route(Route.RouteBuilder builder, RouteAccess access) {
        return builder.access(access).on(RouteWorker.INLINE).respondJson(Object.class, request -> Map.of());
    }

    private RouteMatch match(String method, String target) {
        return table.match(TestRequests.head(method, target, Map.of()));
    }

    @Test
    void thePathGivesTheParametersAndTheScope() {
        RouteMatch match = match("HEAD", "/rows/token/balances?limit=3");

        assertThat(match.route().id()).isEqualTo("read");
        assertThat(match.head().parameters().get("name")).isEqualTo("balances");
        assertThat(match.head().parameters().number("limit", 1, 3)).contains(3L);
        assertThat(match.scope()).contains(new AccessScope("contracts/token/balances"));
        assertThat(match("POST", "/rows/token/balances").scope()).contains(AccessScope.CLIENT);
    }

    @Test
    void onlyAPublicRouteTakesUnknownParameters() {
        assertThat(match("GET", "/health?nocache=1").scope()).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> match("GET", "/rows/token/balances?contract=other"))
                .withMessage("the parameters of read are [limit]");
    }

    @Test
    void aWrongMethodIsToldTheRightOnesAndAWrongPathIsNotFound() {
        HttpProblem wrongMethod = TestRequests.problemOf(catchThrowable(() -> match("PUT", "/rows/token/balances")));
        HttpProblem wrongPath = TestRequests.problemOf(catchThrowable(() -> match("GET", "/rows/token")));

        assertThat(wrongMethod.toResponse().headers()).containsEntry("allow", "GET, POST, HEAD, OPTIONS");
        assertThat(wrongPath.status()).isEqualTo(HttpStatus.NOT_FOUND);
    }
}
