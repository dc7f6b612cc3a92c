package org.tallystick.acceptance;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

/** The block explorer takes and shows the amounts of a token with its decimals, and calls between contracts. */
class TokenPageIT extends InBrowser {
    @TempDir
    private Path directory;

    /** Has no labels. Pays from its own account. */
    public static final class Till extends RecordContract {
        public record Refund(Hash asset, int cents) implements Call<Void> {}

        public record Refunded(int cents) implements Event {}

        public record Reenter() implements Call<Void> {}

        public record Crash() implements Call<Void> {}

        public Till() {
            super("till", 1);
            voidCall(Refund.class, (refund, context) -> {
                context.call(new TokenContract.Transfer(refund.asset(), context.sender(), Amount.of(refund.cents())));
                context.emit(new Refunded(refund.cents()));
            });
            voidCall(Reenter.class, (reenter, context) -> context.call(new Crash()));
            voidCall(Crash.class, (crash, context) -> {
                throw new IllegalStateException("broken");
            });
        }
    }

    @Test
    void anAssetIsCreatedIssuedAndTransferredWithItsDecimals() throws Exception {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        SqlProjection lists = SqlProjection.embedded(directory);
        try (Ledger ledger =
                Town.node(directory, new Till()).service(lists).service(gateway).open()) {
            ledger.ready().join();
            Page page = visitor("en", 1_280, gateway.uri().toString());
            go(page, "key");
            page.waitForDownload(() -> press(page, "Generate a key"));
            AccountId own = AccountId.fromHex(page.innerText("main dd a"));
            AccountId family = AccountId.fromHex("2".repeat(64));
            Hash euro = TokenContract.assetId(own, "EUR");
            go(page, "contracts/token");

            createAndIssue(page, own);
            Locator form = open(page, "Transfer");
            form.getByLabel("Asset").fill(euro.toString());
            field(form, "To").fill(family.toString());
            field(form, "Amount EUR").fill("12.505");
            assertThat(form.locator("input:invalid")).hasCount(1);
            field(form, "Amount EUR").fill("500");
            confirmNewAccount(page, form, family);
            see(page, "has 100.00 EUR, but needs 500.00 EUR.");
            field(form, "Asset").fill("EUR@" + own);
            assertThat(form.locator(".resolved code")).hasText(euro.toString());
            field(form, "Amount EUR").fill("12.5");
            field(form, "Memo").fill("text:café");
            see(page, "Transfer 12.50 EUR to");
            send(form);
            see(page, "12.50 EUR was transferred from");
            inspect(page, "token-transfer");
            assertThat(ledger.query(new TokenContract.BalanceOf(euro, family)).join())
                    .isEqualTo(Amount.of(1250));
            payTheTill(page, form);
            callTheTill(page, euro);

            await().atMost(Duration.ofSeconds(60)).until(() -> lists.lag().blocks() == 0);
            Page dutch = visitor("nl", 1_280, gateway.uri().toString());
            for (String path : new String[] {
                "overview", "accounts/" + family, "contracts/token/balances", "contracts/token/Transferred"
            }) {
                go(dutch, path);
                see(dutch, "12,50 EUR");
                inspect(dutch, "token-" + path.replaceAll("/.{64}$|^contracts/token/", ""));
            }
            dutch.locator("tbody a[href^='#/transactions/']").last().click();
            assertThat(dutch.locator("dd:has(> .soft + bdi)").first()).hasText("text:café");
            go(page, "accounts/" + new ContractId("till").account());
            see(page, "None: only the contract acts for this account");
            assertThat(page.locator("main dd a[href='#/contracts/till']")).hasText("till");
            assertThat(page.locator("main a[href^='#/tokens/']").first())
                    .hasText(Pattern.compile("^11.50\\sEUR \\(issuer"));
            inspect(page, "token-contract-account");
            page.context().close();
            dutch.context().close();
        }
        assertThat(errors).isEmpty();
    }

    /** A confirmation counts only for the id that it shows. */
    private void confirmNewAccount(Page page, Locator form, AccountId account) throws IOException {
        Locator confirmation = form.getByLabel("This id is correct");
        field(form, "To").fill("1".repeat(64));
        send(form);
        confirmation.check();
        field(form, "To").fill(account.toString());
        assertThat(confirmation).hasCount(0);
        send(form);
        assertThat(confirmation).not().isChecked();
        see(page, "the ledger has never seen this account");
        inspect(page, "token-new-account");
        confirmation.check();
        send(form);
    }

    private void payTheTill(Page page, Locator transfer) throws IOException {
        field(transfer, "To").fill("contract:til");
        assertThat(field(transfer, "To"))
                .hasJSProperty("validationMessage", "This ledger has no contract with this name.");
        field(transfer, "To").fill("contract:till");
        see(page, "Transfer 12.50 EUR to contract:till");
        send(transfer);
        assertThat(transfer.locator("[role=status]")).containsText("to contract:till");
        inspect(page, "token-to-contract");
    }

    private void callTheTill(Page page, Hash euro) throws IOException {
        go(page, "contracts/till");
        send(open(page, "Reenter"));
        see(page, "a contract cannot be called or queried by a contract that it has called");
        send(open(page, "Crash"));
        see(page, "The contract, or one that it called, threw an exception.");
        Locator form = open(page, "Refund");
        field(form, "Asset").fill(euro.toString());
        field(form, "Cents").fill("2000");
        send(form);
        see(page, "till > token: contract:till has 12.50 EUR");
        inspect(page, "token-nested-reverts");
        field(form, "Cents").fill("100");
        send(form);
        see(page, "1.00 EUR was transferred from contract:till");
        form.locator("[role=status] a:text-is('Details')").click();
        see(page, "Event: Transferred · token");
        see(page, "Event: Refunded · till");
        see(page, "asked: Refund");
        inspect(page, "token-nested-call");
    }

    private static void createAndIssue(Page page, AccountId own) {
        Locator form = open(page, "Create asset");
        form.getByLabel("Symbol").fill("EUR");
        form.getByLabel("Decimals").fill("2");
        form.locator("input[type=checkbox]").check();
        field(form, "Cap EUR").fill("1000");
        see(page, "Create the asset EUR with 2 decimals. Cap: 1,000.00 EUR.");
        send(form);
        see(page, "was created with 2 decimals");

        form = open(page, "Issue");
        form.getByLabel("Symbol").fill("EUR");
        field(form, "To").fill(own.toString());
        field(form, "Amount EUR").fill("100");
        see(page, "Issue 100.00 EUR to");
        send(form);
        see(page, "100.00 EUR was issued to");
    }

    static Locator open(Page page, String call) {
        String summary = "summary:text-is('" + call + "')";
        page.click(summary);
        return page.locator("details:has(> " + summary + ")");
    }

    /** Finds an input by the start of its label, which can have a hint after the field's name. */
    static Locator field(Locator form, String label) {
        return form.getByLabel(Pattern.compile("^" + label.replace(" ", " ?")));
    }

    private static void send(Locator form) {
        form.locator("button.primary").click();
    }
}
