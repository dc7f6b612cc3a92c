package org.tallystick.acceptance;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.fixtures.Postgres;
import org.tallystick.model.Amount;
import org.tallystick.model.Governor;
import org.tallystick.model.PublicKey;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** A tenant that fills its quota in the database that it shares with others. */
@EnabledIf(value = "isInstalled", disabledReason = "needs the programs of PostgreSQL")
@Timeout(400)
class SchemaQuotaIT {
    private static final String BALLAST_OF_20_MB =
            "create table ledger_large.ballast as select repeat('x', 1000) from generate_series(1, 20000)";

    static boolean isInstalled() {
        return Postgres.programs().isPresent();
    }

    @Test
    void aSchemaStopsItsOwnLedgerOnlyUntilItShrinks(@TempDir Path directory) throws Exception {
        try (Postgres postgres = new Postgres();
                NodeSettings settings = withNewKeys(directory);
                NodeHost host =
                        NodeHost.builder(settings).database(postgres.source()).open()) {
            Ledger large = createTenant(host, settings, "large");
            Ledger small = createTenant(host, settings, "small");

            until(() -> execute(postgres, BALLAST_OF_20_MB)); // once the schema is there
            AccountClient ofLarge = settings.client(large);
            until(() -> {
                var unused = ofLarge.callForOutcome(issueTo(ofLarge));
                return large.health().describe().contains("disk quota");
            });
            AccountClient ofSmall = settings.client(small);
            ofSmall.call(issueTo(ofSmall)).join();

            execute(postgres, "drop table ledger_large.ballast");
            until(() -> large.health().isRunning());
        }
    }

    private static NodeSettings withNewKeys(Path directory) {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(Setting.DIRECTORY, directory.toString(), Setting.LISTEN, "127.0.0.1:0", Setting.QUOTA_MB, "16"));
        settings.createKeys();
        return settings;
    }

    private static Ledger createTenant(NodeHost host, NodeSettings settings, String name) {
        PublicKey key = settings.account().publicKey();
        Governor governor = new Governor("us", AccountCodec.idOf(key), key);
        LedgerTemplate template = new LedgerTemplate(
                NodeSettings.singleNodeGenesis(settings.identity(), key, List.of()),
                List.of(new LedgerTemplate.Member(settings.validator("us"), governor, List.of())),
                List.of());
        host.createTenant(name, template, List.of("us"), Map.of());
        until(() -> host.ledger(name).orElseThrow().health().isRunning());
        return host.ledger(name).orElseThrow();
    }

    private static Issue issueTo(AccountClient client) {
        return new Issue("EUR", client.id(), Amount.of(1));
    }

    private static boolean execute(Postgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return true;
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(condition);
    }
}
