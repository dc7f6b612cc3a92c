package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.examples.municipality.demo.story.DeliveredInvoices.ReadInvoice;
import org.tallystick.examples.municipality.demo.story.ExpectedRejections.BadInput;

/** The scenario's checks must be able to detect errors. */
class AgreementReconciliationTest {
    private static final LocalDate FIRST = LocalDate.of(2027, 7, 1);
    private static final YearMonth JULY = YearMonth.from(FIRST);

    private final Deal deal = Deals.of(RegionPlan.FULL, FIRST).get(0);
    private final ShadowBooks books = new ShadowBooks();

    private ReadInvoice invoice(String series, int number, long net, long vat) {
        return new ReadInvoice(series, number, deal.routing(), JULY, net, vat);
    }

    @Test
    void aPriceRisesOnceAYearAndEachAmountIsRoundedHalfUp() {
        assertThat(deal.centsOf(0, 150, 2027)).isEqualTo(8_753); // 1.5 × 58.35 = 87.525
        assertThat(deal.centsOf(0, 100, 2028)).isEqualTo(5_981); // 58.35 × 1.025 = 59.80875
        assertThat(deal.vatOn(50)).isEqualTo(11);
    }

    @Test
    void invoicesAgreeInAnyOrderAndACreditRoundsAsItsInvoice() {
        books.bill(deal, new Party(deal.supplier), JULY, 1_050);
        books.bill(deal, new Party(deal.supplier), JULY, -50);

        AgreementReconciliation.compareInvoices(
                books, deal.client, List.of(invoice("a", 2, -50, -11), invoice("a", 1, 1_050, 221)));
        AgreementReconciliation.compareInvoices(books, "a third party", List.of());

        assertThat(books.differences()).isEmpty();
    }

    @Test
    void aCentOffAMissingInvoiceAndAnExtraOneAreDifferences() {
        books.bill(deal, new Party(deal.supplier), JULY, 1_000);

        AgreementReconciliation.compareInvoices(books, deal.client, List.of(invoice("a", 1, 1_000, 211)));
        assertThat(books.differingCents()).isEqualTo(1);
        AgreementReconciliation.compareInvoices(books, deal.supplier, List.of());
        assertThat(books.differingCents()).isEqualTo(1 + 1_210);
        AgreementReconciliation.compareInvoices(books, "a third party", List.of(invoice("a", 1, 5, 0)));
        assertThat(books.differingCents()).isEqualTo(1 + 1_210 + 5);
    }

    @Test
    void aNumberThatIsLeftOutOrUsedTwiceIsAGap() {
        ReadInvoice first = invoice("a", 1, 1, 0);
        assertThat(DeliveredInvoices.numberGaps(List.of(invoice("a", 2, 1, 0), first, invoice("b", 1, 1, 0))))
                .isZero();
        assertThat(DeliveredInvoices.numberGaps(List.of(first, invoice("a", 4, 1, 0))))
                .isEqualTo(2);
        assertThat(DeliveredInvoices.numberGaps(List.of(first, invoice("a", 1, 2, 0))))
                .isEqualTo(1);
    }

    @Test
    void aBadInputIsRightOnlyWithItsOwnReason() {
        ExpectedRejections rejections = new ExpectedRejections();
        rejections.expect("AfterEnd", "right", () -> Operation.require(false, "AfterEnd"));
        rejections.expect("AfterEnd", "another reason", () -> Operation.require(false, "NotAllowed"));
        rejections.expect("AfterEnd", "not refused", () -> {});

        assertThat(rejections.all()).extracting(BadInput::isRight).containsExactly(true, false, false);
    }

    @Test
    void onlyFailedChecksAreReported() {
        ScenarioResults results = new ScenarioResults();
        results.mustReach("invoices", 399, 400);
        results.mustReach("statements", 3_000, 3_000);
        results.mustBeZero("number_gaps", 1);
        results.mustBeZero("delivered_twice", 0);

        assertThat(results.failures()).containsExactly("invoices", "number_gaps");
        assertThat(results.toJson()).contains("\"invoices\" : 399");
    }

    @Test
    void theFullYearHasFortyAgreementsAndNoWorkerTwice() {
        List<Deal> deals = Deals.of(RegionPlan.FULL, FIRST);

        assertThat(deals)
                .hasSize(40)
                .allMatch(each -> each.kind == DealKind.OUTSIDE || !each.client.equals(each.supplier));
        assertThat(deals.stream().flatMap(each -> each.workers.stream())).doesNotHaveDuplicates();
    }
}
