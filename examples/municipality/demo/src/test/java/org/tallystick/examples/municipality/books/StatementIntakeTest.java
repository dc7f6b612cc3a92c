package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.tallystick.examples.municipality.books.ReportOutcome.ALREADY_PAID;
import static org.tallystick.examples.municipality.books.ReportOutcome.AMBIGUOUS;
import static org.tallystick.examples.municipality.books.ReportOutcome.DUPLICATE;
import static org.tallystick.examples.municipality.books.ReportOutcome.NETTED;
import static org.tallystick.examples.municipality.books.ReportOutcome.NOTED;
import static org.tallystick.examples.municipality.books.ReportOutcome.PART_PAYMENT;
import static org.tallystick.examples.municipality.books.ReportOutcome.UNKNOWN_NUMBER;
import static org.tallystick.examples.municipality.books.ReportOutcome.WRONG_AMOUNT;
import static org.tallystick.examples.municipality.books.ReportOutcome.WRONG_DIRECTION;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.books.SettlementOperations.CloseDiscrepancy;
import org.tallystick.examples.municipality.books.SettlementOperations.MatchedTransfer;
import org.tallystick.examples.municipality.books.SettlementOperations.SignNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.StatementResult;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.officefiles.bank.BankStatement;

class StatementIntakeTest extends HarnessBooks {
    private FakeBank bank;

    @BeforeEach
    void setUpWithABank() {
        createRegion(Map.of());
        bank = new FakeBank(ibanOf(town), FakeBank.OPENING_CENTS);
    }

    /** Negative cents go to the neighbour. */
    private void transfer(long cents, String text) {
        bank.transferToTown(ibanOf(neighbour), cents, text, DAY);
    }

    private List<ReportOutcome> uploadStatement() {
        return upload(town, bank.statement(Style.USUAL));
    }

    @Test
    void eachTransferGetsANamedOutcome() {
        InvoiceId sold = sale(10);
        transfer(
                4 * HOUR,
                "Factuur 2027-00001, eerste deel, " + referenceOf(town, 1).toLowerCase(Locale.ROOT));
        transfer(7 * HOUR, "factuur2027-00001");
        transfer(-HOUR, "2027-00001");
        transfer(6 * HOUR, "2027-00001");
        transfer(6 * HOUR, "2027-00001");
        transfer(HOUR, "2027-00077");
        transfer(10 * HOUR, "Huur van maart");
        StatementResult result = town.call(town.manager(), importing(bank.statement(Style.USUAL)));

        assertThat(result.transfers())
                .map(MatchedTransfer::outcome)
                .containsExactly(PART_PAYMENT, WRONG_AMOUNT, WRONG_DIRECTION, NOTED, ALREADY_PAID, UNKNOWN_NUMBER);
        assertThat(result.unrelated()).isEqualTo(1);
        assertThat(paidBy(town, sold)).isEqualTo(10 * HOUR);
        assertThat(paidBy(neighbour, sold)).isZero();
        assertThat(discrepancies(town))
                .containsExactlyInAnyOrder(WRONG_AMOUNT, WRONG_DIRECTION, ALREADY_PAID, UNKNOWN_NUMBER);
    }

    @Test
    void aPartPaymentCountsOnceInAnyMessageAndAClosedDiscrepancyStaysClosed() {
        InvoiceId sold = sale(10);
        transfer(HOUR, referenceOf(town, 1));
        transfer(HOUR, referenceOf(town, 1));
        transfer(HOUR, "2027-00077");
        assertThat(upload(town, bank.notification(Style.numbered(0))))
                .containsExactly(PART_PAYMENT, PART_PAYMENT, UNKNOWN_NUMBER);
        town.call(
                town.manager(),
                new CloseDiscrepancy(sheet(town).discrepancies().get(0).id()));

        assertThat(uploadStatement()).containsExactly(DUPLICATE, DUPLICATE, UNKNOWN_NUMBER);
        assertThat(paidBy(town, sold)).isEqualTo(2 * HOUR);
        assertThat(discrepancies(town)).isEmpty();
    }

    @Test
    void theAccountAndTheDirectionTellEqualNumbersApart() {
        InvoiceId bought = purchase(3);
        InvoiceId sold = sale(3);
        HarnessDeal other = deal(town, HarnessTerms.member(region, "duinoord"));
        InvoiceId ofOther = other.billed(other.hours(1, 3));
        bank.transferToTown(NEW_IBAN, -3 * HOUR, "2027-00001", DAY);
        transfer(-3 * HOUR, "2027-00001");
        assertThat(uploadStatement()).containsExactly(AMBIGUOUS, NOTED);
        assertThat(Stream.of(bought, sold, ofOther).map(id -> paidBy(town, id))).containsExactly(3 * HOUR, 0L, 0L);
    }

    @Test
    void oneTransferPaysSeveralInvoicesOnlyIfItIsTheirSum() {
        sale(1);
        InvoiceId second = sale(2);
        transfer(2 * HOUR, "2027-00001 2027-00002");
        transfer(3 * HOUR, "2027-00001, 2027-00002");
        byte[] statement = bank.statement(Style.USUAL);
        assertThat(upload(town, statement)).containsExactly(AMBIGUOUS, NOTED);
        assertThat(upload(town, statement)).containsExactly(AMBIGUOUS, DUPLICATE);
        assertThat(paidBy(town, second)).isEqualTo(2 * HOUR);
    }

