package org.tallystick.gateway.internal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.gateway.internal.Documents.AccountName;
import org.tallystick.gateway.internal.Documents.GenesisDocument;
import org.tallystick.gateway.internal.Documents.HealthReport;
import org.tallystick.gateway.internal.Documents.NodeStatus;
import org.tallystick.gateway.internal.Documents.PeerEntry;
import org.tallystick.gateway.internal.Documents.QuotaEntry;
import org.tallystick.gateway.internal.Route.Worker;
import org.tallystick.internal.codec.GenesisJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Validator;

/** Health, metrics and status of the node. */
record NodeRoutes(Ledger ledger) {
    List<Route> routes() {
        return List.of(
                Route.of(
                        "getLiveness GET /health/live",
                        Route.PUBLIC,
                        Worker.NONE,
                        HealthReport.class,
                        "503 when the node needs a restart",
                        request -> probe(health -> !health.needsRestart())),
                Route.of(
                        "getReadiness GET /health/ready",
                        Route.PUBLIC,
                        Worker.NONE,
                        HealthReport.class,
                        "503 unless calls can become final",
                        request -> probe(Health::isRunning)),
                Route.of(
                        "getMetrics GET /metrics",
                        "metrics",
                        Worker.BLOCKS,
                        "text/plain",
                        "The node's figures for Prometheus",
                        request -> metrics()),
                Route.of(
                        "getStatus GET /v1/status",
                        Route.ALL,
                        Worker.BLOCKS,
                        NodeStatus.class,
                        "Health, last block, validators, peers and governors",
                        request -> status()),
                Route.of(
                        "getGenesis GET /v1/genesis",
                        Route.CLIENT,
                        Worker.BLOCKS,
                        GenesisDocument.class,
                        "The genesis, as bytes and as a genesis file",
                        request -> new GenesisDocument(
                                ledger.chainId(),
                                GenesisCodec.encode(ledger.genesis()),
                                GenesisJson.print(ledger.genesis()))));
    }

    private HttpAnswer probe(Predicate<Health> good) {
        Health health = ledger.health();
        return HttpAnswer.json(good.test(health) ? 200 : 503, report(health));
    }

    private HealthReport report(Health health) {
        return new HealthReport(health.isRunning(), health.code(), health.describe(), ledger.chainId(), ledger.now());
    }

    private NodeStatus status() {
        Metrics now = ledger.operations().metrics();
        List<Validator> validators = ledger.config().validators().validators();
        List<PeerEntry> peers = ledger.operations().peers().stream()
                .map(peer -> new PeerEntry(
                        peer.id(),
                        validators.stream()
                                .filter(one -> one.node().equals(peer.id()))
                                .map(Validator::name)
                                .findFirst(),
                        peer.address()))
                .toList();
        // The status is wanted most when the store cannot be read.
        List<AccountName> governors =
                ledger.governance().status().exceptionally(fault -> Optional.empty()).join().stream()
                        .flatMap(status -> status.governance().governors().stream())
                        .map(one -> new AccountName(one.account(), one.name()))
                        .toList();
        return new NodeStatus(
                report(now.health()),
                now.health() instanceof Health.Running running ? running.suggestions() : List.of(),
                ledger.nodeId(),
                now.head(),
                now.epoch(),
                now.pending(),
                now.storeBytes(),
                now.quorum(),
                now.validators(),
                peers,
                governors,
                now.quotas().stream().map(NodeRoutes::entry).toList(),
                now.projection().map(Projection.Lag::blocks));
    }

    private static QuotaEntry entry(QuotaUse use) {
        return new QuotaEntry(
                use.organisation(),
                use.quota().bytesPerDay(),
                use.bytesUsed(),
                use.quota().stateBytes(),
                use.stateUsed());
    }

    private HttpAnswer metrics() {
        StringBuilder out = new StringBuilder();
        String family = "";
        for (Metrics.Series one : ledger.operations().metrics().series()) {
            if (!one.family().equals(family)) {
                family = one.family();
                out.append("# HELP " + family + " " + one.help() + ".\n# TYPE " + family + " "
                        + one.type().name().toLowerCase(Locale.ROOT) + "\n");
            }
            StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
            one.labels()
                    .forEach((name, value) -> labels.add(name + "=\""
                            + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\""));
            out.append(family + one.suffix() + labels + " "
                    + BigDecimal.valueOf(one.value()).stripTrailingZeros().toPlainString() + "\n");
        }
        return new HttpAnswer(200, "text/plain; version=0.0.4; charset=utf-8", Bytes.utf8(out.toString()), false);
    }
}
