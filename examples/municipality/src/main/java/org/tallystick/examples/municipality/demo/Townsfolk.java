package org.tallystick.examples.municipality.demo;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Pass;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Product;
import org.tallystick.contracts.entitlement.EntitlementRecords.Redeem;
import org.tallystick.contracts.entitlement.EntitlementRecords.Refund;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Casework;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Casework.Expense;
import org.tallystick.examples.municipality.Casework.Form;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.examples.municipality.Casework.Trade;
import org.tallystick.examples.municipality.PrintedCodes;
import org.tallystick.examples.municipality.TownJson;
import org.tallystick.examples.municipality.TownNode;
import org.tallystick.examples.municipality.demo.MadeUpPeople.Home;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.TransactionSignature;
import org.tallystick.schema.ValueJson;
import tools.jackson.databind.JsonNode;

/** The officer, families and shops of a made-up town. They act over HTTP as their pages do. One thread at a time acts for a family. */
public final class Townsfolk {
    static final long PRICE_OF_A_VISIT = 450;

    /** What a family has for one right. {@code left} is its own count, never read from the application. */
    static final class Purse {
        final Owner owner;
        long left;
        PrivateKey key;
        String pin = ""; // empty for a phone or coupon

        Purse(Owner owner, long left) {
            this.owner = owner;
            this.left = left;
        }
    }

    static final class Resident {
        final Home home;
        final List<Purse> purses = new ArrayList<>();
        String id;
        String letter;
        TownClient phone; // null without one

        Resident(Home home) {
            this.home = home;
        }

        List<Purse> in(Scheme scheme) {
            return purses.stream()
                    .filter(purse -> purse.owner.scheme().equals(scheme))
                    .toList();
        }
    }

    record Shopkeeper(Business business, TownClient till) {}

    final MadeUpTown town;
    final List<Resident> residents = new ArrayList<>();
    final List<Shopkeeper> shops = new ArrayList<>();
    TownClient officer;
    Scheme kindpakket;
    Scheme stadjerspas;
    Scheme schoolCosts;
    private final AtomicLong numbers = new AtomicLong(1);

    /** The town must be open. */
    public Townsfolk(MadeUpTown town) {
        this.town = town;
        this.officer = town.staff(Casework.TOWN);
    }

    /** Sets up three schemes, admits shops, uploads the list for each scheme, and posts the letters. */
    void settle(int families, int shopCount) {
        IntStream.range(0, families).forEach(i -> residents.add(new Resident(MadeUpPeople.family(i, town.today()))));
        kindpakket = scheme(
                "Kindpakket", Form.BUDGET, 30_000, 30_000, Trade.CLOTHES, Trade.TOYS, Trade.BICYCLES, Trade.SCHOOL);
        stadjerspas = scheme("Stadjerspas", Form.USES, 12, 12, Trade.SPORT, Trade.CULTURE);
        schoolCosts = scheme("Schoolkosten", Form.BILLS, 5_000, 12_500);
        for (int i = 0; i < shopCount; i++) {
            Shopkeeper shop = register(i);
            officer.call("admit", "scheme", schemeOf(shop), "shop", shop.till().account, "admitted", true);
            shops.add(shop);
        }

        List.of(kindpakket, stadjerspas, schoolCosts).forEach(this::upload);
        for (int i = 0; i < families; ) {
            JsonNode letters = officer.call(
                    "letters", "after", i == 0 ? "" : residents.get(i - 1).home.number());
            for (int j = 0; j < 100 && i < families; j++) {
                receive(residents.get(i++), letters.required(j));
            }
        }
    }

    private void receive(Resident resident, JsonNode letter) {
        resident.id = letter.at("/household/id").asString();
        resident.letter = letter.get("code").asString();
        JsonNode children = officer.call("family", "id", resident.id).get("children");
        for (int i = 0; i < resident.home.kids().size(); i++) {
            long school = (resident.home.kids().get(i).age() < 12 ? 5_000L : 12_500L)
                    / (resident.home.income() > 110 ? 2 : 1);
            Map<Scheme, Long> promised = Map.of(kindpakket, 30_000L, stadjerspas, 12L, schoolCosts, school);
            for (int j = 0; j < promised.size(); j++) {
                Owner owner = TownJson.MAPPER.treeToValue(
                        children.requiredAt("/" + i + "/rights/" + j + "/owner"), Owner.class);
                resident.purses.add(new Purse(owner, promised.get(owner.scheme())));
            }
        }
    }

