package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ContractRefs;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.fixtures.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.testkit.ContractTestHarness;
import tools.jackson.databind.JsonNode;

/** A query's access control applies on every path to it. */
@Tag("slow")
class GatewayNestedQueryTest extends GatewayFixture {
    private static final AccountId OWNER = Town.id(MUNICIPALITY);

    /** Shows a salary only to its owner. */
    public static final class Payroll extends RecordContract {
        public record SalaryOf(AccountId owner) implements Query<Integer> {}

        public record Forwarded(AccountId owner) implements Query<Integer> {}

        public record NotYours() implements Reason {}

        public Payroll() {
            super("payroll", 1);
            query(SalaryOf.class, (of, state) -> {
                require(state.reader().orElse(of.owner()).equals(of.owner()), new NotYours());
                return 500;
            });
            query(Forwarded.class, (of, state) -> state.query(new SalaryOf(of.owner())));
        }
    }

    /** Has no access control of its own. */
    public static final class Report extends RecordContract {
        public record Show(AccountId owner) implements Query<Integer> {}

        public record IsPaid(AccountId owner) implements Query<Boolean> {}

        public record Copy(AccountId owner) implements Call<Integer> {}

        public Report() {
            super("report", 1);
            query(Show.class, (of, state) -> state.query(new Payroll.Forwarded(of.owner())));
            query(IsPaid.class, (of, state) -> state.queryWithoutReader(new Payroll.Forwarded(of.owner())) > 0);
            call(Copy.class, (of, context) -> context.query(new Payroll.SalaryOf(of.owner())));
        }
    }

    private int statusOf(String contract, String query) {
        return post("/v1/contracts/" + contract + "/queries/" + query, Map.of("owner", OWNER.toString()))
                .statusCode();
    }

    private long quotedLimit() {
        String call = new Report().codec().encode(new Report.Copy(OWNER)).toHex();
        JsonNode answer =
                json(post("/v1/quotes", Map.of("sender", OWNER.toString(), "contract", "report", "call", call)));
        return Long.parseLong(answer.at("/quote/resourceLimit").asString());
    }

    @Test
    void nestedQueriesAndFeeEstimatesSeeTheClientUnlessTheAuthorOptsOut() {
        gateway.publicScope("");
        open(Town.node(directory)
                .genesis(Genesis.builder("open", BftEngine.NAME, Instant.EPOCH)
                        .validator(new Validator(
                                "Assen",
                                Town.key(11).publicKey(),
                                new NodeId(Town.key(10).publicKey())))
                        .governance(new Governance(
                                List.of(new Governor(
                                        "Assen", OWNER, Town.key(12).publicKey())),
                                1,
                                1))
                        .economy(Economy.of("TLY", Map.of(OWNER, Amount.of(1_000_000))))
                        .contract(ContractRefs.of(new Payroll()))
                        .contract(ContractRefs.of(new Report()))
                        .build()));
        assertThat(statusOf("report", "Show")).isEqualTo(200);
        long ofSuccess = quotedLimit();

        token = null;

        assertThat(statusOf("payroll", "SalaryOf")).isEqualTo(422);
        assertThat(statusOf("payroll", "Forwarded")).isEqualTo(422);
        assertThat(statusOf("report", "Show")).isEqualTo(422);
        assertThat(statusOf("report", "IsPaid")).isEqualTo(200);
        assertThat(quotedLimit())
                .as("the fallback limit of a dry run that reverts")
                .isGreaterThan(ofSuccess);
    }

    @Test
    void theReaderOfACallIsItsSender() throws ContractRevert {
        ContractTestHarness harness = new ContractTestHarness(new Payroll(), new Report());
        AccountId alice = harness.account("alice");
        AccountId bob = harness.account("bob");

        assertThat(harness.call(alice, new Report.Copy(alice))).isEqualTo(500);
        assertThatThrownBy(() -> harness.call(bob, new Report.Copy(alice))).hasMessageContaining("NotYours");
        assertThatThrownBy(() -> harness.queryAs(bob, new Report.Show(alice))).hasMessageContaining("NotYours");
    }
}
