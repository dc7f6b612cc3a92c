package org.tallystick.acceptance;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

/** The block explorer takes and shows the amounts of a token with its decimals. */
class TokenPageIT extends InBrowser {
    @TempDir
    private Path directory;

    @Test
    void anAssetIsCreatedIssuedAndTransferredWithItsDecimals() throws Exception {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        SqlProjection lists = SqlProjection.embedded(directory);
        try (Ledger ledger =
                Town.node(directory).service(lists).service(gateway).open()) {
            ledger.ready().join();
            Page page = visitor("en", 1_280, gateway.uri().toString());
            go(page, "key");
            page.waitForDownload(() -> press(page, "Generate a key"));
            AccountId own = AccountId.fromHex(page.innerText("main dd a"));
            AccountId family = Town.id(Town.FAMILY);
            Hash euro = TokenContract.assetId(own, "EUR");
            go(page, "contracts/token");

            createAndIssue(page, own);
            Locator form = open(page, "Transfer");
            form.getByLabel("Asset").fill(euro.toString());
            field(form, "To").fill(family.toString());
            field(form, "Amount EUR").fill("12.505");
            assertThat(form.locator("input:invalid")).hasCount(1);
            field(form, "Amount EUR").fill("500");
            send(form);
            see(page, "has 100.00 EUR, but needs 500.00 EUR.");
            field(form, "Amount EUR").fill("12.5");
            see(page, "Transfer 12.50 EUR to");
            send(form);
            see(page, "12.50 EUR was transferred from");
            inspect(page, "token-transfer");
            assertThat(ledger.query(new TokenContract.BalanceOf(euro, family)).join())
                    .isEqualTo(Amount.of(1250));

            await().atMost(Duration.ofSeconds(60)).until(() -> lists.lag().blocks() == 0);
            Page dutch = visitor("nl", 1_280, gateway.uri().toString());
            for (String path : new String[] {
                "overview", "accounts/" + family, "contracts/token/balances", "contracts/token/Transferred"
            }) {
                go(dutch, path);
                see(dutch, "12,50 EUR");
                inspect(dutch, "token-" + path.replaceAll("/.{64}$|^contracts/token/", ""));
            }
            page.context().close();
            dutch.context().close();
        }
        assertThat(errors).isEmpty();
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

    private static Locator open(Page page, String call) {
        String summary = "summary:text-is('" + call + "')";
        page.click(summary);
        return page.locator("details:has(> " + summary + ")");
    }

    /** Finds an input by the start of its label, which can have a hint after the field's name. */
    private static Locator field(Locator form, String label) {
        return form.getByLabel(Pattern.compile("^" + label.replace(" ", " ?")));
    }

    private static void send(Locator form) {
        form.locator("button.primary").click();
    }
}
