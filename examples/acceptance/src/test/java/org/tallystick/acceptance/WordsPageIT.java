package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.PageIT.go;
import static org.tallystick.acceptance.PageIT.press;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Unit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

/** Sentences, units, names of accounts and charts on the page of a ledger with members and an application. */
class WordsPageIT extends InBrowser {
    private static final PrivateKey CLERK = Town.key(20);
    private static final AccountId SHOP = Town.id(Town.key(21));
    private static final PrivateKey STAFF = Town.key(22);
    private static final ApprovalsContract.Office OFFICE = new ApprovalsContract.Office("officer", "pass");

    /** Sales in money or in visits. */
    public static final class Sales extends RecordContract {
        public enum Measure {
            MONEY,
            USES
        }

        public record Quantity(
                Measure measure,
                @Unit("measure: MONEY=EUR/100, USES=uses") Amount units) {}

        public record Sell(AccountId shop, Quantity price) implements Call<Void> {}

        public record Sold(AccountId shop, Quantity price) implements Event {}

        public Sales() {
            super("sales", 1);
            labels("en", "Sell = Pay {price} at {shop}.\nSold = {sender} paid {price} at {shop}.\nQuantity = {units}");
            labels("nl", """
                    Sell = Betaal {price} bij {shop}.
                    Sold = {sender} betaalde {price} bij {shop}.
                    Quantity = {units}
                    Measure.MONEY = geld
                    Measure.USES = bezoeken
                    sell = verkopen
                    sold = verkocht
                    latest = laatste verkopen
                    shop = winkel
                    price = prijs
                    measure = soort
                    units = hoeveel
                    uses = keer
                    """);
            StateMap<AccountId, Sell> latest = table("latest", AccountId.class, Sell.class);
            voidCall(Sell.class, (sell, context) -> {
                latest.put(context, sell.shop(), sell);
                context.emit(new Sold(sell.shop(), sell.price()));
            });
        }
    }

    /** Calls the shop what a governor is called. */
    private static final class Shops implements WebApplication {
        @Override
        public Map<String, URL> files() {
            return Map.of();
        }

        @Override
        public CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json) {
            return CompletableFuture.completedFuture(
                    Bytes.utf8("[{\"account\": \"" + SHOP + "\", \"name\": \"Foundation\"}]"));
        }
    }

    @Test
    void recordsAccountsAndMetricsHaveReadableLabels(@TempDir Path directory) throws IOException {
        SqlProjection lists = SqlProjection.embedded(directory);
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("").application(new Shops());
        Path key = Files.writeString(directory.resolve("key.pem"), CLERK.toPem(SecretAccess.granted()));
        try (Ledger ledger = Town.node(
                        directory, genesis -> genesis.closedNetwork().contract(ApprovalsContract.ID, 1), new Sales())
                .service(lists)
                .service(gateway)
                .open()) {
            work(ledger);
            await().atMost(Duration.ofSeconds(60)).until(() -> lists.lag().blocks() == 0);

            Page dutch = signIn(visitor("nl", 360, gateway.uri() + "#/key"), key);
            see(dutch, "Town hall: clerk");
            see(
                    dutch,
                    "betaalde €\u00a0300,00 bij Foundation " + SHOP.toString().substring(0, 8));
            see(dutch, "betaalde 2 keer bij");
            see(dutch, "Bureau (officer, pass)");
            see(dutch, "Medewerker 00000000 (pass)");
            inspect(dutch, "words-nl-overview");
            go(dutch, "contracts/approvals");
            inspect(dutch, "words-nl-approvals");

            Page page = signIn(visitor("en", 1_200, gateway.uri() + "#/key"), key);
            see(page, "Transactions: 6, counted from block 1.");
            see(page, "sent through this node since it started (6)");
            see(page, "Office (officer, pass)");
            assertThat(page.getByText("To the application").getAttribute("href"))
                    .isEqualTo("app/");
            inspect(page, "words-en-overview");
            sellInBothUnits(page);
        }
        assertThat(errors).isEmpty();
    }

    private static void work(Ledger ledger) {
        Town.decide(
                ledger,
                new MembersContract.AdmitAccount("Town hall", Town.id(CLERK)),
                new MembersContract.AdmitAccount("Town hall", OFFICE.account()),
                grant("clerk"),
                grant("registrar"),
                new AppointDevice("pass", Town.id(STAFF)),
                new AccessContract.GrantToGuest(
                        new AccessContract.Holder("officer", Town.id(STAFF), "pass"), AccessContract.Terms.UNLIMITED));
        Instant end = ledger.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
        var order = new ApprovalsContract.PrepareOrder(OFFICE, "payout", Hash.ZERO, 1, end, 1, end, Optional.empty());
        send(ledger, new ApprovalsContract.Enrol("pass", Town.id(STAFF), Hash.ZERO));
        send(
                ledger,
                new ApprovalsContract.Prepare(
                        new ApprovalsContract().codec().sign(ledger.chainId(), order, Town.id(STAFF), STAFF)));
        send(ledger, new Sales.Sell(SHOP, new Sales.Quantity(Sales.Measure.USES, Amount.of(2))));
        send(ledger, new Sales.Sell(SHOP, new Sales.Quantity(Sales.Measure.MONEY, Amount.of(30_000))));
    }

    private static void send(Ledger ledger, Call<?> call) {
        ledger.account(CLERK).callForOutcome(call).join().resultOrThrow();
    }

    private static Call<?> grant(String role) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, Town.id(CLERK), "pass"), AccessContract.Terms.UNLIMITED);
    }

    private static Page signIn(Page page, Path key) {
        page.setInputFiles("[type=file]", key);
        page.click("main form button");
        page.waitForSelector("main dd a");
        go(page, "overview");
        return page;
    }

    private void sellInBothUnits(Page page) throws IOException {
        go(page, "contracts/sales");
        page.click("summary:text-is('Sell')");
        Locator form = page.locator("details[open]");
        form.getByLabel("Shop").fill(SHOP.toString());
        form.getByLabel("Units").fill("12");
        see(page, "Pay €12.00 at");
        form.getByLabel("Measure").selectOption("USES");
        assertThat(form.getByLabel("Units").inputValue()).isEmpty();
        form.getByLabel("Units").fill("12");
        press(page, "Sign and send");
        see(page, "paid 12 uses at");
        inspect(page, "words-en-form");
        go(page, "contracts/sales/Sold");
        see(page, "€300.00");
        inspect(page, "words-en-rows");
    }
}
