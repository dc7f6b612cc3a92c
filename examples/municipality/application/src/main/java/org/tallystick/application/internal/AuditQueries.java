package org.tallystick.application.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.HeadOf;
import org.tallystick.application.DossierContract.JournalEntry;
import org.tallystick.application.DossierContract.JournalEntryOf;
import org.tallystick.application.DossierContract.Numbered;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.KitOperations.EntryView;
import org.tallystick.application.KitOperations.JournalPage;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.OrderPage;
import org.tallystick.application.KitOperations.TouchView;
import org.tallystick.model.Hash;

/** Lists the orders and the journal of the responsible organisation. SQL selects them; their content comes from the state. */
record AuditQueries(
        RunningKit kit,
        ProjectedSqlTables lists,
        OrderStore orders,
        VersionChanges changes,
        Predicate<String> isInDepartment) {
    private static final int PAGE_SIZE = 50;
    private static final int DOSSIERS_PER_ENTRY = 20;

    /** One of the {@code total} dossiers of an entry. */
    private record TouchRow(long entry, TouchView touch, int total) {}

    /** Lists all orders in the organisation's scope, including those that bypassed its service. */
    OrderPage orders(ListOrders request, Department hidden) {
        String table = lists.table("approvals_orders");
        String isOpen = "state in ('PREPARED', 'APPROVED') and expires_at_ms > ?";
        String lastTime = "(select b.preparer_at_ms from " + table + " b where b.id = ?)";
        WhereClause where = new WhereClause()
                .and("office_scope = ?", kit.responsible())
                .noneOf("office_role", hidden.roles())
                .ifGiven(
                        request.open().orElse(true) ? isOpen : "not (" + isOpen + ")",
                        request.open().map(unused -> kit.now().toEpochMilli()))
                .ifGiven("kind = ?", request.kind())
                .ifGiven("preparer_person = ? or approver_person = ? or rejecter_person = ?", request.person())
                .ifGiven(
                        "o.id in (select adopted_by from " + lists.table("dossiers_versions")
                                + " where dossier_id = ?)",
                        request.dossier())
                .ifGiven("preparer_at >= ?", request.from())
                .ifGiven("preparer_at < ?", request.until())
                .ifGiven(
                        "preparer_at_ms < " + lastTime + " or (preparer_at_ms = " + lastTime + " and o.id < ?)",
                        request.before());
        List<Hash> ids = lists.select(
                "select o.id from " + table + " o" + where.sql() + "order by preparer_at_ms desc, o.id desc limit "
                        + (PAGE_SIZE + 1),
                row -> Hash.fromHex(row.getString(1)),
                where.arguments());
        return new OrderPage(
                ids.stream()
                        .limit(PAGE_SIZE)
                        .flatMap(id -> orders.summary(id).stream())
                        .toList(),
                next(ids));
    }

    private static <T> Optional<T> next(List<T> keys) {
        return keys.size() > PAGE_SIZE ? Optional.of(keys.get(PAGE_SIZE - 1)) : Optional.empty();
    }

    JournalPage journal(ListJournal request, Department hidden) {
        String touched = "number in (select entry_number from " + lists.table("dossiers_touches")
                + " where dossier = ? and entry_organisation = e.organisation)";
        String isNotOfOffices = "not exists (select 1 from " + lists.table("approvals_orders")
                + " o where o.id = e.order_ and o.office_role in (%s))";
        WhereClause where = new WhereClause()
                .and("organisation = ?", kit.responsible())
                .noneOf("operation", hidden.operations())
                .ifAny(isNotOfOffices, hidden.roles())
                .ifGiven("person = ?", request.person())
                .ifGiven(touched, request.dossier())
                .ifGiven("operation = ?", request.operation())
                .ifGiven("at >= ?", request.from())
                .ifGiven("at < ?", request.until())
                .ifGiven("number < ?", request.before());
        List<Long> numbers = lists.select(
                "select number from " + lists.table("dossiers_entries") + " e" + where.sql()
                        + "order by number desc limit " + (PAGE_SIZE + 1),
                row -> row.getLong(1),
                where.arguments());
        List<Long> page = numbers.stream().limit(PAGE_SIZE).toList();
        Map<Long, List<TouchRow>> touches = touchesOf(page, request.dossier());
        return new JournalPage(
                page.stream()
                        .map(number -> entry(number, touches.getOrDefault(number, List.of()), request.dossier()))
                        .filter(entry -> !isOfHiddenDossiers(entry, hidden))
                        .toList(),
                next(numbers));
    }

    /**
     * An operation outside all departments, such as {@code ShowChange}, counts as part of the departments of its dossiers. Their
     * kinds are not in SQL, so a page can come out shorter. An auditor's node cannot tell the kind of a private dossier, and shows
     * the entry.
     */
    private boolean isOfHiddenDossiers(EntryView entry, Department hidden) {
        return !hidden.roles().isEmpty()
                && kit.responsible().equals(kit.organisation())
                && !isInDepartment.test(entry.operation())
                && entry.order().isEmpty()
                && !entry.dossiers().isEmpty()
                && entry.dossiers().stream()
                        .flatMap(touch -> kindOf(touch.id()).stream())
                        .allMatch(hidden.kinds()::contains);
    }

    /** A new dossier has only a draft, and a draft expires before the current version. Empty after erasure. */
    private Optional<String> kindOf(Hash id) {
        DossierId dossier = new DossierId(kit.responsible(), id);
        return kit.query(new HeadOf(dossier))
                .flatMap(head -> changes.kindOf(new VersionId(dossier, head.filed()))
                        .or(() -> changes.kindOf(new VersionId(dossier, head.current()))));
    }

    /** The first dossiers of each entry, with the requested one first. Omits an order's own dossier. */
    private Map<Long, List<TouchRow>> touchesOf(List<Long> entries, Optional<Hash> wanted) {
        if (entries.isEmpty()) {
            return Map.of();
        }
        String numbers = entries.stream().map(String::valueOf).collect(Collectors.joining(", "));
        String ranked = "select t.entry_number, t.dossier, t.version,"
                + " count(*) over (partition by t.entry_number) total,"
                + " row_number() over (partition by t.entry_number"
                + " order by case when t.dossier = ? then 0 else 1 end, t.version desc, t.dossier) place"
                + " from " + lists.table("dossiers_touches") + " t join " + lists.table("dossiers_entries") + " e"
                + " on e.organisation = t.entry_organisation and e.number = t.entry_number"
                + " where e.organisation = ? and t.entry_number in (" + numbers + ")"
                + " and t.dossier <> coalesce(e.order_, '')";
        List<TouchRow> rows = lists.select(
                "select * from (" + ranked + ") r where place <= " + DOSSIERS_PER_ENTRY + " order by place",
                row -> new TouchRow(
                        row.getLong(1), new TouchView(Hash.fromHex(row.getString(2)), row.getInt(3)), row.getInt(4)),
                wanted.orElse(Hash.ZERO),
                kit.responsible());
        return rows.stream().collect(Collectors.groupingBy(TouchRow::entry));
    }

    private EntryView entry(long number, List<TouchRow> touches, Optional<Hash> wanted) {
        JournalEntry entry = kit.query(new JournalEntryOf(new Numbered(kit.responsible(), number)))
                .orElseThrow();
        return new EntryView(
                number,
                entry.at(),
                entry.key(),
                entry.person().map(person -> kit.staff(kit.responsible(), person)),
                entry.operation(),
                entry.request().isPresent(),
                entry.transaction(),
                entry.order(),
                touches.isEmpty() ? 0 : touches.get(0).total(),
                touches.stream()
                        .map(TouchRow::touch)
                        .filter(touch -> wanted.stream().allMatch(touch.id()::equals))
                        .toList());
    }
}
