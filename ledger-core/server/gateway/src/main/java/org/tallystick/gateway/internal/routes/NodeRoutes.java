package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.gateway.AddressBook;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.access.TransactionFilter;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Documents.AccountName;
import org.tallystick.gateway.internal.response.Documents.Finality;
import org.tallystick.gateway.internal.response.Documents.FindingEntry;
import org.tallystick.gateway.internal.response.Documents.GenesisDocument;
import org.tallystick.gateway.internal.response.Documents.HealthReport;
import org.tallystick.gateway.internal.response.Documents.NodeStatus;
import org.tallystick.gateway.internal.response.Documents.PeerEntry;
import org.tallystick.gateway.internal.response.Documents.QuotaEntry;
import org.tallystick.gateway.internal.response.Documents.ValidatorEntry;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;

/** Health, metrics, status and genesis of the node. */
public final class NodeRoutes {

    private final Ledger ledger;
    private final boolean hasApplication;
    private final List<AccountName> accountNames;
    private volatile Optional<GatewayResponse> genesisResponse = Optional.empty();

    public NodeRoutes(Ledger ledger, boolean hasApplication, AddressBook addressBook) {
        this.ledger = ledger;
        this.hasApplication = hasApplication;
        this.accountNames = addressBook.accounts().entrySet().stream()
                .map(entry -> new AccountName(entry.getValue(), entry.getKey()))
                .toList();
    }

    public List<Route> routes(ReaderAuthorizer authorizer) {
        return List.of(
                probe(
                        Route.get("/health/live")
                                .id("getLiveness")
                                .summary("Liveness probe: 503 if the node needs a restart"),
                        health -> !health.needsRestart()),
                probe(
                        Route.get("/health/ready")
                                .id("getReadiness")
                                .summary("Readiness probe: 503 unless transactions can be finalised"),
                        Health::isRunning),
                Route.get("/metrics")
                        .id("getMetrics")
                        .summary("The node's metrics in Prometheus format")
                        .access(RouteAccess.METRICS)
                        .on(RouteWorker.BLOCKS)
                        .respond(ResponseFormat.text(MediaTypes.TEXT), request -> metrics()),
                Route.get("/v1/status")
                        .id("getStatus")
                        .summary("Health with its findings, last block, validators, peers and governors")
                        .access(RouteAccess.CHAIN)
                        .on(RouteWorker.BLOCKS)
                        .respondJson(NodeStatus.class, request -> status(readableContracts(request, authorizer))),
                Route.get("/v1/genesis")
                        .id("getGenesis")
                        .summary("The genesis, as bytes and as a genesis file")
                        .access(RouteAccess.CLIENT)
                        .on(RouteWorker.BLOCKS)
                        .respond(ResponseFormat.json(GenesisDocument.class), request -> genesis()));
    }

    /**
     * A probe bypasses the workers. It reports the state, with status 503 unless the predicate accepts the health. It is public,
     * so it omits the findings, which would tell an attacker which validator to stop next.
     */
    Route probe(Route.RouteBuilder route, Predicate<Health> isHealthy) {
        return route.access(RouteAccess.PUBLIC)
                .on(RouteWorker.INLINE)
                .mayRespond(HttpStatus.SERVICE_UNAVAILABLE, "The node is unhealthy")
                .respond(ResponseFormat.json(HealthReport.class), request -> {
                    Health health = ledger.health();
                    HttpStatus status = isHealthy.test(health) ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE;
                    return GatewayResponse.json(status, report(health, Optional.empty()));
                });
    }

    private HealthReport report(Health health, Optional<List<FindingEntry>> findings) {
        return new HealthReport(health.isRunning(), health.state(), findings, ledger.chainId(), ledger.hostTime());
    }

    private GatewayResponse metrics() {
        String text = PrometheusText.of(ledger.operations().metrics().series());
        return GatewayResponse.ok(PrometheusText.MEDIA_TYPE, Bytes.utf8(text));
    }

    /** Cached: every client requests it when connecting, and it is large with many contracts. */
    private GatewayResponse genesis() {
        GatewayResponse response = genesisResponse.orElseGet(() -> {
            Genesis genesis = ledger.genesis().withoutClasses();
            return GatewayResponse.json(
                    HttpStatus.OK,
                    new GenesisDocument(ledger.chainId(), GenesisCodec.encode(genesis), GenesisJson.print(genesis)));
        });
        genesisResponse = Optional.of(response);
        return response;
    }

    /** Clears the cached genesis response. Thread-safe. */
    public void clearGenesisCache() {
        genesisResponse = Optional.empty();
    }

    private Optional<List<String>> readableContracts(AuthorizedRequest request, ReaderAuthorizer authorizer) {
        TransactionFilter filter = authorizer.transactionFilter(request);
        return filter.isUnrestricted()
                ? Optional.empty()
                : Optional.of(ledger.state().schemas().keySet().stream()
                        .filter(filter::allows)
                        .sorted()
                        .toList());
    }

    private NodeStatus status(Optional<List<String>> readableContracts) {
        Metrics metrics = ledger.operations().metrics();
        List<FindingEntry> findings =
                metrics.health().findings().stream().map(FindingEntry::of).toList();
        return new NodeStatus(
                report(metrics.health(), Optional.of(findings)),
                ledger.nodeId(),
                metrics.head(),
                metrics.epoch(),
                metrics.pending(),
                metrics.storeBytes(),
                metrics.quorum(),
                metrics.validators().stream().map(ValidatorEntry::of).toList(),
                peers(),
                governors(),
                readableContracts.isEmpty() ? accountNames : List.of(),
                metrics.quotas().stream().map(NodeRoutes::quotaEntry).toList(),
                metrics.projection().map(Projection.Lag::blocks),
                new Finality(
                        metrics.finality().counts(),
                        Math.round(metrics.finality().seconds() * 1_000)),
                hasApplication,
                readableContracts);
    }

    private List<PeerEntry> peers() {
        return ledger.operations().peers().stream()
                .map(peer -> new PeerEntry(peer.id(), validatorName(peer.id()), peer.address()))
                .toList();
    }

    private Optional<String> validatorName(NodeId node) {
        return ledger.config().validators().validators().stream()
                .filter(validator -> validator.node().equals(node))
                .map(Validator::name)
                .findFirst();
    }

    /** Empty if the store cannot be read, since that is when the rest of the status is needed most. */
    private List<AccountName> governors() {
        return ledger.governance().status().exceptionally(fault -> Optional.empty()).join().stream()
                .flatMap(status -> status.governance().governors().stream())
                .map(governor -> new AccountName(governor.account(), governor.name()))
                .toList();
    }

    private static QuotaEntry quotaEntry(QuotaUse use) {
        return new QuotaEntry(
                use.organisation(),
                use.quota().bytesPerDay(),
                use.bytesUsed(),
                use.quota().stateBytes(),
                use.stateUsed());
    }
}