    Scheme scheme(String title, Form form, long amount, long older, Trade... trades) {
        Offer offer = new Offer(
                title,
                form,
                Amount.of(amount),
                Amount.of(older),
                form.atTill() ? 0 : 4,
                17,
                form.atTill() ? 120 : 110,
                120,
                List.of(trades));
        LocalDate first = town.today();
        return new Scheme(officer.call(
                        "createScheme",
                        "offer",
                        offer,
                        "first",
                        first,
                        "last",
                        first.plusYears(1).minusDays(1),
                        "budget",
                        3L * residents.size() * older * (form == Form.USES ? PRICE_OF_A_VISIT : 1),
                        "price",
                        PRICE_OF_A_VISIT,
                        "admitKnown",
                        true)
                .get("name")
                .asString());
    }

    Shopkeeper register(int number) {
        Business shop = MadeUpPeople.shop(number);
        TownClient till = new TownClient(town, Casework.TOWN, PrintedCodes.key(town.code('W', "shop " + number), ""));
        till.call("register", "name", shop.name(), "iban", shop.iban(), "trade", shop.trade());
        return new Shopkeeper(shop, till);
    }

    Scheme schemeOf(Shopkeeper shop) {
        return List.of(Trade.SPORT, Trade.CULTURE).contains(shop.business().trade()) ? stadjerspas : kindpakket;
    }

    void upload(Scheme scheme) {
        upload(
                scheme,
                MadeUpPeople.list(
                        residents.stream().map(resident -> resident.home).toList()));
    }

    /** Uploads again when the import is interrupted, as the page advises. */
    void upload(Scheme scheme, byte[] file) {
        String problem = TownClient.until("an import without interruption", () -> {
            officer.call("importList", "scheme", scheme, "file", file);
            JsonNode progress = officer.call("importProgress");
            while (progress.get("running").asBoolean()) {
                JsonNode last = progress;
                progress = TownClient.until(
                        "the import",
                        () -> Optional.of(officer.call("importProgress")).filter(now -> !now.equals(last)));
            }
            return Optional.of(progress.get("problem").asString()).filter(reason -> !reason.equals("Interrupted"));
        });
        if (!problem.isEmpty()) {
            throw new OperationRejectedException(problem);
        }
    }

    static PrivateKey newKey() {
        return PrivateKey.fromSeed(PrintedCodes.random().toArray());
    }

    /** With a new phone, and the code that the family has. */
    void activate(Resident resident) {
        TownClient phone = new TownClient(town, Casework.TOWN, newKey());
        phone.call("activate", "code", resident.letter);
        resident.phone = phone;
        resident.purses.forEach(purse -> purse.key = newKey());
        phone.call(
                "linkKeys",
                "keys",
                resident.purses.stream()
                        .map(purse -> Map.of("owner", purse.owner, "card", AccountCodec.idOf(purse.key.publicKey())))
                        .toList());
    }

    /** One card for each child, good for all that it has left at tills. */
    void giveCards(Resident resident) {
        for (int child = 0; child < resident.home.kids().size(); child++) {
            List<Purse> purses = List.of(
                    resident.in(kindpakket).get(child), resident.in(stadjerspas).get(child));
            String code = PrintedCodes.of('P', PrintedCodes.random());
            String pin = officer.call(
                            "issueCard",
                            "keys",
                            purses.stream().map(purse -> print(purse, code)).toList())
                    .asString();
            purses.forEach(purse -> purse.pin = pin);
        }
    }

    Purse coupon(Owner owner, long units) {
        Purse coupon = new Purse(owner, units);
        officer.call("issueCoupons", "keys", List.of(print(coupon, PrintedCodes.of('B', PrintedCodes.random()))));
        return coupon;
    }

    private static Map<String, Object> print(Purse purse, String code) {
        purse.key = PrintedCodes.key(code, purse.owner.scheme().name());
        return Map.of("owner", purse.owner, "key", purse.key.publicKey(), "limit", purse.left);
    }

    Signed<Pass> pass(Purse purse, long units, Optional<AccountId> submitter) {
        Pass pass = new Pass(
                purse.owner.scheme(),
                submitter,
                Amount.of(units),
                numbers.getAndIncrement(),
                town.now().plus(Duration.ofDays(3)));
        return TownClient.RECORDS.sign(
                town.ledger().chainId(), pass, AccountCodec.idOf(purse.key.publicKey()), purse.key);
    }

    /** What a till keeps of a sale until the ledger has it. */
    Redeem sale(Shopkeeper shop, Purse purse, long units, Instant at) {
        return new Redeem(
                pass(purse, units, Optional.empty()),
                new Product(shop.business().trade().name()),
                Amount.of(units),
                at);
    }

