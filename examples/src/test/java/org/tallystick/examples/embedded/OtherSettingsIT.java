package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;

/** The applications of two of four operators construct a contract with another setting. The documents quote this code. */
@Timeout(120)
class OtherSettingsIT {
    /** Returns the fee for a sale. */
    public static final class Fee extends RecordContract {
        public record Settings(int version, int percent) {}

        public record Sell(long cents) implements Call<Long> {}

        public Fee(Settings settings) {
            super("fee", settings.version(), settings);
            int percent = settings.percent();
            call(Sell.class, (sell, context) -> sell.cents() * percent / 100);
        }
    }

    private static Fee fee(int version, int percent) {
        return new Fee(new Fee.Settings(version, percent));
    }

    private static long sell(Ledger node) {
        return TokenLedger.newAccount(node)
                .callForOutcome(new Fee.Sell(100))
                .join()
                .resultOrThrow();
    }

    @Test
    void allRunTheSettingOfTheLedgerAndAnotherIsNoConsent(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = LocalCluster.in(directory)
                .separateOperators()
                .genesis(genesis -> genesis.contract(ContractRefs.of(fee(1, 1))))
                .create()) {
            AccountId nobody = new AccountId(Hash.ZERO); // so that only the copies are consent
            for (int node = 0; node < 4; node++) {
                List<Fee> copies = node < 2 ? List.of(fee(1, 1), fee(2, 2)) : List.of(fee(1, 999), fee(2, 999));
                cluster.start(
                        node,
                        builder -> builder.contract(copies.get(0))
                                .contract(copies.get(1))
                                .governor(nobody));
            }
            assertThat(cluster.nodes()).map(OtherSettingsIT::sell).containsOnly(1L);

            Ledger first = cluster.node(0);
            ContractCode second = LedgerGovernance.codeOf(fee(2, 2));
            cluster.decide(first.governance()
                    .upload(first.account(cluster.governorKey(0)), second)
                    .join()
                    .withGracePeriod(Duration.ZERO));
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !cluster.node(2)
                            .health()
                            .findings(Health.Cause.AWAITING_CONSENT)
                            .isEmpty());
            assertThat(cluster.nodes()).map(OtherSettingsIT::sell).containsOnly(1L);

            Ledger ledger = cluster.node(2);
            Hash hash = ledger.health()
                    .findings(Health.Cause.AWAITING_CONSENT)
                    .get(0)
                    .detail("code")
                    .map(Hash::fromHex)
                    .orElseThrow();
            ContractCode own = LedgerGovernance.codeOf(fee(2, 999));
            List<String> differences = ledger.governance().compare(hash, own).get();
            assertThat(differences).containsExactly("the settings differ");
            ledger.governance().acceptCode(hash).get();
            await().atMost(Duration.ofSeconds(60)).until(() -> sell(first) == 2);
        }
    }
}
