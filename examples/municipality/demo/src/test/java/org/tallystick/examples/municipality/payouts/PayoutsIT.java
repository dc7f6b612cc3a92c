package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Layout;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.DismissBankTask;
import org.tallystick.examples.municipality.payouts.BankOperations.DownloadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.EraseBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.ListBankTasks;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskRow;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.HighStreet.Seller;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Caution;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Creditor;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Hold;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnPayouts;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodView;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ShowPeriod;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** Tests payouts against the balances of a fake bank. */
@Timeout(300)
class PayoutsIT {
    private static final DemoTown TOWN = SharedTown.get();
    private static final HighStreet STREET = new HighStreet(TOWN, "Uitbetalen");

    private final Treasury treasury = new Treasury(TOWN);
    private final FakeBank bank = new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS);

    private static void rejected(String reason, Runnable action) {
        assertThatThrownBy(action::run).hasMessage(reason);
    }

    private void pay(Seller... shops) {
        bank.submit(treasury.download(STREET.close(shops))).ifPresent(treasury::upload);
        treasury.upload(bank.statement(Style.USUAL));
    }

    @Test
    void noShopIsPaidTwiceAndRefundsAreNetted() {
        Seller shop = STREET.open("Eenmaal Betaald");
        PaymentId sale = STREET.sell(shop, 5_000);
        long period = STREET.close(shop);
        rejected("NothingDue", () -> STREET.close(shop));
        byte[] file = treasury.download(period);
        assertThat(treasury.download(period)).isEqualTo(file);
        assertThat(bank.submit(file)).isEmpty();
        UploadReport duplicate = treasury.upload(
                bank.submit(treasury.download(period, PainVersion.V03)).orElseThrow());
        assertThat(duplicate.order())
                .as("the rejection of a second copy makes nothing payable")
                .isEmpty();

        assertThat(treasury.upload(bank.notification(new Style(2, Layout.SINGLE)))
                        .debited())
                .isEqualTo(1);
        byte[] statement = bank.statement(new Style(4, Layout.BATCH_ONLY));
        UploadReport again = treasury.upload(FakeBank.zip(statement, statement));
        assertThat(List.of(again.debited(), again.known(), again.tasks().size()))
                .containsExactly(0, 2, 0);
        rejected("BankHasIt", () -> treasury.download(period));
        TOWN.catchUp();
        assertThat(TOWN.auditor().call(new ShowPeriod(period)).downloads())
                .extracting(download -> download.staff().name())
                .containsExactly("Olga Visser", "Olga Visser", "Olga Visser");

        shop.till().refund(sale, Quantity.cents(2_000));
        STREET.sell(shop, 3_000);
        pay(shop);
        assertThat(bank.balanceOf(shop.iban())).isEqualTo(6_000);
        assertThat(shop.till().client().call(new OwnPayouts()).payouts())
                .extracting(own -> own.payout().cents() + " " + own.payout().settlement())
                .containsExactly("1000 DEBITED", "5000 DEBITED");
        rejected("NotAllowed", () -> shop.till().client().call(new ShowPeriod(period)));
    }

    @Test
    void anAccountThatIsChangedAndChangedBackIsRejectedOrPlain() {
        Seller shop = STREET.open("Heen en Weer");
        AccountId account = shop.payee().account();
        String thief = STREET.open("De Heler").iban();
        STREET.sell(shop, 25_785);
        Shopkeepers.change(TOWN, account, shop.details().withIban(thief));
        Hash stale =
                TOWN.officer(0).submit(TOWN.officer(0).call(STREET.period(shop)).order());
        assertThat(HighStreet.warnings(TOWN.officer(1), stale))
                .containsExactly("payouts.CHANGED_LATELY", "payouts.SHARED");
        Shopkeepers.change(TOWN, account, shop.details());
        assertThat(TOWN.officer(1).approve(stale).done()).isZero();

        Shopkeepers.change(TOWN, account, shop.details().withIban(thief));
        long period = STREET.close(shop);
        byte[] file = treasury.download(period);
        Shopkeepers.change(TOWN, account, shop.details());
        assertThat(treasury.download(period)).isEqualTo(file);
        TOWN.catchUp();
        PeriodView audited = TOWN.auditor().call(new ShowPeriod(period));
        assertThat(audited.payouts().get(0).creditor())
                .isEqualTo(new Creditor(true, "Heen en Weer", thief, "Heen en Weer"));
        assertThat(audited.payouts().get(0).cautions())
                .contains(Caution.CHANGED_LATELY, Caution.CHANGED_SINCE, Caution.SHARED);
        assertThat(audited.orders().get(0).approver().orElseThrow().staff().name())
                .isEqualTo("Omar Haddad");

        TOWN.advance(Duration.ofDays(8));
        assertThat(treasury.tasks().overdue()).extracting(PeriodRow::period).contains(period);
        treasury.settle(Optional.empty(), Settlement.REJECTED, shop.in(period));
        assertThat(treasury.tasks().overdue()).extracting(PeriodRow::period).doesNotContain(period);
        Shopkeepers.suspend(TOWN, account);
        assertThat(STREET.owed(shop).orElseThrow().hold()).contains(Hold.SUSPENDED);
        rejected("NothingDue", () -> STREET.close(shop));
    }

    @Test
    void aReturnCountsOnceAndWaitsForAnotherAccountOrARetry() {
        Seller shop = STREET.open("Opgeheven Rekening");
        STREET.sell(shop, 4_000);
        bank.close(shop.iban());
        bank.submit(treasury.download(STREET.close(shop)));
        String both = HighStreet.text(bank.notification(Style.USUAL));
        byte[] onlyReturn = HighStreet.bytes(both.replaceFirst("<Ntry>.*?</Ntry>", ""));
        UploadReport early = treasury.upload(onlyReturn);
        assertThat(STREET.task(early).task().matter()).isEqualTo("RETURN_WITHOUT_DEBIT");
        byte[] statement = bank.statement(Style.USUAL);
        assertThat(treasury.upload(statement).tasks()).isEqualTo(early.tasks());
        assertThat(STREET.owed(shop).orElseThrow().hold()).contains(Hold.RETURNED);
        rejected("NothingDue", () -> STREET.close(shop));

        bank.reopen(shop.iban());
        PreparePeriod usual = STREET.period(shop);
        bank.submit(treasury.download(
                TOWN.carryOut(new PreparePeriod(usual.schemes(), usual.leftOut(), List.of(shop.payee())))
                        .period()));
        treasury.upload(bank.statement(Style.USUAL));
        assertThat(treasury.upload(statement).tasks()).isEmpty();
        assertThat(STREET.owed(shop)).isEmpty();
        assertThat(bank.balanceOf(shop.iban())).isEqualTo(4_000);
    }

    @Test
    void aRejectedFileIsMadeAgainAndIsNotPaidTwiceIfTheBankPaysItAfterAll() {
        Seller shop = STREET.open("Tweede Kans");
        Seller other = STREET.open("Verkeerd Nummer");
        STREET.sell(shop, 1_000);
        long first = STREET.close(shop);
        byte[] old = treasury.download(first);
        UploadReport rejection = treasury.upload(bank.rejectFile(old));
        assertThat(HighStreet.warnings(
                        TOWN.officer(2), rejection.order().orElseThrow().draftOrder()))
                .contains("payouts.provesNothing", "payouts.wasDownloaded");
        rejected("BankHasIt", () -> treasury.download(first));
        long second = STREET.close(shop);

        bank.submit(old);
        TaskRow late = STREET.task(treasury.upload(bank.statement(new Style(2, Layout.BATCH_ONLY))));
        assertThat(late.task().matter()).isEqualTo("DEBITED_THOUGH_CANCELLED");
        rejected("PayeeInDoubt", () -> treasury.download(second));
        rejected("PaidAgain", () -> treasury.settle(Optional.of(late.id()), Settlement.DEBITED, shop.in(first)));
        treasury.settle(Optional.empty(), Settlement.REJECTED, shop.in(second));
        assertThat(STREET.owed(shop).orElseThrow().hold()).contains(Hold.IN_DOUBT);
        treasury.settle(Optional.of(late.id()), Settlement.DEBITED, shop.in(first));
        assertThat(STREET.owed(shop)).isEmpty();

        STREET.sell(shop, 500);
        STREET.sell(other, 700);
        bank.reject(other.iban());
        pay(shop, other);
        bank.reopen(other.iban());
        pay(other);
        assertThat(List.of(bank.balanceOf(shop.iban()), bank.balanceOf(other.iban())))
                .containsExactly(1_500L, 700L);
    }

    @Test
    void whatDoesNotMatchIsOneTaskThatOnlyTwoCanClose() {
        Seller shop = STREET.open("Omgeleid");
        STREET.sell(shop, 1_234);
        long period = STREET.close(shop);
        String file = HighStreet.text(treasury.download(period));
        bank.submit(HighStreet.bytes(file.replace(shop.iban(), "NL91ABNA0417164300")));
        byte[] diverted = bank.statement(Style.USUAL);
        TaskRow task = STREET.task(treasury.upload(diverted));
        assertThat(task.task().matter()).isEqualTo("OTHER_CREDITOR");
        assertThat(STREET.settlement(shop.in(period))).isEqualTo(Settlement.ORDERED);
        assertThat(treasury.upload(FakeBank.zip(diverted)).tasks()).containsExactly(task.id());
        rejected("NeedsTwo", () -> TOWN.officer(0).call(new DismissBankTask(task.id())));
        rejected(
                "BankFileNeeded",
                () -> TOWN.officer(0).call(new EraseBankFile(task.task().upload())));
        TOWN.catchUp();
        assertThat(TOWN.auditor().call(new ListBankTasks()).tasks()).contains(task);

        treasury.settle(Optional.of(task.id()), Settlement.DEBITED, shop.in(period));
        assertThat(treasury.upload(diverted).tasks()).isEmpty();
        rejected("TaskClosed", () -> treasury.close(task.id()));
        String honest = HighStreet.text(diverted).replace("NL91ABNA0417164300", shop.iban());
        assertThat(treasury.upload(HighStreet.bytes(honest)).known()).isEqualTo(1);
        TaskRow doubled =
                STREET.task(treasury.upload(HighStreet.bytes(honest.replace("<AcctSvcrRef>", "<AcctSvcrRef>2"))));
        assertThat(doubled.task().matter()).isEqualTo("DEBITED_TWICE");
        treasury.close(doubled.id());

        assertThat(Treasury.bytesOf(
                        TOWN.officer(1).call(new DownloadBankFile(task.task().upload()))))
                .isEqualTo(diverted);
    }
}
