package org.tallystick.examples.municipality.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.requests.CostClaim.ClaimTerms;
import org.tallystick.examples.municipality.requests.CostClaim.Expense;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class CostClaimTest {
    @Test
    void theIdOfARequestCoversAllOfIt() {
        Hash salt = Secrets.random();
        AccountId right = new AccountId(Secrets.random());
        LocalDate day = LocalDate.of(2027, 3, 5);
        ClaimTerms terms = new ClaimTerms(salt, Expense.TRIP, day, 700);
        assertThat(List.of(
                        terms.request(right, Bytes.EMPTY),
                        terms.request(right, Bytes.utf8("bill")),
                        terms.request(new AccountId(Secrets.random()), Bytes.EMPTY),
                        new ClaimTerms(Secrets.random(), Expense.TRIP, day, 700).request(right, Bytes.EMPTY),
                        new ClaimTerms(salt, Expense.OTHER, day, 700).request(right, Bytes.EMPTY),
                        new ClaimTerms(salt, Expense.TRIP, day.plusDays(1), 700).request(right, Bytes.EMPTY),
                        new ClaimTerms(salt, Expense.TRIP, day, 701).request(right, Bytes.EMPTY)))
                .doesNotHaveDuplicates();
    }
}
