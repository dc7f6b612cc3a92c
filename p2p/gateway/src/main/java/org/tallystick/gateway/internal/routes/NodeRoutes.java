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
import org.tallystick.gateway.internal.reply.Documents.AccountName;
import org.tallystick.gateway.internal.reply.Documents.Finality;
import org.tallystick.gateway.internal.reply.Documents.GenesisDocument;
import org.tallystick.gateway.internal.reply.Documents.HealthReport;
import org.tallystick.gateway.internal.reply.Documents.NodeStatus;
import org.tallystick.gateway.internal.reply.Documents.PeerEntry;
import org.tallystick.gateway.internal.reply.Documents.QuotaEntry;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.reply.MediaTypes;
import org.tallystick.gateway.internal.routes.RouteDescription.AnswerFormat;
import org.tallystick.internal.codec.GenesisJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;

/** Health, metrics, status and genesis of the node. */
public final class NodeRoutes {
    private final Ledger ledger;
    private final boolean hasApplication;
    private volatile Optional<HttpAnswer> genesisAnswer = Optional.empty();

    public NodeRoutes(Ledger ledger, boolean hasApplication) {
        this.ledger = ledger;
        this.hasApplication = hasApplication;
    }

    public List<Route> routes() {
        return List.of(
                probe(
                        Route.get("/health/live").id("getLiveness").summary("503 when the node needs a restart"),
                        health -> !health.needsRestart()),
                probe(
                        Route.get("/health/ready").id("getReadiness").summary("503 unless calls can become final"),
                        Health::isRunning),
                Route.get("/metrics")
                        .id("getMetrics")
                        .summary("The node's figures for Prometheus")
                        .access(RouteAccess.METRICS)
                        .on(RouteWorker.BLOCKS)
                        .answer(AnswerFormat.text(MediaTypes.TEXT), request -> metrics()),
                Route.get("/v1/status")
                        .id("getStatus")
                        .summary("Health, last block, validators, peers and governors")
                        .access(RouteAccess.ALL)
                        .on(RouteWorker.BLOCKS)
                        .answerJson(NodeStatus.class, request -> status()),
                Route.get("/v1/genesis")
                        .id("getGenesis")
                        .summary("The genesis, as bytes and as a genesis file")
                        .access(RouteAccess.CLIENT)
                        .on(RouteWorker.BLOCKS)
                        .answer(AnswerFormat.json(GenesisDocument.class), request -> genesis()));
    }

    /** A probe waits for no worker. It reports the health, with the status 503 unless the health is good enough. */
    Route probe(Route.RouteBuilder route, Predicate<Health> isGoodEnough) {
        return route.access(RouteAccess.PUBLIC)
                .on(RouteWorker.INLINE)
                .mayAnswer(HttpStatus.SERVICE_UNAVAILABLE, "The node is not well")
                .answer(AnswerFormat.json(HealthReport.class), request -> {
                    Health health = ledger.health();
                    HttpStatus status = isGoodEnough.test(health) ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE;
                    return HttpAnswer.json(status, report(health));
                });
    }

    private HealthReport report(Health health) {
        return new HealthReport(health.isRunning(), health.code(), health.describe(), ledger.chainId(), ledger.now());
    }

    private HttpAnswer metrics() {
        String text = PrometheusText.of(ledger.operations().metrics().series());
        return HttpAnswer.ok(PrometheusText.MEDIA_TYPE, Bytes.utf8(text));
    }

    /** Kept: every client asks for it when it connects, and with many contracts it is large. */
    private HttpAnswer genesis() {
        HttpAnswer answer = genesisAnswer.orElseGet(() -> {
            Genesis genesis = ledger.genesis().withoutClasses();
            return HttpAnswer.json(
                    HttpStatus.OK,
                    new GenesisDocument(ledger.chainId(), GenesisCodec.encode(genesis), GenesisJson.print(genesis)));
        });
        genesisAnswer = Optional.of(answer);
        return answer;
    }

    /** Frees the answer that is kept for the genesis. Thread-safe. */
    public void forgetGenesis() {
        genesisAnswer = Optional.empty();
    }

    private NodeStatus status() {
        Metrics metrics = ledger.operations().metrics();
        List<String> warnings = metrics.health() instanceof Health.Running running ? running.suggestions() : List.of();
        return new NodeStatus(
                report(metrics.health()),
                warnings,
                ledger.nodeId(),
                metrics.head(),
                metrics.epoch(),
                metrics.pending(),
                metrics.storeBytes(),
                metrics.quorum(),
                metrics.validators(),
                peers(),
                governors(),
                metrics.quotas().stream().map(NodeRoutes::quotaEntry).toList(),
                metrics.projection().map(Projection.Lag::blocks),
                new Finality(
                        metrics.finality().counts(),
                        Math.round(metrics.finality().seconds() * 1_000)),
                hasApplication);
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

    /** Empty when the store cannot be read, since the rest of the status is then wanted most. */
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
