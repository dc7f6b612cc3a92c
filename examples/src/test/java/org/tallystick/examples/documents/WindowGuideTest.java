package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Genesis;
import org.tallystick.projection.SqlProjection;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.store.InMemoryStorage;

/** The code of embedding.md and sql.md. */
@Tag("slow")
class WindowGuideTest {
    @Test
    void twoCallsOfTheBuilderGiveAPageAndLists(@TempDir Path directory) throws Exception {
        Identity identity = Identity.of(
                PrivateKey.generate(new SecureRandom()), Optional.of(PrivateKey.generate(new SecureRandom())));
        int port = 0;
        try (Ledger ledger = new LedgerBuilder()
                        .genesis(Genesis.builder("guide", BftEngine.NAME, Instant.EPOCH)
                                .validator(identity.validator("first"))
                                .build())
                        .identity(identity)
                        .storage(new InMemoryStorage())
                        .transport(new NoTransport())
                        .engine(new BftEngine())
                        .service(SqlProjection.embedded(directory))
                        .service(HttpGateway.listen("127.0.0.1", port).publicScope(""))
                        .open();
                InputStream status = ledger.service(HttpGateway.class)
                        .orElseThrow()
                        .uri()
                        .resolve("/v1/status")
                        .toURL()
                        .openStream()) {
            assertThat(status).asString(StandardCharsets.UTF_8).contains("projectionLag");
        }
    }

    static LedgerBuilder erasingLetters(DataSource dataSource) {
        return new LedgerBuilder().service(SqlProjection.into(dataSource).erasing("letters", "bill"));
    }

    static LedgerBuilder asTenant(DataSource database) {
        SqlProjection all = SqlProjection.into(database);
        SqlProjection ofDenHaag = all.tenant("den-haag");
        return new LedgerBuilder().service(ofDenHaag);
    }

    static LedgerBuilder inEarnest(DataSource dataSource, char[] password) {
        return new LedgerBuilder()
                .service(SqlProjection.into(dataSource))
                .service(HttpGateway.listen("0.0.0.0", 8443)
                        .tls(Path.of("gateway.p12"), password)
                        .address(URI.create("https://ledger.example.org:8443")));
    }
}
