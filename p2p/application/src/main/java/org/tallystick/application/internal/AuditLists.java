package org.tallystick.application.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.application.DossierContract.JournalEntry;
import org.tallystick.application.DossierContract.JournalEntryOf;
import org.tallystick.application.DossierContract.Numbered;
import org.tallystick.application.KitOperations.EntryView;
import org.tallystick.application.KitOperations.JournalPage;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.OrderPage;
import org.tallystick.application.KitOperations.TouchView;
import org.tallystick.model.Hash;

/** Lists the orders and the journal of the responsible organisation. SQL selects them; their content comes from the state. */
record AuditLists(RunningKit kit, SqlLists lists, OrderStore orders) {
    private static final int PAGE = 50;
    private static final int DOSSIERS_PER_ENTRY = 20;

    /** Lists all orders in the organisation's scope, also those that were relayed past its service. */
    OrderPage orders(ListOrders asked) {
        String table = lists.table("approvals_orders");
        String isOpen = "state in ('PREPARED', 'APPROVED') and expires_at_ms > ?";
        String lastTime = "(select b.preparer_at_ms from " + table + " b where b.id = ?)";
        Conditions where = new Conditions()
                .and("office_scope = ?", kit.responsible())
                .ifGiven(
                        asked.open().orElse(true) ? isOpen : "not (" + isOpen + ")",
                        asked.open().map(unused -> kit.now().toEpochMilli()))
                .ifGiven("kind = ?", asked.kind())
                .ifGiven("preparer_person = ? or approver_person = ? or rejecter_person = ?", asked.person())
                .ifGiven(
                        "o.id in (select adopted_by from " + lists.table("dossiers_versions")
                                + " where dossier_id = ?)",
                        asked.dossier())
                .ifGiven("preparer_at >= ?", asked.from())
                .ifGiven("preparer_at < ?", asked.until())
                .ifGiven(
                        "preparer_at_ms < " + lastTime + " or (preparer_at_ms = " + lastTime + " and o.id < ?)",
                        asked.before());
        List<Hash> ids = lists.select(
                "select o.id from " + table + " o" + where.sql() + "order by preparer_at_ms desc, o.id desc limit "
                        + (PAGE + 1),
                row -> Hash.fromHex(row.getString(1)),
                where.arguments());
        return new OrderPage(
                ids.stream()
                        .limit(PAGE)
                        .flatMap(id -> orders.summary(id).stream())
                        .toList(),
                next(ids));
    }

    private static <T> Optional<T> next(List<T> keys) {
        return keys.size() > PAGE ? Optional.of(keys.get(PAGE - 1)) : Optional.empty();
    }

    JournalPage journal(ListJournal asked) {
        String touched = "number in (select entry_number from " + lists.table("dossiers_touches")
                + " where dossier = ? and entry_organisation = e.organisation)";
        Conditions where = new Conditions()
                .and("organisation = ?", kit.responsible())
                .ifGiven("person = ?", asked.person())
                .ifGiven(touched, asked.dossier())
                .ifGiven("operation = ?", asked.operation())
                .ifGiven("at >= ?", asked.from())
                .ifGiven("at < ?", asked.until())
                .ifGiven("number < ?", asked.before());
        List<Long> numbers = lists.select(
                "select number from " + lists.table("dossiers_entries") + " e" + where.sql()
                        + "order by number desc limit " + (PAGE + 1),
                row -> row.getLong(1),
                where.arguments());
        List<Long> page = numbers.stream().limit(PAGE).toList();
        Map<Long, List<TouchView>> touches = touchesOf(page);
        return new JournalPage(
                page.stream()
                        .map(number -> entry(number, touches.getOrDefault(number, List.of()), asked.dossier()))
                        .toList(),
                next(numbers));
    }

    private Map<Long, List<TouchView>> touchesOf(List<Long> entries) {
        if (entries.isEmpty()) {
            return Map.of();
        }
        String numbers = entries.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return lists
                .select(
                        "select entry_number, dossier, version from " + lists.table("dossiers_touches")
                                + " where entry_organisation = ? and entry_number in (" + numbers
                                + ") order by version desc, dossier",
                        row -> Map.entry(row.getLong(1), new TouchView(Hash.fromHex(row.getString(2)), row.getInt(3))),
                        kit.responsible())
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private EntryView entry(long number, List<TouchView> touches, Optional<Hash> wanted) {
        JournalEntry entry = kit.query(new JournalEntryOf(new Numbered(kit.responsible(), number)))
                .orElseThrow();
        List<TouchView> dossiers = touches.stream()
                .filter(touch -> !entry.order().equals(Optional.of(touch.id()))) // the order's own dossier
                .toList();
        return new EntryView(
                number,
                entry.at(),
                entry.key(),
                entry.person().map(person -> kit.staff(kit.responsible(), person)),
                entry.operation(),
                entry.request().isPresent(),
                entry.transaction(),
                entry.order(),
                dossiers.size(),
                dossiers.stream()
                        .filter(touch -> wanted.stream().allMatch(touch.id()::equals))
                        .limit(DOSSIERS_PER_ENTRY)
                        .toList());
    }
}
