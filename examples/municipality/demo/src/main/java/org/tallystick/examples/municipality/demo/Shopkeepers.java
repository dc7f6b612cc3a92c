package org.tallystick.examples.municipality.demo;

import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.members.MembersContract.ChooseOrganisation;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.shops.ShopOperations;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.RegisterShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ReinstateShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.examples.municipality.shops.ShopOperations.ShowShop;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** HTTP client that simulates the shop screens and creates synthetic shops for tests. */
public final class Shopkeepers {
    private static final int CHAMBER_NUMBERS = 90_000_000;
    private static final int HOUSES = 90_000;
    private static final int IBAN_MODULUS = 97;

    /** Bank code TEST and country code NL, converted to digits per ISO 13616. */
    private static final String IBAN_AS_NUMBER = "29142829%s232100";

    private Shopkeepers() {}

    /** Derives details from a name, so differently named shops have none in common. */
    public static ShopDetails details(String name, Trade trade) {
        Hash seed = Sha256.hash(Bytes.utf8(name));
        String house = Long.toString(1 + Math.floorMod(seed.word(0), HOUSES));
        String number = Long.toString(10_000_000 + Math.floorMod(seed.word(1), CHAMBER_NUMBERS));
        Address address = new Address("Markt", house, "9999 WK", "Kerfstede");
        return new ShopDetails(name, address, number, name, iban("77" + number), trade);
    }

    /** Returns the IBAN for a ten-digit account number at a fictitious bank. */
    public static String iban(String digits) {
        int rest = new BigInteger(IBAN_AS_NUMBER.formatted(digits))
                .mod(BigInteger.valueOf(IBAN_MODULUS))
                .intValue();
        return String.format(Locale.ROOT, "NL%02dTEST%s", IBAN_MODULUS + 1 - rest, digits);
    }

    /** A shop registers with its key. Returns its account. */
    public static AccountId register(DemoTown town, Signer key, ShopDetails details) {
        ApplicationClient shop = town.client(key);
        OrganisationChoice choice = new OrganisationChoice(
                DemoTown.TOWN,
                Secrets.random().word(0) & Long.MAX_VALUE,
                town.now().plus(Duration.ofMinutes(5)).truncatedTo(ChronoUnit.MILLIS),
                Optional.empty());
        Signed<OrganisationChoice> signed = town.ledger()
                .state()
                .codec(ChooseOrganisation.class)
                .sign(town.ledger().chainId(), choice, shop.account(), key);
        shop.call(new RegisterShop(details, Optional.empty(), Optional.of(signed)));
        return shop.account();
    }

    /** Has two officers admit a registered shop, or add it to more schemes. */
    public static void admit(DemoTown town, AccountId shop, Scheme... schemes) {
        town.carryOut(new AdmitShop(shop, List.of(schemes), Optional.empty()));
    }

    /** A new shop registers, and two officers admit it to some schemes. Returns its key. */
    public static PrivateKey admitted(DemoTown town, Trade trade, Scheme... schemes) {
        return admitted(town, details("Winkel " + Secrets.random().shortHex(), trade), schemes);
    }

    /** Registers and admits a shop with the given details. Returns its key. */
    public static PrivateKey admitted(DemoTown town, ShopDetails details, Scheme... schemes) {
        PrivateKey key = PrintedCode.random(ShopOperations.CODE_KIND).key("");
        admit(town, register(town, key, details), schemes);
        return key;
    }

    /** One officer suspends a shop. */
    public static void suspend(DemoTown town, AccountId shop) {
        town.officer(0).call(new SuspendShop(shop));
    }

    /** Has two officers lift a suspension. */
    public static void reinstate(DemoTown town, AccountId shop) {
        town.carryOut(new ReinstateShop(shop));
    }

    /** Two officers change a shop's details. */
    public static void change(DemoTown town, AccountId shop, ShopDetails details) {
        town.carryOut(new ChangeShop(shop, details));
    }

    /** Returns a shop's current details. */
    public static ShopDetails detailsOf(DemoTown town, AccountId account) {
        Business shop = town.officer(0).call(new ShowShop(account)).shop().business();
        return new ShopDetails(
                shop.name(),
                shop.address(),
                shop.chamberNumber(),
                shop.account().holder(),
                shop.account().iban(),
                shop.trade());
    }

    /** Has a shop apply to join a scheme, or cancel its withdrawal. */
    public static void join(DemoTown town, Signer shop, Scheme scheme) {
        send(town, shop, new Join(scheme));
    }

    /** A shop leaves a scheme. */
    public static void leave(DemoTown town, Signer shop, Scheme scheme) {
        send(town, shop, new Leave(scheme));
    }

    private static void send(DemoTown town, Signer shop, Call<Void> wish) {
        town.catchUp();
        town.ledger().account(shop).callForOutcome(wish).join().resultOrThrow();
        town.catchUp();
    }
}
