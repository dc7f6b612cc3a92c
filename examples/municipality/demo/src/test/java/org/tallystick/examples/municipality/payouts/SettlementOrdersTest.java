package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.payouts.BankOperations.DismissBankTask;
import org.tallystick.examples.municipality.payouts.BankOperations.DownloadBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.EraseBankFile;
import org.tallystick.examples.municipality.payouts.BankOperations.ListBankTasks;
import org.tallystick.examples.municipality.payouts.BankOperations.ListBankUploads;
import org.tallystick.examples.municipality.payouts.BankOperations.SettleByHand;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskRow;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Hold;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.model.Hash;

/** From a bank's file to the ledger: also {@link BankIntake}, {@link BankReading} and {@link BankEvidence}. */
class SettlementOrdersTest {
    private static final String IBAN = HarnessStreet.SHOP.iban();

    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);
    private final FakeBank bank = street.bank();
    private final PayoutId payout = payoutOf(4_000);
    private final byte[] file = street.download(payout);

    private PayoutId payoutOf(long cents) {
        street.sell(cents);
        return street.closePeriod();
    }

    private Settlement settlement() {
        return town.query(new PayoutOf(payout)).orElseThrow().settlement();
    }

    private List<TaskRow> tasks() {
        return town.officer(new ListBankTasks()).tasks();
    }

    private static SettleByHand byHand(Optional<Hash> task, Settlement settlement, PayoutId... payouts) {
        return new SettleByHand(task, List.of(payouts), Optional.of(settlement), "Seen at the bank");
    }

    @Test
    void oneOfficersStatementNotesADebitOnce() {
        bank.submit(file);
        byte[] statement = bank.statement(Style.USUAL);

        UploadReport first = street.upload(statement);
        UploadReport again = street.upload(FakeBank.zip(statement));

        assertThat(List.of(first.debited(), again.debited(), again.known())).containsExactly(1, 0, 1);
        assertThat(settlement()).isEqualTo(Settlement.DEBITED);
        assertThat(tasks()).isEmpty();
    }

    @Test
    void aReturnCountsOnlyByAnOrderOfWhichOneWaitsAtATime() {
        bank.close(IBAN);
        bank.submit(file);
        byte[] statement = bank.statement(Style.USUAL);

        Draft rejected = street.upload(statement).order().orElseThrow();
        assertThat(street.upload(statement).order()).isEmpty();
        assertThat(tasks()).extracting(TaskRow::waiting).containsExactly(Optional.of(rejected.draftOrder()));
        town.reject(rejected);
        assertThat(settlement()).isEqualTo(Settlement.DEBITED);

        Draft order = town.approve(street.upload(statement).order().orElseThrow());
        assertThat(town.auditorsNotes(order))
                .extracting(Note::key)
                .contains(
                        "payouts.provesNothing",
                        "payouts.RETURNED",
                        "payouts.task.RETURNED",
                        "payouts.code",
                        "payouts.uploaded");
        assertThat(settlement()).isEqualTo(Settlement.RETURNED);
        assertThat(street.upload(statement).tasks()).isEmpty();
    }

    @Test
    void aReturnThatIsReadBeforeItsDebitStaysOneTask() {
        bank.close(IBAN);
        bank.submit(file);
        String both = HighStreet.text(bank.notification(Style.USUAL));

        UploadReport early = street.upload(HighStreet.bytes(both.replaceFirst("<Ntry>.*?</Ntry>", "")));
        assertThat(tasks()).extracting(row -> row.task().matter()).containsExactly("RETURN_WITHOUT_DEBIT");
        assertThat(early.order()).isEmpty();
        UploadReport whole = street.upload(bank.statement(Style.USUAL));

        assertThat(whole.tasks()).isEqualTo(early.tasks());
        town.approve(whole.order().orElseThrow());
        assertThat(settlement()).isEqualTo(Settlement.RETURNED);
    }

    @Test
    void aRejectedFileIsOwedAgainAndTheApproverLearnsThatItWasDownloaded() {
        Draft order = street.upload(bank.rejectFile(file)).order().orElseThrow();

        assertThat(town.warnings(order)).containsExactly("payouts.provesNothing", "payouts.wasDownloaded");
        assertThat(street.owed()).isEmpty();
        town.approve(order);
        assertThat(street.owed().map(Owed::payable)).contains(4_000L);
    }

    @Test
    void neitherARejectedSecondCopyNorARejectionAfterTheDebitMakesAnOrder() {
        bank.submit(file);
        assertThat(street.upload(bank.submit(file).orElseThrow()).order()).isEmpty();
        street.upload(bank.statement(Style.USUAL));

        assertThat(street.upload(bank.rejectFile(file)).order()).isEmpty();
        assertThat(tasks()).extracting(row -> row.task().code()).containsExactly("AM05", "AM04");

        Draft closing =
                town.officer(new SettleByHand(Optional.of(tasks().get(0).id()), List.of(), Optional.empty(), "A copy"));
        assertThat(town.warnings(closing)).containsExactly("payouts.duplicate", "payouts.booksNothing");
    }

    @Test
    void byHandOnlyAPossibleNextSettlementIsPrepared() {
        town.rejects("NothingToDo", byHand(Optional.empty(), Settlement.DEBITED));
        town.rejects("NothingToDo", new SettleByHand(Optional.empty(), List.of(), Optional.empty(), "Nothing"));
        town.rejects("NotFound", byHand(Optional.empty(), Settlement.DEBITED, new PayoutId(9, street.payee())));
        town.rejects("CannotSettle", byHand(Optional.empty(), Settlement.ORDERED, payout));
        town.rejects("CannotSettle", byHand(Optional.empty(), Settlement.RETURNED, payout));

        assertThat(town.warnings(street.settle(payout, Settlement.DEBITED))).containsExactly("payouts.noFile");

        town.rejects("CannotSettle", byHand(Optional.empty(), Settlement.REJECTED, payout));
    }

    @Test
    void aLateDebitOfARejectedPayoutIsNotBookedWhileItsMoneyIsInAnotherPayout() {
        street.settle(payout, Settlement.REJECTED);
        PayoutId second = street.closePeriod();
        bank.submit(file);
        Optional<Hash> task =
                street.upload(bank.statement(Style.USUAL)).tasks().stream().findFirst();

        town.rejects("PaidAgain", byHand(task, Settlement.DEBITED, payout));
        street.settle(second, Settlement.REJECTED);
        assertThat(street.owed().flatMap(Owed::hold)).contains(Hold.IN_DOUBT);
        town.carryOut(byHand(task, Settlement.DEBITED, payout));

        assertThat(street.owed()).isEmpty();
        town.rejects("TaskClosed", byHand(task, Settlement.RETURNED, payout));
    }

    @Test
    void aFileStaysWhileATaskRestsOnIt() {
        byte[] foreign = new FakeBank(IBAN, 0).statement(Style.USUAL);
        UploadReport report = street.upload(foreign);
        town.rejects("BankFileNeeded", new EraseBankFile(report.upload()));
        assertThat(Treasury.bytesOf(town.officer(new DownloadBankFile(report.upload()))))
                .isEqualTo(foreign);

        town.officer(new DismissBankTask(report.tasks().get(0)));
        town.carryOut(new EraseBankFile(report.upload()));
        town.advance(Duration.ofDays(4));
        town.enforceErasure();

        town.rejects("BankFileErased", new DownloadBankFile(report.upload()));
        assertThat(town.auditor(new ListBankUploads()))
                .extracting(UploadRow::id)
                .containsExactly(report.upload());
    }

    @Test
    void aPayeesFloodOfCentsPushesNoSecondDebitOffTheList() {
        String reference = BankReferences.of(town.town()).reference(payout);
        bank.submit(file);
        for (int cent = 0; cent < BankTasks.MAX_LISTED; cent++) {
            bank.transferToTown(IBAN, 1, reference, town.today());
        }
        street.upload(bank.statement(Style.USUAL));
        bank.transferToTown(IBAN, -4_000, reference, town.today());
        street.upload(bank.statement(Style.USUAL));

        assertThat(tasks())
                .hasSize(BankTasks.MAX_LISTED)
                .first()
                .extracting(row -> row.task().matter())
                .isEqualTo("DEBITED_TWICE");
    }
}
