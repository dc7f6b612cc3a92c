package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.audit.AuditFacts.Enrolment;
import org.tallystick.examples.municipality.audit.AuditFacts.MadePayment;
import org.tallystick.examples.municipality.audit.AuditFacts.OrderTrail;
import org.tallystick.model.AccountId;

/** Reads a year's orders, staff, paper payments, refunds and grant increases. */
record YearRecords(Town town, AuditYear year) {
    /** How long a phone's payments are attributed to the new letter that activated it. */
    private static final Duration NEW_LETTER_PERIOD = Duration.ofDays(30);

    /** Only orders with two signatures; otherwise a single officer could overflow the list and make all findings fail. */
    private static final String ORDERS = """
            select o.id, o.progress_at, o.preparer_person, o.approver_person, o.rejecter_person, o.progress_failed, h.id
            from ledger_approvals_orders o left join ledger_dossiers_heads h on h.id = o.id and h.organisation = o.office_scope
            where o.progress_at >= ? and o.progress_at < ? and o.office_scope = ?
            and (o.approver_person is not null or o.rejecter_person <> o.preparer_person) order by o.progress_at""";

    private static final String MADE = """
            select distinct c.order_, e.block_time, p.sale_right, p.sale_payee, p.sale_amount - p.refunded + p.uncovered, p.sale_at,
              s.terms_from, p.source, p.number
            from ledger_entitlement_%s_events e
            left join ledger_approvals_step_done_events d on d.transaction_id = e.transaction_id
            left join ledger_entitlement_cards c on %s
            left join ledger_entitlement_payments p on p.source = c.account
            left join ledger_entitlement_plans s on s.name = p.sale_scheme_name
            where e.block_time >= ? and e.block_time < ? and p.booking = 'PAID'
            and p.sale_amount - p.refunded + p.uncovered > 0 and p.sale_scheme_name like ? and %s
            order by p.sale_at, p.source, p.number""";

    private static final String PAPER = MADE.formatted("put_on_paper", "c.account = e.card", "c.order_ = d.order_");

    private static final String CARDS =
            MADE.formatted("put_on_paper", "c.account = e.card", "c.order_ = d.order_ and c.medium = 'CARD'");
    private static final String LETTERS = MADE.formatted(
            "letter_issued",
            "c.right_ = e.right_",
            "c.order_ = d.order_ and c.medium = 'PHONE' and " + LetterKeys.IS_FURTHER_LETTER);

    private static final String TAKINGS = """
            select account, sum(owed + paid_out - repaid) from ledger_entitlement_balances where scheme_name in
              (select name from ledger_entitlement_plans where terms_until >= ? and terms_from < ? and name like ?)
            group by account""";

    private static final String RAISES = """
            select e.block_time, (e.granted_units - e.before_units) * s.terms_rules_price, e.right_, d.order_
            from ledger_entitlement_granted_events e
            left join ledger_entitlement_plans s on s.name = e.scheme_name
            left join ledger_approvals_step_done_events d on d.transaction_id = e.transaction_id
            where e.block_time >= ? and e.block_time < ? and e.scheme_name like ? and e.granted_units > e.before_units
              and exists (select 1 from ledger_entitlement_granted_events f where f.right_ = e.right_ and f.row_key < e.row_key)
            order by e.row_key""";

    private static final String WRITE_OFFS = """
            select e.block_time, e.amount, e.payee_account, d.order_ from ledger_entitlement_written_off_events e
            left join ledger_approvals_step_done_events d on d.transaction_id = e.transaction_id
            where e.block_time >= ? and e.block_time < ? and e.payee_scheme_name like ? order by e.row_key""";

    private static final String UNCOVERED = """
            select max(e.block_time), max(p.uncovered), c.payee_account, null from ledger_entitlement_counter_claims c
            left join ledger_entitlement_payments p on p.source = c.source and p.number = c.number
            left join ledger_entitlement_refunded_events e on e.payment_source = c.source and e.payment_number = c.number
            where e.block_time >= ? and e.block_time < ? and c.payee_scheme_name like ?
            group by c.payee_account, c.source, c.number order by c.source, c.number""";

