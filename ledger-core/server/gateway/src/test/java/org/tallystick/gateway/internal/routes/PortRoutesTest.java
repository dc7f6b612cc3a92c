package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Metrics;
import org.tallystick.api.Metrics.Series;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;

class PortRoutesTest {
    private static List<Series> seriesOf(String... families) {
        return Stream.of(families)
                .map(family -> Series.sample(family, Metrics.MetricType.GAUGE, "Help", "", Map.of(), 1))
                .toList();
    }

    private static PortRoutes routes(Optional<String> token) {
        Map<String, Supplier<List<Series>>> ledgers = new TreeMap<>();
        ledgers.put("assen", () -> seriesOf("height", "peers"));
        ledgers.put("broken", () -> {
            throw new IllegalStateException("closed");
        });
        ledgers.put("delft", () -> seriesOf("height", "peers"));
        return new PortRoutes(() -> true, () -> true, () -> seriesOf("places"), () -> ledgers, token);
    }

    private static String outcomeOf(Optional<String> token, Map<String, String> headers) {
        GatewayRequest head = TestRequests.head("GET", "/metrics", headers);
        return TestRequests.outcome(
                routes(token).authorize(head, new RequestProgress(head.address()), AccessScope.METRICS));
    }

    @Test
    void theSeriesOfAFamilyAreContiguousAndABrokenLedgerIsOmitted() {
        assertThat(routes(Optional.empty()).metrics().lines().filter(line -> !line.startsWith("#")))
                .containsExactly(
                        "places 1",
                        "height{ledger=\"assen\"} 1",
                        "height{ledger=\"delft\"} 1",
                        "peers{ledger=\"assen\"} 1",
                        "peers{ledger=\"delft\"} 1");
    }

    @Test
    void onlyTheTokenOpensTheMetricsAndWithoutOneNothingDoes() {
        assertThat(outcomeOf(Optional.of("secret"), Map.of("authorization", "bearer secret")))
                .isEqualTo("ok");
        assertThat(List.of(
                        outcomeOf(Optional.of("secret"), Map.of("authorization", "Bearer secre")),
                        outcomeOf(Optional.empty(), Map.of("authorization", "Bearer ")),
                        outcomeOf(Optional.empty(), Map.of())))
                .containsOnly("401 NOT_OPERATOR");
    }
}
