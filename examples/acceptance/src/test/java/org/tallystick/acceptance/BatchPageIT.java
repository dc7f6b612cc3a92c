package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallResult;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.fixtures.TownOffice;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Amount;
import org.tallystick.model.Receipt;
import org.tallystick.projection.SqlProjection;

/** How the page shows a transaction with several calls, and how its forms take "no limit". */
@Tag("smoke")
class BatchPageIT extends InBrowser {
    @TempDir
    private Path directory;

    @Test
    void eachCallIsShownAndProvenAndAFormTakesNoLimit() throws Exception {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        try (Ledger ledger = Town.node(directory).service(gateway).open()) {
            ledger.ready().join();
            AccountClient town = ledger.account(Town.MUNICIPALITY);
            Call<?> issue = new TokenContract.Issue("SWIM", Town.id(Town.FAMILY), Amount.of(5));
            Receipt reverted = town.callForOutcome(CallBatch.of(issue, new Grants.Withdraw(7)))
                    .join()
                    .receiptOrThrow();
            Receipt done = town.callForOutcome(CallBatch.of(issue, Town.grant(1, 30_000, "bicycle")))
                    .join()
                    .receiptOrThrow();
            Page page = visitor("en", 1_280, gateway.uri().toString());

            for (Receipt receipt : List.of(reverted, done)) {
                go(page, "transactions/" + receipt.transactionId());
                see(page, receipt.succeeded() ? "Municipality granted €300.00 to" : "Call 2: There is no grant 7.");
                see(page, "Call 1: Issue");
                press(page, "Check this yourself");
                see(page, "Validators that signed for it");
            }
            inspect(page, "batch");

            go(page, "contracts/access");
            page.click("summary:text-is('Grant a role')");
            Locator form = page.locator("details[open]");
            form.getByLabel("Role").fill("payer");
            form.getByLabel("Account").fill(Town.id(Town.FAMILY).toString());
            form.getByLabel("Limit").fill("no limit");
            see(page, "maximum: no limit");
            page.context().close();
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void theCallsOfAStepAreShownAndProvenAndItsOrderIsListed() throws Exception {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        SqlProjection lists = SqlProjection.embedded(directory);
        try (Ledger ledger = Town.node(directory, genesis -> genesis.contract(ApprovalsContract.ID, 1))
                .service(lists)
                .service(gateway)
                .open()) {
            ledger.ready().join();
            TownOffice office = new TownOffice(ledger);
            Call<?> issue = new TokenContract.Issue("SWIM", Town.id(Town.FAMILY), Amount.of(5));
            List<Run> runs = office.approved(List.of(office.step(issue), office.step(issue, new Grants.Withdraw(7))));
            List<CallResult<StepResult>> results =
                    ledger.account(Town.FAMILY).callInOrder(runs).join();
            Page page = visitor("en", 1_280, gateway.uri().toString());

            for (CallResult<StepResult> result : results) {
                boolean hasFailed = result.value().failure().isPresent();
                go(page, "transactions/" + result.receipt().transactionId());
                see(page, hasFailed ? "Call 2: Withdraw" : "was executed; 1 to go");
                see(page, "Call 1: Issue");
                press(page, "Check this yourself");
                see(page, "Validators that signed for it");
                inspect(page, hasFailed ? "step-failed" : "step-done");
            }
            await().atMost(Duration.ofSeconds(60)).until(() -> lists.lag().blocks() == 0);
            go(page, "contracts/approvals/orders");
            see(page, "executed");
            inspect(page, "orders");
            page.context().close();
        }
        assertThat(errors).isEmpty();
    }
}