    List<OrderTrail> orders() {
        return town.kit()
                .lists()
                .select(
                        ORDERS,
                        row -> new OrderTrail(
                                Columns.hash(row, 1),
                                Columns.time(row, 2),
                                Columns.hash(row, 3),
                                Columns.hashIfAny(row, 4),
                                Columns.hashIfAny(row, 5),
                                row.getInt(6),
                                row.getString(7) != null),
                        year.start(),
                        year.end(),
                        town.id().name());
    }

    /** When the town's first order was approved. */
    Optional<Instant> firstApprovalTime() {
        String sql = "select min(approver_at) from ledger_approvals_orders where office_scope = ?";
        return town.kit()
                .lists()
                .select(sql, row -> Columns.timeIfAny(row, 1), town.id().name())
                .get(0);
    }

    /** Returns all enrolments, regardless of year. */
    List<Enrolment> persons() {
        String sql =
                "select person, min(since) from ledger_approvals_enrolments where scope = ? group by person order by 2";
        return town
                .kit()
                .lists()
                .select(
                        sql,
                        row -> Map.entry(Columns.hash(row, 1), Columns.time(row, 2)),
                        town.id().name())
                .stream()
                .map(first -> new Enrolment(new AuditNames(town).staff(first.getKey()), first.getValue()))
                .toList();
    }

    /** Returns the payments with cards, coupons and letters issued in or shortly before the year, net of refunds. */
    List<MadePayment> madePayments() {
        Stream<MadePayment> ofLetters = made(LETTERS)
                .filter(payment -> payment.at().isBefore(payment.madeAt().plus(NEW_LETTER_PERIOD)));
        return Stream.concat(made(PAPER), ofLetters).toList();
    }

    /** The subset of those payments made with a PIN card. */
    List<MadePayment> cardPayments() {
        return made(CARDS).toList();
    }

    private Stream<MadePayment> made(String sql) {
        return PagedAuditQueries.select(
                town.kit().lists(),
                sql,
                row -> new MadePayment(
                        Columns.hash(row, 1),
                        Columns.time(row, 2),
                        Columns.account(row, 3),
                        Columns.account(row, 4),
                        row.getLong(5),
                        Columns.time(row, 6),
                        Columns.time(row, 7)),
                year.lookBack(),
                year.end(),
                Columns.schemesOf(town))
                .stream();
    }

    /** Returns each payee's earnings from the schemes active in the same period. */
    Map<AccountId, Long> takings() {
        return town
                .kit()
                .lists()
                .select(
                        TAKINGS,
                        row -> Map.entry(Columns.account(row, 1), row.getLong(2)),
                        year.lookBack(),
                        year.end(),
                        Columns.schemesOf(town))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns all grant increases, grouped by order. */
    List<AuditFinding> raises() {
        return AuditFinding.merged(each(FindingRule.GRANT_RAISED, RAISES), AuditFinding::orders);
    }

    /** Returns all write-offs, grouped by order. */
    List<AuditFinding> writeOffs() {
        return AuditFinding.merged(each(FindingRule.REFUND_WRITTEN_OFF, WRITE_OFFS), AuditFinding::orders);
    }

    /** Returns the currently uncovered refunds, grouped by payee. */
    List<AuditFinding> uncovered() {
        return AuditFinding.merged(each(FindingRule.REFUND_UNCOVERED, UNCOVERED), AuditFinding::accounts);
    }

    private List<AuditFinding> each(FindingRule rule, String sql) {
        return PagedAuditQueries.select(
                town.kit().lists(),
                sql,
                row -> AuditFinding.of(rule, Columns.time(row, 1))
                        .withAmount(row.getLong(2), 1)
                        .withAccounts(Stream.of(Columns.account(row, 3)))
                        .withOrders(Columns.hashIfAny(row, 4).stream()),
                year.start(),
                year.end(),
                Columns.schemesOf(town));
    }
}
