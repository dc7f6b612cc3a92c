package org.tallystick.examples.municipality.till;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.PaymentRecords.Sale;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.till.SalesOperations.DayTotal;
import org.tallystick.examples.municipality.till.SalesOperations.DayTotals;
import org.tallystick.examples.municipality.till.SalesOperations.ListSales;
import org.tallystick.examples.municipality.till.SalesOperations.SaleLine;
import org.tallystick.examples.municipality.till.SalesOperations.SalesPage;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Queries a shop's sales and their totals. Methods are blocking. */
record ShopSales(Town town) {
    static final int PAGE = 50;

    private static final int MAX_DAYS = 366;
    private static final int FIRST_YEAR = 1970;
    private static final int LAST_YEAR = 2200;

    static PaymentId idOf(ResultSet row) throws SQLException {
        return new PaymentId(new AccountId(Hash.fromHex(row.getString("source"))), row.getLong("number"));
    }

    static void requirePeriod(LocalDate first, LocalDate last) {
        boolean isKnownTime = first.getYear() >= FIRST_YEAR && last.getYear() <= LAST_YEAR;
        long days = ChronoUnit.DAYS.between(first, last);
        Operation.require(isKnownTime && days >= 0 && days <= MAX_DAYS, "BadDays");
    }

    SaleLine show(AccountId shop, PaymentId id) {
        return town.kit()
                .query(new PaymentOf(id))
                .filter(payment -> payment.sale().payee().equals(shop))
                .map(payment -> lineOf(id, payment))
                .orElseThrow(() -> Operation.rejection("NotFound"));
    }

    SaleLine lineOf(PaymentId id, Payment payment) {
        return lineOf(id, payment, town.schemes().get(payment.sale().scheme()));
    }

    private static SaleLine lineOf(PaymentId id, Payment payment, SchemeView scheme) {
        Sale sale = payment.sale();
        Rules rules = scheme.plan().terms().rules();
        return new SaleLine(
                id,
                sale.serial(),
                scheme.offer().title(),
                rules.quantity(sale.amount()),
                rules.price().units(),
                sale.at(),
                sale.basis(),
                payment.booking(),
                payment.refunded().units(),
                payment.uncovered().units());
    }

    SalesPage list(AccountId shop, ListSales query) {
        query.day().ifPresent(day -> requirePeriod(day, day));
        String sql = "select source, number from ledger_entitlement_payments where sale_payee = ? and sale_serial < ?"
                + (query.day().isPresent() ? " and sale_day = ?" : "")
                + " order by sale_payee, sale_serial desc limit " + (PAGE + 1);
        Object[] arguments = Stream.concat(Stream.of(shop, query.before().orElse(Long.MAX_VALUE)), query.day().stream())
                .toArray();
        List<PaymentId> ids = town.kit().lists().select(sql, ShopSales::idOf, arguments);
        Map<Scheme, SchemeView> schemes = new HashMap<>();
        List<SaleLine> sales = new ArrayList<>();
        for (PaymentId id : ids.subList(0, Math.min(PAGE, ids.size()))) {
            Payment payment = town.kit().query(new PaymentOf(id)).orElseThrow();
            sales.add(lineOf(id, payment, schemes.computeIfAbsent(payment.sale().scheme(), town.schemes()::get)));
        }
        return new SalesPage(
                sales, ids.size() > PAGE ? Optional.of(sales.get(PAGE - 1).serial()) : Optional.empty());
    }

    List<DayTotal> totals(AccountId shop, DayTotals query) {
        requirePeriod(query.first(), query.last());
        String sql = """
                select sale_day, sum(case when booking = 'PAID' then 1 else 0 end),
                  sum(case when booking = 'PAID' then sale_amount else 0 end), sum(refunded),
                  sum(case when booking in ('HELD', 'RESERVED') then sale_amount else 0 end)
                from ledger_entitlement_payments where sale_payee = ? and sale_day between ? and ?
                group by sale_day order by sale_day desc""";
        return town.kit()
                .lists()
                .select(
                        sql,
                        row -> new DayTotal(
                                row.getObject(1, LocalDate.class),
                                row.getLong(2),
                                row.getLong(3),
                                row.getLong(4),
                                row.getLong(5)),
                        shop,
                        query.first(),
                        query.last());
    }
}
