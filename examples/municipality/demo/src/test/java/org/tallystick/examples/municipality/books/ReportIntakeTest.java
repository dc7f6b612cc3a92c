package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.InvoiceRecords.BookWord;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.FinanceLink.Answer;
import org.tallystick.examples.municipality.books.FinanceReport.Booked;
import org.tallystick.examples.municipality.books.FinanceReport.Malformed;
import org.tallystick.examples.municipality.books.FinanceReport.Paid;
import org.tallystick.examples.municipality.books.FinanceReport.Refused;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareUndo;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.model.Amount;

class ReportIntakeTest extends HarnessBooks {
    private static final String NUMBER = "rivierstad:2027-00001";

    private InvoiceId bought;
    private String reference;

    @BeforeEach
    void buy() {
        createRegion(Map.of());
        bought = purchase(10);
        reference = referenceOf(town, 1);
    }

    private List<String> take(FinanceReport... reports) {
        return ReportIntake.process(booksOf(town), List.of(reports), town.clerk()).stream()
                .map(Answer::result)
                .map(Enum::name)
                .toList();
    }

    @Test
    void aBookingIsThatSidesOwnWord() {
        assertThat(take(new Booked("a", reference), new Booked("b", reference), new Booked("c", "2027-00001")))
                .containsExactly("NOTED", "DUPLICATE", "UNKNOWN_NUMBER");
        InvoiceDues dues = region.query(new DuesOf(bought)).orElseThrow();
        assertThat(dues.clientWord().booked()).isTrue();
        assertThat(dues.supplierWord().booked()).isFalse();
    }

    @Test
    void aReportThatIsReadAgainAfterACrashCountsOnce() {
        Paid part = new Paid("a", reference, -HOUR, DAY, "");
        assertThat(take(part, part)).containsExactly("PART_PAYMENT", "DUPLICATE");
        assertThat(take(
                        part,
                        new Paid("a", reference, -2 * HOUR, DAY, ""),
                        new Paid("b", reference, Long.MIN_VALUE, DAY, "")))
                .containsExactly("DUPLICATE", "ID_REUSED", "WRONG_AMOUNT");
        assertThat(paidBy(town, bought)).isEqualTo(HOUR);
        assertThat(booksOf(town).progress().last())
                .as("it gets no entry for its own report")
                .isEqualTo(1);
    }

    @Test
    void aPaymentThatTheBankAndTheSystemBothTellOfCountsOnce() {
        FakeBank bank = new FakeBank(ibanOf(town), FakeBank.OPENING_CENTS);
        String bankReference = bank.transferToTown(ibanOf(neighbour), -HOUR, reference, DAY);
        upload(town, bank.statement(Style.USUAL));
        assertThat(take(new Paid("a", reference, -HOUR, DAY, bankReference))).containsExactly("DUPLICATE");
    }

    @Test
    void aPaymentThatWasNotedByMistakeIsUndoneByOrder() {
        town.rejects("NothingToUndo", town.budgetHolder(0), new PrepareUndo(reference));
        take(new Paid("a", reference, -10 * HOUR, DAY, ""));
        town.rejects("NothingToPay", town.budgetHolder(0), payAll());
        town.carryOut(new PrepareUndo(NUMBER));
        town.carryOut(payAll());
        assertThat(take(new Paid("b", referenceOf(town), -10 * HOUR, DAY, ""))).containsExactly("NOTED");
    }

    /** A second region with the same genesis simulates the blocks dropped by a recovery. */
    @Test
    void thePaymentOfALostSettlementDoesNotPayTheOneThatTakesItsNumber() {
        HarnessBooks lost = new HarnessBooks() {};
        lost.createRegion(Map.of());
        assertThat(booksOf(lost.town).references()).isEqualTo(booksOf(town).references());
        lost.purchase(4);
        lost.town.carryOut(payAll());
        byte[] statement = FakeBank.statementFor(fetch(lost.town, 1));
        town.carryOut(payAll());

        assertThat(upload(town, statement)).containsExactly(ReportOutcome.UNKNOWN_NUMBER);
        assertThat(take(new Paid("a", referenceOf(lost.town), -4 * HOUR, DAY, "")))
                .containsExactly("UNKNOWN_NUMBER");
        assertThat(upload(town, FakeBank.statementFor(fetch(town, 1)))).containsExactly(ReportOutcome.NOTED);
    }

    @Test
    void noReportOfALostInvoiceIsNotedOnTheOneThatTakesItsNumber() {
        HarnessBooks lost = new HarnessBooks() {};
        lost.createRegion(Map.of());
        assertThat(lost.purchase(4)).isEqualTo(bought);
        String old = referenceOf(lost.town, 1);

        assertThat(take(new Booked("a", old), new Paid("b", old, -4 * HOUR, DAY, "")))
                .containsOnly("UNKNOWN_NUMBER");
        assertThat(take(new Booked("c", NUMBER), new Paid("d", NUMBER, -4 * HOUR, DAY, "")))
                .containsOnly("NUMBER_ALONE");
        assertThat(region.query(new DuesOf(bought)).orElseThrow().clientWord())
                .isEqualTo(new BookWord(false, Amount.of(0)));
    }

    @Test
    void whatDoesNotFitWaitsForAPersonWithoutFreeText() {
        take(new Malformed("r-7"), new Refused("b", reference), new Booked("c", "Mevrouw Jansen, Dorpsstraat 1"));
        assertThat(sheet(town).discrepancies())
                .map(open -> open.found().outcome() + " " + open.found().reference())
                .containsExactlyInAnyOrder("UNREADABLE r-7", "REFUSED " + reference, "UNKNOWN_NUMBER ");
    }

    @Test
    void aStatementIsTakenThoughTheSystemReportsItsPaymentMeanwhile() {
        FakeBank bank = new FakeBank(ibanOf(town), FakeBank.OPENING_CENTS);
        region.race().atEveryStep(race -> {
            Paid report = new Paid("a", reference, -1, DAY, bank.transferToTown(ibanOf(neighbour), -1, reference, DAY));
            byte[] statement = bank.statement(Style.USUAL);

            assertThat(race.run(() -> upload(town, statement), () -> take(report)))
                    .singleElement()
                    .isIn(ReportOutcome.PART_PAYMENT, ReportOutcome.DUPLICATE);
            assertThat(paidBy(town, bought)).isEqualTo(race.turn());
        });
    }
}
