package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.SettleByHand;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutOperations.DownloadPaymentFile;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparedPeriod;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** The bank pays a transfer after all, whose amount is in the next payment file already. */
class LateDebitsTest {
    private final HarnessTown town = new HarnessTown();
    private final FakeBank bank = new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS);
    private PayoutId payout;
    private String debit;

    @BeforeEach
    void orderAPayout() {
        HarnessPeople people = new HarnessPeople(town);
        Scheme scheme = people.scheme("Kindpakket");
        AccountId shop = people.shop("De Tol", scheme);
        people.pay(people.key(people.family("Aal", scheme), scheme), shop, 4_000);
        Payee payee = new Payee(scheme, shop);
        payout = new PayoutId(closePeriod(payee), payee);
        bank.submit(Treasury.bytesOf(town.officer(new DownloadPaymentFile(payout.period(), PainVersion.V09))));
        debit = HighStreet.text(bank.notification(Style.USUAL));
    }

    private long closePeriod(Payee retried) {
        PreparedPeriod prepared = town.officer(new PreparePeriod(List.of(), List.of(), List.of(retried)));
        town.approve(prepared.order());
        return prepared.period();
    }

    private DownloadPaymentFile payAgainAfter(Settlement settlement) {
        town.carryOut(new SettleByHand(Optional.empty(), List.of(payout), Optional.of(settlement), "Seen at the bank"));
        return new DownloadPaymentFile(closePeriod(payout.payee()), PainVersion.V09);
    }

    private UploadReport upload(String file) {
        return town.officer(new UploadBankFile(Blob.of(Bytes.utf8(file))));
    }

    @Test
    void aReturnedTransferThatIsDebitedAgainStopsTheNextFile() {
        upload(debit);
        DownloadPaymentFile next = payAgainAfter(Settlement.RETURNED);

        assertThat(upload(debit.replace("<AcctSvcrRef>", "<AcctSvcrRef>2")).tasks())
                .hasSize(1);

        town.rejects("PayeeInDoubt", next);
    }

    @Test
    void aRejectedTransferThatIsDebitedWithAFeeStopsTheNextFile() {
        DownloadPaymentFile next = payAgainAfter(Settlement.REJECTED);

        assertThat(upload(debit.replace(">40.00<", ">40.15<")).tasks()).hasSize(1);

        town.rejects("PayeeInDoubt", next);
    }
}
