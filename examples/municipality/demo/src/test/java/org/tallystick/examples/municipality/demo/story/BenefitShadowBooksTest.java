package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.story.BenefitShadowBooks.BookedPayment;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

class BenefitShadowBooksTest {
    private final BenefitShadowBooks books = new BenefitShadowBooks();
    private final ShadowBalance first = granted();
    private final ShadowBalance second = granted();

    private ShadowBalance granted() {
        ShadowBalance pocket =
                new ShadowBalance(new Scheme("town/test"), new AccountId(Secrets.random()), Quantity.cents(300));
        books.grant(pocket);
        return pocket;
    }

    @Test
    void aRefundAfterThePayoutWaitsForLaterSales() {
        BookedPayment sale = books.pay(first, "shop", 300);
        books.payOut();
        books.refund(sale, 300);
        assertThat(first.left()).isZero();

        books.pay(second, "shop", 100);
        assertThat(first.left()).isEqualTo(100);
        assertThat(first.awaitsRefund()).isTrue();
        assertThat(books.payOut()).isEqualTo(Map.of("shop", 300L));
        assertThat(books.totals().left()).isEqualTo(Amount.of(300));
    }

    @Test
    void whatCannotBePaidStaysOwed() {
        books.pay(first, "shop", 200);
        books.setPayable("shop", false);
        assertThat(books.payOut()).isEmpty();
        books.setPayable("shop", true);
        assertThat(books.payOut()).isEqualTo(Map.of("shop", 200L));
    }

    @Test
    void whatIsPaidBeyondARightOrDespiteARuleIsOverspent() {
        books.pay(first, "shop", 310);
        books.mustFail("Blocked", 5, () -> {});
        assertThat(books.overspent()).isEqualTo(15);
        assertThat(books.differences()).containsExactly("not refused with Blocked");
    }

    @Test
    void onlyTheExpectedReasonIsARightRejection() {
        for (String reason : List.of("Blocked", "NotFound")) {
            books.mustFail("Blocked", 5, () -> {
                throw Operation.rejection(reason);
            });
        }
        assertThat(books.expectedRejections()).isEqualTo(Map.of("Blocked", 1L));
        assertThat(books.unexpectedRejections()).isEqualTo(1);
    }
}