    @Test
    void anInvoiceThatIsPaidByHandIsNotPaidByFileAndANettedOneIsNamed() {
        purchase(10);
        transfer(-10 * HOUR, "2027-00001");
        uploadStatement();
        town.rejects("NothingToPay", town.budgetHolder(0), payAll());

        purchase(5);
        sale(1);
        town.carryOut(netWith(neighbour));
        neighbour.carryOut(new SignNetting(1));
        transfer(-5 * HOUR, "2027-00002");
        assertThat(uploadStatement()).containsExactly(NETTED);
    }

    /** A second region with the same genesis simulates the blocks dropped by a recovery. */
    @Test
    void thePaymentOfALostInvoiceDoesNotPayTheOneThatTakesItsNumber() {
        HarnessBooks lost = new HarnessBooks() {};
        lost.createRegion(Map.of());
        InvoiceId sold = sale(10);
        assertThat(lost.sale(4)).isEqualTo(sold);
        transfer(4 * HOUR, "2027-00001 " + referenceOf(lost.town, 1));
        transfer(4 * HOUR, "Factuur 2027-00001");
        bank.transferToTown(NEW_IBAN, 10 * HOUR, "2027-00001", DAY);

        assertThat(uploadStatement()).map(Enum::name).containsExactly("UNKNOWN_NUMBER", "NUMBER_ALONE", "NUMBER_ALONE");
        assertThat(paidBy(town, sold)).isZero();
    }

    @Test
    void aPaymentReferenceCountsWhereverABankBreaksItAndWithoutItsHyphens() {
        InvoiceId sold = sale(30);
        String reference = referenceOf(town, 1).replaceFirst(".*:", "");
        for (int place = 1; place < reference.length(); place++) {
            transfer(HOUR, "Factuur " + reference.substring(0, place) + " " + reference.substring(place));
        }
        transfer(HOUR, "20270305 " + reference.replace("-", "").toLowerCase(Locale.ROOT));
        transfer(HOUR, reference.replace('-', ' '));
        transfer(HOUR, "Klant 202700001270305");

        assertThat(uploadStatement()).containsOnly(PART_PAYMENT).hasSize(18);
        assertThat(paidBy(town, sold)).isEqualTo(18 * HOUR);
    }

    @Test
    void aWrongFileIsRejectedEntirely() {
        sale(1);
        transfer(HOUR, "2027-00001");
        String statement = new String(bank.statement(Style.USUAL), StandardCharsets.UTF_8);
        neighbour.rejects(
                "StatementOfOtherAccount", neighbour.manager(), importing(statement.getBytes(StandardCharsets.UTF_8)));
        byte[] edited = statement.replace(">121.00<", ">12.00<").getBytes(StandardCharsets.UTF_8);
        town.rejects("StatementUnbalanced", town.manager(), importing(edited));
        town.rejects("BankFile.EMPTY", town.manager(), importing(new byte[0]));
    }

    @Test
    void theStatementsOfOtherBanksHaveTransfers() throws Exception {
        Path folder = Path.of(System.getProperty("tallystick.vectors", "absent"), "camt");
        assumeTrue(Files.isDirectory(folder));
        for (String name : List.of("camt053.v2.minimal", "camt053.v3", "camt053.v4", "camt053.v8")) {
            BankStatement statement = BankStatement.read(Files.readAllBytes(folder.resolve(name + ".xml")))
                    .get(0);
            assertThat(BankTransfer.in(statement)).as(name).isNotEmpty().allMatch(transfer -> transfer.cents() != 0);
        }
    }

    @Test
    void aCentOfTheSupplierDoesNotDoAwayWithItsCreditNote() {
        credit(purchase(10), 9);
        transfer(1, referenceOf(town, 2));
        assertThat(uploadStatement()).containsExactly(PART_PAYMENT);
        town.rejects("NothingToPay", town.budgetHolder(0), payAll());

        transfer(9 * HOUR - 1, "2027-00002");
        uploadStatement();
        assertThat(sheet(town).parties().get(0).payment()).contains(-10 * HOUR);
    }

    @Test
    void aCentFromAThirdPartyDoesNotBlockPayment() {
        InvoiceId sold = sale(10);
        bank.transferToTown(NEW_IBAN, 1, "2027-00001", DAY);
        assertThat(uploadStatement()).containsExactly(ReportOutcome.PART_OF_STRANGER);
        neighbour.carryOut(payAll());

        bank.transferToTown(NEW_IBAN, 10 * HOUR, referenceOf(town), DAY);
        assertThat(uploadStatement()).endsWith(NOTED);
        assertThat(paidBy(town, sold)).isEqualTo(10 * HOUR);
    }

    @Test
    void aFloodOfCentsHidesNeitherALargeCreditNorADebit() {
        sale(1);
        for (int cent = 0; cent <= Discrepancy.MAX_OPEN; cent++) {
            bank.transferToTown(NEW_IBAN, 1, "2027-00077", DAY);
        }
        uploadStatement();
        transfer(2 * HOUR, "2027-00001");
        transfer(-1, "2027-00001");
        bank.transferToTown(NEW_IBAN, 1, "2027-00077", DAY);
        uploadStatement();

        assertThat(discrepancies(town))
                .startsWith(WRONG_DIRECTION, WRONG_AMOUNT)
                .hasSize(Discrepancy.MAX_OPEN + 2);
    }
}
