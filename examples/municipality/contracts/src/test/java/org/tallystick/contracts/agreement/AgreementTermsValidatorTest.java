package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.Reason;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.FractionOfCent;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.TermsRecords.NoMandates;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.TermsRecords.WrongDates;
import org.tallystick.contracts.agreement.TermsRecords.WrongParties;
import org.tallystick.contracts.agreement.TermsRecords.WrongPrices;
import org.tallystick.contracts.agreement.TermsRecords.WrongVat;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;

class AgreementTermsValidatorTest {
    private static DraftTerms draft() {
        return new DraftTerms(new Party("delft"), new Party("gouda"));
    }

    private static Optional<Reason> faultOf(Consumer<DraftTerms> change) {
        return draft().with(change).terms().fault();
    }

    @SafeVarargs
    private static void assertFaults(Reason reason, Consumer<DraftTerms>... changes) {
        for (int i = 0; i < changes.length; i++) {
            assertThat(faultOf(changes[i])).as("change " + i).contains(reason);
        }
    }

    @Test
    void anOutsideSupplierWorksOnlyForItsHost() {
        assertThat(faultOf(draft -> draft.supplier = Party.outside("delft", 1))).isEmpty();
        assertFaults(
                new WrongParties(),
                draft -> draft.supplier = draft.client,
                draft -> draft.supplier = Party.outside("gouda", 1),
                draft -> draft.client = Party.outside("gouda", 1));
    }

    @Test
    void datesAndDaysAreBounded() {
        assertThat(faultOf(draft -> draft.lastDay = draft.firstDay)).isEmpty();
        assertFaults(
                new WrongDates(),
                draft -> draft.lastDay = draft.firstDay.minusDays(1),
                draft -> draft.lastDay = draft.firstDay.plusYears(20),
                draft -> draft.lastDay = LocalDate.of(9999, 12, 31),
                draft -> draft.firstDay = LocalDate.of(1, 1, 1),
                draft -> draft.noticeDays = -1,
                draft -> draft.paymentDays = 367,
                draft -> draft.cutOffDays = Integer.MAX_VALUE,
                draft -> draft.silence = new Silence(Integer.MIN_VALUE, Amount.ZERO));
    }

    @Test
    void aRateHasNoFractionOfACent() {
        assertThat(faultOf(draft -> draft.rates = List.of(Decimal.parse("85.5500"))))
                .isEmpty();
        assertFaults(
                new FractionOfCent(),
                draft -> draft.rates = List.of(Decimal.ONE, Decimal.parse("85.555")),
                draft -> draft.rates = List.of(Decimal.parse("0.000000000000000001")));
    }

    @Test
    void pricesAreBounded() {
        assertFaults(
                new WrongPrices(),
                draft -> draft.rates = List.of(Decimal.ZERO),
                draft -> draft.rates = List.of(Decimal.parse("-1")),
                draft -> draft.rates = List.of(Decimal.parse("10000000.01")),
                draft -> draft.milestones = List.of(Amount.ZERO),
                draft -> draft.milestones = List.of(Amount.UNLIMITED, Amount.UNLIMITED),
                draft -> draft.maximum = Amount.of(149_999),
                draft -> draft.maximum = Amount.UNLIMITED,
                draft -> draft.minCases = -1,
                draft -> draft.minCases = 51,
                draft -> draft.indexing = new Indexing(Decimal.parse("25.01"), 2027),
                draft -> draft.indexing = new Indexing(Decimal.parse("-1"), 2027),
                draft -> draft.indexing = new Indexing(Decimal.ONE, 2006),
                draft -> draft.indexing = new Indexing(Decimal.ONE, Integer.MIN_VALUE),
                draft -> {
                    draft.rates = List.of();
                    draft.milestones = List.of();
                });
    }

    @ParameterizedTest
    @CsvSource({
        "S,21,true",
        "S,5.5,true",
        "S,0,false",
        "S,0.21,false",
        "S,1,true",
        "S,-21,false",
        "S,100.01,false",
        "S,21.001,false",
        "Z,0,true",
        "Z,9,false",
        "E,0,true",
        "E,21,false",
        "AE,0,true",
        "AE,21,false",
        "O,0,true",
        "O,21,false",
        "O,-1,false"
    })
    void onlyTaxedWorkHasAPercentage(VatCategory category, String percent, boolean isRight) {
        assertThat(faultOf(draft -> draft.vat = new Vat(category, Decimal.parse(percent))))
                .isEqualTo(isRight ? Optional.empty() : Optional.of(new WrongVat()));
    }

    @Test
    void eachMemberHasAFunctionThatCanSign() {
        SigningLimits none = new SigningLimits(Amount.ZERO, Amount.ZERO);
        assertFaults(new NoMandates(), draft -> draft.clientMandates = none, draft -> draft.supplierMandates = none);
        assertThat(faultOf(draft -> {
                    draft.supplier = Party.outside("delft", 1);
                    draft.supplierMandates = none;
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "MONTH,2028-02-10,2028-02,2028-02-29",
        "QUARTER,2027-03-31,2027-01,2027-03-31",
        "QUARTER,2027-04-01,2027-04,2027-06-30",
        "QUARTER,2027-12-31,2027-10,2027-12-31"
    })
    void aPeriodIsNamedByItsFirstMonthAndStaysInItsYear(Cycle cycle, LocalDate day, YearMonth period, LocalDate end) {
        assertThat(cycle.periodOf(day)).isEqualTo(period);
        assertThat(cycle.endOf(YearMonth.from(day))).isEqualTo(end);
    }
}
