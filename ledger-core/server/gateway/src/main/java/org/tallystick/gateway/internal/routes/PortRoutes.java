package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Metrics.Series;
import org.tallystick.crypto.Sha256;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.RequestAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * Health and metrics of a shared port. Health reveals no ledger names; the metrics do, so they require the operator's token.
 * Thread-safe.
 */
public final class PortRoutes implements RequestAuthorizer {
    private static final Logger LOG = LoggerFactory.getLogger(PortRoutes.class);
    private static final String SCHEME = "Bearer ";
    private static final GatewayPayer OPERATOR =
            GatewayPayer.alone(GatewayPayer.Tier.RESERVED, new AccountId(Hash.ZERO));

    private final BooleanSupplier isLive;
    private final BooleanSupplier isReady;
    private final Supplier<List<Series>> hostMetrics;
    private final Supplier<Map<String, Supplier<List<Series>>>> ledgerMetrics;
    /** Hashes are compared, so that timing reveals nothing about the token. */
    private volatile Optional<Hash> tokenHash;

    /** @param ledgerMetrics supplies each ledger's metrics source, by name */
    public PortRoutes(
            BooleanSupplier isLive,
            BooleanSupplier isReady,
            Supplier<List<Series>> hostMetrics,
            Supplier<Map<String, Supplier<List<Series>>>> ledgerMetrics,
            Optional<String> operatorToken) {
        this.isLive = isLive;
        this.isReady = isReady;
        this.hostMetrics = hostMetrics;
        this.ledgerMetrics = ledgerMetrics;
        this.tokenHash = operatorToken.map(PortRoutes::hashOf);
    }

    /** Replaces the token that grants access to the metrics; if empty, no token does. */
    public void replaceToken(Optional<String> operatorToken) {
        tokenHash = operatorToken.map(PortRoutes::hashOf);
    }

    private static Hash hashOf(String token) {
        return Sha256.hash(Bytes.utf8(token));
    }

    public List<Route> routes() {
        return List.of(
                probe("live", isLive),
                probe("ready", () -> isLive.getAsBoolean() && isReady.getAsBoolean()),
                Route.get("/metrics")
                        .id("getMetrics")
                        .access(RouteAccess.METRICS)
                        .on(RouteWorker.BLOCKS)
                        .respond(
                                ResponseFormat.text(MediaTypes.TEXT),
                                request -> GatewayResponse.ok(PrometheusText.MEDIA_TYPE, Bytes.utf8(metrics()))));
    }

    private static Route probe(String state, BooleanSupplier condition) {
        return Route.get("/health/" + state)
                .id(state)
                .access(RouteAccess.PUBLIC)
                .on(RouteWorker.INLINE)
                .respond(ResponseFormat.json(Object.class), request -> {
                    boolean holds = condition.getAsBoolean();
                    return GatewayResponse.json(
                            holds ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE, Map.of(state, holds));
                });
    }

    @Override
    public CompletableFuture<AuthorizedRequest> authorize(
            GatewayRequest head, RequestProgress progress, AccessScope scope) {
        Optional<Hash> shown = head.headers()
                .find("authorization")
                .filter(header -> header.regionMatches(/* ignoreCase= */ true, 0, SCHEME, 0, SCHEME.length()))
                .map(header -> hashOf(header.substring(SCHEME.length())));
        if (shown.isEmpty() || !shown.equals(tokenHash)) {
            return CompletableFuture.failedFuture(
                    new HttpProblem(ProblemType.NOT_OPERATOR, "send the operator's token as Authorization: Bearer"));
        }
        progress.setPayer(OPERATOR);
        return CompletableFuture.completedFuture(new AuthorizedRequest(head, Optional.empty(), OPERATOR, progress));
    }

    /** Prometheus requires the series of a family to be contiguous, across all ledgers. */
    String metrics() {
        List<Series> all = new ArrayList<>(hostMetrics.get());
        ledgerMetrics.get().forEach((name, source) -> all.addAll(labelled(name, source)));
        Map<String, List<Series>> byFamily =
                all.stream().collect(Collectors.groupingBy(Series::family, LinkedHashMap::new, Collectors.toList()));
        return PrometheusText.of(
                byFamily.values().stream().flatMap(List::stream).toList());
    }

    /** A ledger that closes or fails meanwhile does not affect the other ledgers' metrics. */
    private static List<Series> labelled(String ledger, Supplier<List<Series>> source) {
        try {
            return source.get().stream().map(series -> labelled(ledger, series)).toList();
        } catch (RuntimeException e) {
            LOG.debug("no metrics for the ledger {}", ledger, SafeText.thrown(e));
            return List.of();
        }
    }

    private static Series labelled(String ledger, Series series) {
        Map<String, String> labels = new TreeMap<>(series.labels());
        labels.put("ledger", ledger);
        return Series.sample(series.family(), series.type(), series.help(), series.suffix(), labels, series.value());
    }
}
