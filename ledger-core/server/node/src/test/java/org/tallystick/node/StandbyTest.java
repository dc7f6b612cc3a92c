package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;

@Timeout(120)
@Tag("slow")
class StandbyTest {
    @TempDir
    private Path directory;

    private NodeSettings settings() {
        return new NodeSettings(
                "",
                Map.of(
                        Setting.DEVELOPMENT, "true",
                        Setting.DIRECTORY, directory.toString(),
                        Setting.LISTEN, "127.0.0.1:0"));
    }

    @Test
    void aNodeInStandbyServesReadsAndMakesCallsWait() {
        try (NodeSettings settings = settings();
                Ledger ledger = settings.builder(List.of()).standby().open()) {
            AccountClient account = settings.client(ledger);
            var issue = new TokenContract.Issue("EUR", account.id(), Amount.of(5));

            assertThat(ledger.query(new RegistryContract.AllVersions()).join().versionOf("token"))
                    .isEqualTo(2);
            assertThat(ledger.health().state()).isEqualTo(Health.State.STARTING);
            assertThat(ledger.operations().listenAddress()).isEmpty();
            assertThat(ledger.operations().metrics()).isNotNull();
            assertThatThrownBy(ledger.operations().repair()::join).hasMessageContaining("in standby");
            assertThatThrownBy(account.withValidity(Duration.ofMillis(500))
                            .callForOutcome(issue)
                            .join()::resultOrThrow)
                    .hasMessageContaining("operations().activate()");
            var waiting = account.callForOutcome(issue);
            assertThat(ledger.head().height()).isZero();

            ledger.operations().activate();
            ledger.operations().activate();

            assertThat(waiting.join().receiptOrThrow().succeeded()).isTrue();
            assertThat(ledger.operations().listenAddress()).startsWith("127.0.0.1:");
        }
    }

    @Test
    void aClosedNodeCannotBeActivated() {
        try (NodeSettings settings = settings()) {
            Ledger ledger = settings.builder(List.of()).standby().open();
            ledger.close();

            assertThatThrownBy(ledger.operations()::activate).isInstanceOf(LedgerClosedException.class);
        }
    }
}