    /** From the scan to "paid". Throws the {@link OperationRejectedException} that the till shows. */
    Redeem pay(Shopkeeper shop, Purse purse, long units) {
        JsonNode possible = shop.till()
                .call(
                        "scan",
                        "withPin",
                        !purse.pin.isEmpty(),
                        "keys",
                        List.of(Map.of("scheme", purse.owner.scheme(), "key", purse.key.publicKey())))
                .get(0);
        if (possible.get("units").asLong() < units) {
            throw new OperationRejectedException(
                    possible.get("units").asLong() > 0
                            ? "NotEnoughLeft"
                            : possible.get("reason").asString());
        }
        Redeem sale = sale(shop, purse, units, town.now());
        if (!purse.pin.isEmpty()) {
            Pass pass = pass(purse, units, Optional.of(shop.till().account)).statement();
            Signed<Pass> half = TownClient.RECORDS.sign(
                    town.ledger().chainId(),
                    pass,
                    AccountId.fromHex(possible.get("card").asString()),
                    purse.key);
            JsonNode second =
                    shop.till().call("checkPin", "key", purse.key.publicKey(), "pass", pass, "pin", purse.pin);
            List<TransactionSignature> both =
                    List.of(half.signatures().get(0), TownJson.MAPPER.treeToValue(second, TransactionSignature.class));
            sale = new Redeem(
                    new Signed<>(half.ledger(), half.contract(), pass, half.signer(), both),
                    sale.product(),
                    sale.amount(),
                    sale.soldAt());
        }
        return send(shop, sale);
    }

    /** A sale that is booked with its own time counts as done. */
    Redeem send(Shopkeeper shop, Redeem sale) {
        JsonNode revert = shop.till().submit(sale);
        if (!revert.isMissingNode() && !revert.at("/value/at").asString("").equals(ValueJson.scalar(sale.soldAt()))) {
            throw new OperationRejectedException(revert.get("name").asString());
        }
        return sale;
    }

    void refund(Shopkeeper shop, Redeem sale, long units) {
        JsonNode revert = shop.till()
                .submit(new Refund(
                        new PaymentId(
                                sale.pass().signer(), sale.pass().statement().number()),
                        Amount.of(units)));
        if (!revert.isMissingNode()) {
            throw new OperationRejectedException(revert.get("name").asString());
        }
    }

    /** Sends the request twice, as after a lost answer, and gives it as the family sees it. */
    JsonNode claim(Resident resident, Purse purse, long cents, Expense expense) {
        Signed<Pass> pass = pass(
                purse,
                cents,
                Optional.of(AccountId.fromHex(
                        resident.phone.call("about").get("office").asString())));
        byte[] photo = photo(resident.home.name() + pass.statement().number());
        IntStream.range(0, 2)
                .forEach(again -> resident.phone.call(
                        "claimCosts", "pass", pass, "expense", expense, "date", town.today(), "photo", photo));
        JsonNode all = resident.phone.call("myRequests").get("claims");
        return all.get(all.size() - 1);
    }

    /** A made-up bill as JPEG, followed by a text that makes it unlike others. */
    public static byte[] photo(String mark) {
        try (InputStream bill = Townsfolk.class.getResourceAsStream("bill.jpg")) {
            return new SequenceInputStream(
                            bill, new ByteArrayInputStream(Bytes.utf8(mark).toArray()))
                    .readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fills a new town so that each role has something to see and do, and gives the address for each. */
    public Map<String, String> welcome() {
        if (officer.call("totals").isEmpty()) {
            settle(12, 5);
            register(5);
            for (int i = 1; i < 9; i++) {
                Resident resident = residents.get(i);
                activate(resident);
                pay(shops.get(2 * (i % 3)), resident.in(kindpakket).get(0), 1_995 + 1_650L * i);
                pay(shops.get(1), resident.in(stadjerspas).get(0), 1);
            }
            claim(residents.get(1), residents.get(1).in(schoolCosts).get(0), 3_250, Expense.TRIP);
            residents.get(2).phone.call("askQuestion", "text", "Kan ik met het Kindpakket ook voetbalschoenen kopen?");
            officer.call("backUp");
        }
        String page = town.settings(Casework.TOWN).address() + "/app/#/";
        TownNode auditor = town.settings(MadeUpTown.AUDITOR);
        Map<String, String> addresses = new LinkedHashMap<>();
        addresses.put(
                "Officer", page + "office?code=" + town.settings(Casework.TOWN).ticket());
        addresses.put(
                "Parent",
                page + "holder?code="
                        + officer.call("letters", "after", "").at("/0/code").asString(""));
        addresses.put("Shop", page + "till?code=" + town.code('W', "shop 0"));
        addresses.put("Pool", page + "till?code=" + town.code('W', "shop 1"));
        addresses.put("Auditor", auditor.address() + "/app/#/auditor?code=" + auditor.ticket());
        return addresses;
    }
}
