package org.tallystick.examples.municipality.till;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.SqlTables;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.till.SalesOperations.ListMovements;
import org.tallystick.examples.municipality.till.SalesOperations.Movement;
import org.tallystick.examples.municipality.till.SalesOperations.MovementKind;
import org.tallystick.examples.municipality.till.SalesOperations.MovementsPage;
import org.tallystick.model.AccountId;

/** All changes to the amount that the town owes a shop. They sum to the contract's {@code owed - debt}. Methods are blocking. */
record ShopMovements(Town town) {
    private static final int PAGE = 2_000;

    /** An event type, aliased {@code e}: its table and joins, and the SQL expressions for the {@code Movement} columns. */
    private record Source(String kind, String from, String payee, String scheme, String number, String cents) {
        String select() {
            return "select e.block_time as booked_at, " + kind + " as kind, " + scheme + " as scheme, " + number
                    + " as serial, " + cents + " as cents from " + from + " " + payee
                    + " = ? and e.block_time >= ? and e.block_time < ?";
        }
    }

    private static final String WITH_PAYMENT =
            " e join ledger_entitlement_payments p on p.source = e.payment_source and p.number = e.payment_number";

    /** The bank executed a payout that was recorded as rejected, so the amount is debited from the balance again. */
    private static final String DEBITED_AFTER_ALL = """
            (e.payout_settlement = 'DEBITED' and exists (select 1 from ledger_entitlement_paid_out_events r
              where r.id_payee_account = e.id_payee_account and r.id_payee_scheme_name = e.id_payee_scheme_name
                and r.id_period = e.id_period and r.payout_settlement = 'REJECTED'))""";

    private static final List<Source> SOURCES = List.of(
            new Source(
                    "'SALE'",
                    "ledger_entitlement_booked_events" + WITH_PAYMENT + " where e.booking = 'PAID' and",
                    "e.payee",
                    "p.sale_scheme_name",
                    "p.sale_serial",
                    "p.sale_amount"),
            new Source(
                    "'REFUND'",
                    "ledger_entitlement_refunded_events" + WITH_PAYMENT
                            + " join ledger_entitlement_plans s on s.name = p.sale_scheme_name where",
                    "e.payee",
                    "p.sale_scheme_name",
                    "p.sale_serial",
                    "-e.amount_units * s.terms_rules_price"),
            new Source(
                    "'PAYOUT'",
                    "ledger_entitlement_paid_out_events e where (e.payout_settlement = 'ORDERED' or "
                            + DEBITED_AFTER_ALL + ") and",
                    "e.id_payee_account",
                    "e.id_payee_scheme_name",
                    "e.id_period",
                    "-e.payout_amount"),
            new Source(
                    "'PAYOUT_FAILED'",
                    "ledger_entitlement_paid_out_events e where e.payout_settlement in ('REJECTED', 'RETURNED') and",
                    "e.id_payee_account",
                    "e.id_payee_scheme_name",
                    "e.id_period",
                    "e.payout_amount"),
            new Source(
                    "'REPAYMENT'",
                    "ledger_entitlement_repaid_events e where",
                    "e.payee_account",
                    "e.payee_scheme_name",
                    "0",
                    "e.amount"),
            new Source(
                    "'WRITE_OFF'",
                    "ledger_entitlement_written_off_events" + WITH_PAYMENT + " where",
                    "e.payee_account",
                    "p.sale_scheme_name",
                    "p.sale_serial",
                    "e.amount"));

    private static final String ALL =
            SOURCES.stream().map(Source::select).collect(Collectors.joining(" union all ", " from (", ") movements"));

    private record Row(Instant at, String kind, String scheme, long number, long cents) {}

    MovementsPage list(AccountId shop, ListMovements query) {
        ShopSales.requirePeriod(query.first(), query.last());
        Operation.require(query.skip() >= 0, "OutOfRange");
        town.requireAllEvents();
        Instant from = Town.startOf(query.first());
        SqlTables lists = town.kit().lists();
        long opening = lists.select(
                        "select sum(cents)" + ALL, row -> row.getLong(1), arguments(shop, Instant.EPOCH, from))
                .get(0);
        List<Row> rows = lists.select(
                "select *" + ALL + " order by booked_at, kind desc, serial, scheme, cents limit " + (PAGE + 1)
                        + " offset " + query.skip(),
                row -> new Row(
                        row.getObject(1, OffsetDateTime.class).toInstant(),
                        row.getString(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getLong(5)),
                arguments(shop, from, Town.startOf(query.last().plusDays(1))));
        Map<String, String> titles = new HashMap<>();
        List<Movement> movements = rows.stream()
                .limit(PAGE)
                .map(row -> new Movement(
                        row.at(),
                        MovementKind.valueOf(row.kind().strip()),
                        titles.computeIfAbsent(
                                row.scheme(), name -> town.schemes().titleOf(new Scheme(name))),
                        row.number(),
                        row.cents()))
                .toList();
        return new MovementsPage(
                opening, movements, rows.size() > PAGE ? Optional.of(query.skip() + PAGE) : Optional.empty());
    }

    private static Object[] arguments(AccountId shop, Instant from, Instant until) {
        return SOURCES.stream().flatMap(source -> Stream.of(shop, from, until)).toArray();
    }
}
