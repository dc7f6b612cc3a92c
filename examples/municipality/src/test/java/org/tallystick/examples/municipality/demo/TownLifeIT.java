package org.tallystick.examples.municipality.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pass;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Redeem;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.examples.municipality.Casework.Expense;
import org.tallystick.examples.municipality.Casework.Form;
import org.tallystick.examples.municipality.Casework.Trade;
import org.tallystick.examples.municipality.TownJson;
import org.tallystick.examples.municipality.demo.MadeUpPeople.Home;
import org.tallystick.examples.municipality.demo.Townsfolk.Purse;
import org.tallystick.examples.municipality.demo.Townsfolk.Resident;
import org.tallystick.examples.municipality.demo.Townsfolk.Shopkeeper;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.proof.ErasureReceipts;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import tools.jackson.databind.JsonNode;

/** One town of four real nodes; each test has a family of its own. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TownLifeIT {
    private MadeUpTown town;
    private Townsfolk folk;
    private TownClient officer;
    private Shopkeeper shop;
    private Shopkeeper pool;
    private Resident family;
    private Purse budget;
    private int used;

    @BeforeAll
    void open(@TempDir Path directory) throws IOException {
        town = new MadeUpTown(directory, false);
        town.open();
        folk = new Townsfolk(town);
        folk.settle(20, 3);
        officer = folk.officer;
        shop = folk.shops.get(0);
        pool = folk.shops.get(1);
    }

    @AfterAll
    void close() {
        town.close();
    }

    @BeforeEach
    void nextFamily() {
        family = folk.residents.get(++used);
        folk.activate(family);
        budget = family.in(folk.kindpakket).get(0);
    }

    private static void refused(String reason, ThrowingCallable attempt) {
        assertThatThrownBy(attempt)
                .isInstanceOf(OperationRejectedException.class)
                .hasMessage(reason);
    }

    private long left(Purse purse) {
        for (JsonNode right : officer.call("family", "id", family.id).at("/children/0/rights")) {
            if (right.toString().contains(purse.owner.person().toHex())) {
                return right.get("left").asLong();
            }
        }
        throw new AssertionError("no such right");
    }

    private byte[] ownList() {
        return MadeUpPeople.list(List.of(family.home));
    }

    private Purse newRight(String title, Form form, Trade... trades) {
        Scheme scheme = folk.scheme(title, form, 1_000, 1_000, trades);
        folk.upload(scheme, ownList());
        officer.call("family", "id", family.id)
                .at("/children/0/rights")
                .valueStream()
                .map(right -> TownJson.MAPPER.treeToValue(right.get("owner"), Owner.class))
                .filter(owner -> owner.scheme().equals(scheme))
                .forEach(owner -> family.purses.add(new Purse(owner, 0)));
        family.letter = family.phone.call("movingCode").asString();
        folk.activate(family);
        return family.in(scheme).get(0);
    }

    @Test
    void eachRoleReachesOnlyItsOwn() {
        TownClient stranger = folk.register(7).till();
        for (TownClient other : List.of(stranger, family.phone, shop.till())) {
            Stream.of(
                            "families",
                            "family",
                            "letters",
                            "payouts",
                            "issueCard",
                            "setAccount",
                            "photo",
                            "journal",
                            "totals")
                    .forEach(operation -> refused("NotSignedIn", () -> other.call(operation)));
            assertThatThrownBy(() -> other.get("/v1/blocks/1")).hasMessageContaining("MissingRole");
        }
        refused("NotSignedIn", () -> stranger.call("scan"));
        refused(
                "NotSignedIn",
                () -> stranger.call(
                        "signIn", "ticket", town.settings(MadeUpTown.AUDITOR).ticket()));
        refused("NOT_ADMITTED", () -> stranger.submit(folk.sale(shop, budget, 100, town.now())));
        refused("NotFound", () -> town.staff(MadeUpTown.AUDITOR).call("families", "search", ""));
        refused(
                "NoRight",
                () -> family.phone.call(
                        "linkKeys",
                        "keys",
                        List.of(Map.of("owner", folk.residents.get(0).purses.get(0).owner, "card", stranger.account))));
        assertThatThrownBy(() -> family.phone.call("linkKeys", "keys", "Noor"))
                .hasMessageContaining("valid values for [keys]")
                .hasMessageNotContaining("Noor");
        officer.call("turnDown", "shop", stranger.account);
        assertThat(stranger.call("myShop").isNull()).isTrue();
    }

    @Test
    void aShopGetsNoMoreThanTheHolderSignedAndOnlyOnce() {
        Redeem sale = folk.sale(shop, budget, 500, town.now());
        refused(
                "AboveConsent",
                () -> folk.send(shop, new Redeem(sale.pass(), sale.product(), Amount.of(501), sale.soldAt())));
        Signed<Pass> pass = sale.pass();
        Signed<Pass> forged =
                TownClient.RECORDS.sign(pass.ledger(), pass.statement(), pass.signer(), Townsfolk.newKey());
        refused(
                "StatementRejected",
                () -> folk.send(shop, new Redeem(forged, sale.product(), sale.amount(), sale.soldAt())));
        folk.send(shop, folk.send(shop, sale));
        refused(
                "AlreadyBooked",
                () -> folk.send(
                        shop,
                        new Redeem(
                                pass,
                                sale.product(),
                                sale.amount(),
                                sale.soldAt().plusMillis(1))));
        refused("StatementRejected", () -> folk.send(folk.shops.get(2), sale));
        assertThat(left(budget)).isEqualTo(29_500);
    }

    @Test
    void theContractChecksWhatTheMoneyIsFor() {
        refused("NotAdmitted", () -> folk.send(pool, folk.sale(pool, budget, 500, town.now())));
        refused("NotAdmitted", () -> folk.send(shop, folk.sale(pool, budget, 500, town.now())));
        refused(
                "NotAdmitted",
                () -> officer.call("admit", "scheme", folk.kindpakket, "shop", pool.till().account, "admitted", true));
    }

    @Test
    void theTillIsToldWhyNot() {
        Purse purse = newRight("Winter", Form.BUDGET, Trade.BICYCLES);
        Scheme scheme = purse.owner.scheme();
        refused("NotEnoughLeft", () -> folk.pay(shop, purse, 1_001));
        folk.pay(shop, purse, 1_000);
        refused("NothingLeft", () -> folk.pay(shop, purse, 2));
        officer.call("correct", "owner", purse.owner, "granted", 1_500, "active", false, "reason", "REVIEW");
        refused("Blocked", () -> folk.pay(shop, purse, 2));
        officer.call("setState", "scheme", scheme, "state", State.PAUSED);
        refused("WrongState", () -> folk.pay(shop, purse, 2));
        officer.call("setState", "scheme", scheme, "state", State.CLOSED);
        refused("Ended", () -> folk.pay(shop, purse, 2));
        officer.call("admit", "scheme", scheme, "shop", shop.till().account, "admitted", false);
        refused("Suspended", () -> folk.pay(shop, purse, 2));
        assertThat(officer.call("payouts").toString()).contains("\"cents\":1000,\"held\":true");
        officer.call("admit", "scheme", scheme, "shop", shop.till().account, "admitted", true);
    }

    @Test
    void aClosedSchemeIssuesNothingAndItsRestCountsAsLapsed() {
        Scheme scheme = newRight("Zomer", Form.BUDGET, Trade.TOYS).owner.scheme();
        refused("NameTaken", () -> folk.scheme("Zomer", Form.BUDGET, 5, 5, Trade.TOYS));
        officer.call("setState", "scheme", scheme, "state", State.CLOSED);
        refused("Ended", () -> folk.upload(scheme));
        assertThat(officer.call("totals").toString())
                .contains("\"left\":0,\"lapsed\":" + 1_000 * family.home.kids().size());
    }

    @Test
    void aListIssuesOnceHoweverItComesBack() {
        JsonNode before = officer.call("totals");
        officer.call("setAccount", "id", family.id, "iban", MadeUpPeople.iban(9));
        String list = new String(ownList(), StandardCharsets.ISO_8859_1);
        for (String again : List.of(
                list,
                list.replace(family.home.kids().get(0).bsn(), "999990019"),
                list.replace(family.home.number(), "K777"),
                list.replace(family.home.kids().get(0).name(), "Other Spelling"))) {
            folk.upload(folk.kindpakket, again.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(officer.call("totals")).isEqualTo(before);
        assertThat(family.phone.call("myFamily").get("iban").asString()).isEqualTo(MadeUpPeople.iban(9));
        assertThat(officer.call("families", "search", "other spél")).hasSize(1);
    }

    @Test
    void aPreviewNamesWhatDiffersFromTheDossierAndChangesNothing() {
        Home home = family.home;
        String lines = String.join("", home.lines().toList());
        JsonNode before = officer.call("family", "id", family.id);
        assertThat(remarksOn(lines)).isEmpty();
        assertThat(remarksOn(lines.replace(home.address(), "Dijk 2"))).containsOnly("Updated");
        assertThat(remarksOn(lines.replace(home.iban(), MadeUpPeople.iban(8)))).containsOnly("NewIban");
        assertThat(remarksOn(lines.replace(home.number(), "K777"))).containsOnly("OtherFamily");
        assertThat(remarksOn(lines.replace(home.kids().get(0).bsn(), "999990019")))
                .containsOnly("MissingChild", "OtherBsn");
        assertThat(officer.call("family", "id", family.id)).isEqualTo(before);

        officer.call("setAccount", "id", family.id, "iban", MadeUpPeople.iban(8));
        assertThat(remarksOn(lines)).containsOnly("OldIban");
    }

    @Test
    void aPreviewSaysWhyAChildGetsNothing() {
        String line = "K888;N. Nieuw;Dijk 3;;%d;Kim Nieuw;999990019;%s\r\n";
        assertThat(remarksOn(line.formatted(120, town.today().minusYears(9)))).isEmpty();
        assertThat(remarksOn(line.formatted(121, town.today().minusYears(9)))).containsOnly("OutsideIncome");
        assertThat(remarksOn(line.formatted(100, town.today().minusYears(19)))).containsOnly("OutsideAge");
    }

    private List<String> remarksOn(String lines) {
        byte[] file = (MadeUpPeople.HEADINGS + lines).getBytes(StandardCharsets.UTF_8);
        return officer.call("previewList", "scheme", folk.kindpakket, "file", file)
                .findValuesAsString("kind");
    }

    @Test
    void aNewPhoneEndsTheOldOneAndALetterWorksOnce() {
        refused("UsedLetter", () -> folk.activate(family));
        TownClient old = family.phone;
        Redeem byOldPhone = folk.sale(shop, budget, 100, town.now());
        family.letter = old.call("movingCode").asString();
        folk.activate(family);
        refused("NotSignedIn", () -> old.call("myFamily"));
        refused("NotEnoughLeft", () -> folk.send(shop, byOldPhone));
        folk.pay(shop, budget, 100);
    }

    @Test
    void aCardNeedsItsPinAndThreeWrongOnesBlockIt() {
        budget.left = 1_000;
        folk.giveCards(family);
        folk.refund(shop, folk.pay(shop, budget, 1_000), 1_000);
        Signed<Pass> paid = folk.pay(shop, budget, 600).pass();
        refused("NotEnoughLeft", () -> folk.pay(shop, budget, 401));
        Redeem next = folk.sale(shop, budget, 100, town.now());
        Signed<Pass> withoutPin =
                TownClient.RECORDS.sign(paid.ledger(), next.pass().statement(), paid.signer(), budget.key);
        refused(
                "StatementRejected",
                () -> folk.send(shop, new Redeem(withoutPin, next.product(), next.amount(), next.soldAt())));
        String right = budget.pin;
        budget.pin = "wrong";
        Stream.of("WrongPin", "WrongPin", "PinBlocked")
                .forEach(reason -> refused(reason, () -> folk.pay(shop, budget, 100)));
        budget.pin = right;
        refused("PinBlocked", () -> folk.pay(shop, budget, 100));
        folk.giveCards(family);
        folk.pay(shop, budget, 100);
        officer.call("blockPaper", "owner", budget.owner);
        refused("CardBlocked", () -> folk.pay(shop, budget, 100));
    }

    @Test
    void theProgramAdvisesAndAPersonOverrules() {
        Purse school = family.in(folk.schoolCosts).get(0);
        JsonNode request = folk.claim(family, school, 700, Expense.OTHER);
        assertThat(request.at("/claim/advice").asString()).isEqualTo("NOT_COVERED");
        assertThat(left(school)).isEqualTo(school.left - 700);
        officer.call("decide", "id", request.get("id"), "approved", true, "reason", "The school demands it");
        refused("Overtaken", () -> officer.call("decide", "id", request.get("id"), "approved", false, "reason", "No"));
        assertThat(family.phone.call("myRequests").toString()).contains("PAID", "The school demands it");
        JsonNode withoutBill = folk.claim(family, newRight("Direct", Form.ON_REQUEST), 400, Expense.TRIP);
        assertThat(withoutBill.at("/claim/advice").asString()
                        + withoutBill.get("booking").asString())
                .isIn("PAID_AUTOMATICALLYPAID", "SPOT_CHECKCLAIMED");
    }

    private byte[] payOut(MadeUpBank bank) {
        folk.pay(shop, budget, 2); // so that no period is empty
        JsonNode period = officer.call("payouts").get("period");
        officer.call("closePeriod", "period", period);
        String file = officer.call("paymentFile", "period", period).asString();
        folk.pay(shop, budget, 2);
        officer.call("setAccount", "id", shop.till().account, "iban", MadeUpPeople.iban(500 + period.asInt()));
        officer.call("closePeriod", "period", period);
        assertThat(officer.call("paymentFile", "period", period).asString()).isEqualTo(file);
        byte[] statement = bank.execute(file);
        officer.call("readStatement", "file", statement);
        byte[] again = new String(statement, StandardCharsets.UTF_8)
                .replace("<BkTxCd/>", "<AcctSvcrRef>2</AcctSvcrRef>")
                .getBytes(StandardCharsets.UTF_8);
        assertThat(officer.call("readStatement", "file", again).get("doubtful")).isNotEmpty();
        refused("BankHasIt", () -> officer.call("paymentFile", "period", period));
        return statement;
    }

    @Test
    void noShopIsPaidTwiceAndRefundsAreNetted() {
        Shopkeeper clothes = folk.shops.get(2);
        MadeUpBank bank = new MadeUpBank();
        String iban = MadeUpPeople.iban(77);
        Redeem sale = folk.pay(clothes, budget, 5_000);
        bank.closed.add(clothes.business().iban());
        byte[] returned = payOut(bank);
        assertThat(new String(payOut(bank), StandardCharsets.UTF_8)).doesNotContain("RtrInf");
        officer.call("setAccount", "id", clothes.till().account, "iban", iban);
        payOut(bank);
        officer.call("readStatement", "file", returned);
        folk.refund(clothes, sale, 2_000);
        payOut(bank);
        assertThat(bank.received).containsEntry(iban, 5_000L);
        folk.pay(clothes, budget, 2_500);
        payOut(bank);
        assertThat(bank.received).containsEntry(iban, 5_500L);
    }

    @Test
    void aFamilyIsErasedWithAllItSentAndGetsAReceipt() {
        family.phone.call("askQuestion", "text", "A private matter");
        JsonNode request = folk.claim(family, family.in(folk.schoolCosts).get(0), 700, Expense.TRIP);
        refused("StillRunning", () -> officer.call("eraseFamily", "id", family.id));
        family.purses.forEach(purse -> officer.call(
                "correct", "owner", purse.owner, "granted", purse.left, "active", false, "reason", "REVIEW"));
        refused("StillOwed", () -> officer.call("eraseFamily", "id", family.id));
        officer.call("decide", "id", request.get("id"), "approved", false, "reason", "Moved away");
        officer.call("eraseFamily", "id", family.id);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> officer.call("erasures")
                                .get(0)
                                .findValues("transaction")
                                .size()
                        == 2);
        Bytes receipt = Bytes.wrap(Base64.getDecoder()
                .decode(officer.call(
                                "receipt", "order", officer.call("erasures").at("/0/order/number"))
                        .asString()));
        VerificationResult checked = LightClient.of(town.ledger().genesis(), new BftEngine()::finalityVerifier)
                .verify(receipt);
        assertThat(ErasureReceipts.in((VerificationResult.Verified) checked)
                        .orElseThrow()
                        .order()
                        .commitments())
                .hasSize(4);
        refused("NotFound", () -> officer.call("photo", "id", request.get("id")));
        refused("NotSignedIn", () -> family.phone.call("myFamily"));
        assertThat(officer.call("inbox").toString() + officer.call("families", "search", ""))
                .doesNotContain("private", family.home.address());
    }

    @Test
    void aCouponPaysOnceAndAnOfficerCanReverseThat() {
        Purse coupon = folk.coupon(budget.owner, 2_500);
        refused(
                "TooLate",
                () -> folk.send(shop, folk.sale(shop, coupon, 500, town.now().plus(Duration.ofDays(1)))));
        Signed<Pass> pass = folk.pay(shop, coupon, 500).pass();
        IntStream.range(0, 2)
                .forEach(again -> officer.call(
                        "reverse",
                        "payment",
                        new PaymentId(pass.signer(), pass.statement().number())));
        refused("NotEnoughLeft", () -> folk.send(shop, folk.sale(shop, coupon, 100, town.now())));
        assertThat(left(budget)).isEqualTo(30_000);
    }

    @Test
    void onlyTheTillThatSeesThePhoneCanAskIt() {
        JsonNode digits = family.phone
                .call("show", "rights", List.of(budget.owner), "number", 7)
                .get("code");
        Member card = new Member(folk.kindpakket, AccountCodec.idOf(budget.key.publicKey()));
        refused("NotShowing", () -> pool.till().call("askHolder", "card", card, "seen", "6", "amount", 5));
        shop.till().call("askHolder", "card", card, "seen", digits, "amount", 5);
        refused("NotShowing", () -> pool.till().call("askHolder", "card", card, "seen", digits, "amount", 5));
    }
}
