package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.Offer.Form;

class OfferTest {
    @ParameterizedTest
    @CsvSource({
        "2023-09-02, 100, 0",
        "2023-09-01, 110, 5000",
        "2015-09-01, 100, 12500",
        "2009-07-01, 100, 12500",
        "2009-06-30, 100, 0",
        "2020-01-01, 115, 3750",
        "2020-01-01, 121, 0"
    })
    void theAmountFollowsAgeAndIncome(LocalDate born, int income, long cents) {
        Offer offer = new Offer(
                "School", Form.BILLS, Quantity.cents(5_000), Quantity.cents(12_500), 4, 17, 110, 120, List.of());
        assertThat(offer.grantFor(born, income, LocalDate.of(2027, 9, 1)))
                .isEqualTo(cents == 0 ? Optional.empty() : Optional.of(Quantity.cents(cents)));
    }
}
