package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.till.SalesOperations.DayTotal;
import org.tallystick.examples.municipality.till.SalesOperations.DayTotals;
import org.tallystick.examples.municipality.till.SalesOperations.ListSales;
import org.tallystick.examples.municipality.till.SalesOperations.SaleLine;
import org.tallystick.examples.municipality.till.SalesOperations.SalesPage;
import org.tallystick.examples.municipality.till.SalesOperations.ShowSale;
import org.tallystick.model.AccountId;

class ShopSalesTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);

    private SalesPage list(Optional<LocalDate> day, Optional<Long> before) {
        return town.call(street.shop(), new ListSales(day, before));
    }

    @Test
    void salesComeInPagesTheLatestFirst() {
        IntStream.range(0, ShopSales.PAGE).forEach(sale -> street.sell(10));
        assertThat(list(Optional.empty(), Optional.empty()).next()).isEmpty();
        street.sell(10);

        SalesPage first = list(Optional.empty(), Optional.empty());

        assertThat(first.sales())
                .hasSize(ShopSales.PAGE)
                .first()
                .extracting(SaleLine::serial)
                .isEqualTo(51L);
        assertThat(list(Optional.empty(), first.next()).sales())
                .extracting(SaleLine::serial)
                .containsExactly(1L);
    }

    @Test
    void aRefundCountsOnTheDayOfItsSale() {
        LocalDate first = town.today();
        PaymentId sale = street.sell(1_000);
        town.advance(Duration.ofDays(1));
        street.sell(300);
        street.refund(sale, 400);

        assertThat(town.call(street.shop(), new DayTotals(first, town.today())))
                .containsExactly(new DayTotal(town.today(), 1, 300, 0, 0), new DayTotal(first, 1, 1_000, 400, 0));
        assertThat(list(Optional.of(first), Optional.empty()).sales())
                .extracting(SaleLine::payment)
                .containsExactly(sale);
    }

    @Test
    void aShopSeesOnlyItsOwnSalesAndAtMostAYear() {
        PaymentId sale = street.sell(100);
        AccountId other = new HarnessPeople(town).shop("Knikkerhuis");
        LocalDate today = town.today();

        HarnessTown.assertRejected("NotFound", () -> town.call(other, new ShowSale(sale)));
        assertThat(town.call(other, new DayTotals(today.minusDays(366), today))).isEmpty();
        for (LocalDate first : List.of(today.minusDays(367), today.plusDays(1), LocalDate.MIN)) {
            HarnessTown.assertRejected("BadDays", () -> town.call(other, new DayTotals(first, today)));
        }
    }
}
