package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WrongItems;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

class PricingTest {
    private final DraftTerms draft = new DraftTerms(new Party("delft"), new Party("gouda"));

    private List<PricedItem> priced(int year, WorkItem... items) throws ContractRevert {
        Hash any = Hash.ZERO;
        return new WorkEntry(any, 1, YearMonth.of(year, 1), any, List.of(items), any, any, Optional.empty(), List.of())
                .priced(draft.terms());
    }

    @ParameterizedTest
    @CsvSource({
        "8555,50,4278",
        "8555,25,2139",
        "23,1250,288",
        "1,49,0",
        "1,50,1",
        "5,50,3",
        "1000000000,100000000,1000000000000000"
    })
    void aLineIsRoundedOnceAndHalfAwayFromZero(long price, long hundredths, long cents) {
        assertThat(WorkItem.rate(0, hundredths).at(Amount.of(price))).isEqualTo(Amount.of(cents));
    }

    @ParameterizedTest
    @CsvSource({"21,50,11", "21,250,53", "9,50,5", "5.5,100,6", "21,2,0", "0,999,0", "100,1000000000000,1000000000000"})
    void soIsVat(String percent, long net, long tax) {
        assertThat(new Vat(VatCategory.S, Decimal.parse(percent)).on(Amount.of(net)))
                .isEqualTo(Amount.of(tax));
    }

    @Test
    void ratesRiseEachYearAfterTheBaseYearAndMilestonesDoNot() throws ContractRevert {
        draft.indexing = new Indexing(Decimal.parse("3.25"), 2027);

        assertThat(IntStream.rangeClosed(2026, 2030)
                        .mapToObj(year -> draft.terms().price(0, year).units()))
                .containsExactly(8_555L, 8_555L, 8_833L, 9_120L, 9_416L);
        assertThat(Pricing.total(priced(2029, WorkItem.rate(0, 200)))).isEqualTo(Amount.of(18_240));
        assertThat(Pricing.total(priced(2029, WorkItem.milestone(1)))).isEqualTo(Amount.of(50_000));
    }

    @Test
    void theLargestStatementAtTheHighestIndexedRatesDoesNotOverflow() throws ContractRevert {
        draft.rates = Collections.nCopies(16, Decimal.of(10_000_000));
        draft.indexing = new Indexing(Decimal.of(25), 2007);
        WorkItem[] items = IntStream.range(0, 16)
                .mapToObj(rate -> WorkItem.rate(rate, 100_000_000))
                .toArray(WorkItem[]::new);

        assertThat(draft.terms().fault()).isEmpty();
        assertThat(Pricing.total(priced(2027, items)).units()).isGreaterThan(1_000_000_000_000_000_000L);
    }

    @Test
    void itemsAreInTheTermsInOrderAndWorthSomething() {
        List<List<WorkItem>> wrong = List.of(
                List.of(),
                List.of(WorkItem.rate(2, 100)),
                List.of(WorkItem.rate(-1, 100)),
                List.of(WorkItem.rate(0, 0)),
                List.of(WorkItem.rate(0, -100)),
                List.of(WorkItem.rate(0, Long.MAX_VALUE)),
                List.of(WorkItem.rate(1, 2)),
                List.of(WorkItem.rate(0, 100), WorkItem.rate(0, 100)),
                List.of(WorkItem.rate(1, 100), WorkItem.rate(0, 100)),
                List.of(WorkItem.milestone(2)),
                List.of(WorkItem.milestone(0), WorkItem.milestone(1)),
                List.of(WorkItem.rate(0, 100), WorkItem.milestone(1)),
                List.of(new WorkItem(ItemKind.MILESTONE, 0, 200)));

        for (List<WorkItem> items : wrong) {
            PartiesFixture.assertReverts(new WrongItems(), () -> priced(2027, items.toArray(WorkItem[]::new)));
        }
    }
}
