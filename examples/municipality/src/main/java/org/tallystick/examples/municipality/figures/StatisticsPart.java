package org.tallystick.examples.municipality.figures;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.application.SqlTables;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.figures.Forecast.Expected;

/** Anonymous statistics for the officer's charts, computed from the SQL projection. */
public final class StatisticsPart {
    private static final String SPENT =
            "select day_, paid - refunded from ledger_entitlement_days where scheme_name = ?";

    /** Counts rights by the date of their first event of a given type. */
    private static final String FIRSTS = "select first_day, count(*) from (select cast(min(block_time) at time zone '"
            + Town.ZONE.getId()
            + "' as date) as first_day from ledger_entitlement_%s_events where scheme_name = ? group by right_) x"
            + " group by first_day";

    /** Returns the statistics of a scheme. */
    public record ShowFigures(Scheme scheme) implements Operation.Read<SchemeFigures> {}

    /** End-of-week totals; empty for future weeks. {@code spent} is in cents, net of refunds. */
    public record WeekFigures(
            LocalDate day,
            Optional<Long> spent,
            Optional<Long> rights,
            Optional<Long> activated,
            Optional<Expected> expected) {}

    /** A scheme's weekly totals, and the number of rights used for at least one payment of any kind. */
    public record SchemeFigures(List<WeekFigures> weeks, long used) {}

    private StatisticsPart() {}

    /** Registers the operation at the town's node. */
    public static void install(Town town, Definition application) {
        if (!town.isOperator()) {
            return;
        }
        application.index("ledger_entitlement_granted_events", "scheme_name");
        application.index("ledger_entitlement_activated_events", "scheme_name");
        application.index("ledger_entitlement_rights", "scheme_name");
        application.read(
                ShowFigures.class,
                Town.OFFICERS,
                (query, request) -> statistics(town, town.schemes().get(query.scheme())));
    }

    private static SchemeFigures statistics(Town town, SchemeView view) {
        SqlTables lists = town.kit().lists();
        String scheme = view.scheme().name();
        SchemeWeeks days = new SchemeWeeks(
                view.first(),
                view.last(),
                byDay(lists, SPENT, scheme),
                byDay(lists, FIRSTS.formatted("granted"), scheme),
                byDay(lists, FIRSTS.formatted("activated"), scheme));
        String used = "select count(*) from ledger_entitlement_rights where scheme_name = ? and budget_paid > 0";
        return new SchemeFigures(
                days.weeks(town.today(), view.plan().totals().granted().units(), view.hasEnded()),
                lists.select(used, row -> row.getLong(1), scheme).get(0));
    }

    private static NavigableMap<LocalDate, Long> byDay(SqlTables lists, String sql, String scheme) {
        NavigableMap<LocalDate, Long> days = new TreeMap<>();
        lists.select(sql, row -> Map.entry(row.getObject(1, LocalDate.class), row.getLong(2)), scheme)
                .forEach(day -> days.put(day.getKey(), day.getValue()));
        return days;
    }
}
