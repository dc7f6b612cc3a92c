package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.node.FeeLedger.OWN;
import static org.tallystick.internal.node.FeeLedger.SECOND;
import static org.tallystick.internal.node.FeeLedger.USER;

import org.example.limits.LimitsContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.QueryResult;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;

/** A running node applies the prices and the named limits of its ledger's current protocol to code that it has already loaded. */
@Tag("slow")
@Timeout(120)
class PricesOnNodeTest {
    private static final int NUMBERS = 700_000;

    private final LimitsContract contract = new LimitsContract();

    @Test
    void codeReleasedUnderProtocol2GetsTheRulesOfProtocol3WithoutARestart() {
        try (FeeLedger node = new FeeLedger()) {
            node.solo.parameters(Parameters.DEFAULT.toBuilder().protocol(2).build());
            Ledger ledger = node.open(node.policy(FeeLedger.FIRST, contract));
            node.decide(OWN, SECOND, node.upload(OWN, LedgerGovernance.codeOf(contract)));
            FeeLedger.until(() ->
                    ledger.query(new RegistryContract.AllVersions()).join().versionOf("limits") == 1);

            assertThat(append(ledger)).isInstanceOf(QueryResult.Answer.class);
            assertThat(run(ledger, "grow numbers", NUMBERS)).isInstanceOf(Outcome.Succeeded.class);
            assertThat(run(ledger, "events", 65)).isEqualTo(new Outcome.Failed(Outcome.Cause.EXCEPTION));
            int loads = node.loaded.size();

            node.decide(OWN, SECOND, Release.protocol(3, 0));
            FeeLedger.until(() -> ledger.config().parameters().protocol() == 3);

            assertThat(run(ledger, "grow numbers", NUMBERS))
                    .isEqualTo(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
            assertThat(append(ledger))
                    .isInstanceOfSatisfying(
                            QueryResult.Reverted.class,
                            reverted ->
                                    assertThat(reverted.message()).contains("allocates more than 33,554,432 bytes"));
            assertThat(run(ledger, "events", 65))
                    .isInstanceOfSatisfying(
                            Outcome.Reverted.class,
                            reverted -> assertThat(reverted.message()).contains("a call emits at most 64 events"));
            assertThat(node.loaded).hasSize(loads);
        }
    }

    private QueryResult append(Ledger ledger) {
        return ledger.state()
                .query(contract.id(), contract.codec().encode(new LimitsContract.Append(NUMBERS)))
                .join();
    }

    private static Outcome run(Ledger ledger, String name, int size) {
        SubmitResult submitted = ledger.account(USER)
                .callForOutcome(new LimitsContract.Run(name, size))
                .join()
                .submitted();
        return ((SubmitResult.Final) submitted).receipt().outcome();
    }
}
