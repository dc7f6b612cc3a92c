package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.SettleByHand;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.DownloadPaymentFile;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ListOwed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparedPeriod;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** A {@link HarnessTown} with one scheme, one family whose phone pays, the toy shop De Tol, and a bank. */
public record HarnessStreet(
        HarnessTown town, Scheme scheme, Family family, AccountId key, AccountId shop, FakeBank bank) {
    /** The details of the shop. */
    public static final ShopDetails SHOP = Shopkeepers.details("De Tol", Trade.TOYS);

    /** Fills a town. */
    public static HarnessStreet in(HarnessTown town) {
        HarnessPeople people = new HarnessPeople(town);
        Scheme scheme = people.scheme("Kindpakket");
        Family family = people.family("Aal", scheme);
        return new HarnessStreet(
                town,
                scheme,
                family,
                people.key(family, scheme),
                people.shop(SHOP.name(), scheme),
                new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS));
    }

    /** The shop in the scheme. */
    public Payee payee() {
        return new Payee(scheme, shop);
    }

    /** The family pays at the shop. */
    public PaymentId sell(long cents) {
        return new HarnessPeople(town).pay(key, shop, cents);
    }

    /** The shop gives some cents back. */
    public void refund(PaymentId sale, long cents) {
        town.send(shop, new Refund(sale, Quantity.cents(cents)));
    }

    /** Two officers close the period. Returns the id that the shop's payout has in it. */
    public PayoutId closePeriod() {
        PreparedPeriod prepared = town.officer(PreparePeriod.of());
        town.approve(prepared.order());
        return new PayoutId(prepared.period(), payee());
    }

    /** The payment file of a payout's period. */
    public byte[] download(PayoutId payout) {
        return Treasury.bytesOf(town.officer(new DownloadPaymentFile(payout.period(), PainVersion.V09)));
    }

    /** One officer uploads a bank's file. Its order, if any, waits. */
    public UploadReport upload(byte[] file) {
        return town.officer(new UploadBankFile(Blob.of(Bytes.copyOf(file))));
    }

    /** Two officers settle a payout by hand. */
    public Draft settle(PayoutId payout, Settlement settlement) {
        return town.carryOut(
                new SettleByHand(Optional.empty(), List.of(payout), Optional.of(settlement), "Seen at the bank"));
    }

    /** What the shop is owed or owes, unless that is nothing. */
    public Optional<Owed> owed() {
        return town.officer(new ListOwed()).owed().stream()
                .filter(owed -> owed.payee().equals(payee()))
                .findFirst();
    }
}
