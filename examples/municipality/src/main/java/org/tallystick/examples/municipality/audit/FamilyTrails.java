package org.tallystick.examples.municipality.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.HeadOf;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.Operation;
import org.tallystick.application.SqlTables;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.audit.AuditFacts.FamilyEvent;
import org.tallystick.examples.municipality.audit.AuditFacts.FamilyTrail;
import org.tallystick.examples.municipality.audit.AuditOperations.ErasedBy;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Reads the on-chain metadata of family dossiers: when they were adopted or erased, and which rights were granted with them. */
record FamilyTrails(Town town) {
    private static final int MAX_REQUESTED = 100;
    private static final String BY_ORDER =
            " join ledger_approvals_step_done_events d on d.transaction_id = e.transaction_id ";

    private static final String CHANGES = "select e.version_dossier_id, e.block_time, d.order_"
            + " from ledger_dossiers_draft_adopted_events e" + BY_ORDER + """
            join ledger_dossiers_versions v on v.dossier_id = e.version_dossier_id and v.number = e.version_number
              and v.dossier_organisation = e.version_dossier_organisation
            where e.block_time >= ? and e.block_time < ? and e.version_dossier_organisation = ? and e.version_number > 1
              and v.base > 0 order by e.row_key""";

    private static final String RIGHTS = """
            select g.right_ from ledger_dossiers_draft_adopted_events a
            join ledger_entitlement_%s_events g on g.transaction_id = a.transaction_id where a.version_dossier_id = ?""";

    private static final String MEANS =
            "select e.block_time, d.order_ from ledger_entitlement_%s_events e" + BY_ORDER + "where e.right_ = ?";

    private static final String ERASURES =
            "select e.order_, e.block_time, d.order_ from ledger_attachments_erasure_%s_events e" + BY_ORDER
                    + "join ledger_approvals_orders o on o.id = d.order_ where o.office_scope = ? and %s";

    private record Erasure(long number, FamilyEvent event) {}

    /** Returns the families that were erased, or changed twice within a few weeks. No rule applies to the others. */
    List<FamilyTrail> of(AuditYear year) {
        Map<Hash, List<FamilyEvent>> changes = town
                .kit()
                .lists()
                .select(
                        CHANGES,
                        row -> Map.entry(Columns.hash(row, 1), event(row, 2)),
                        year.lookBack(),
                        year.end(),
                        town.id().name())
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        Map<Hash, FamilyEvent> erased = new LinkedHashMap<>();
        erasures("e.block_time >= ? and e.block_time < ?", year.start(), year.end())
                .forEach(
                        erasure -> dossiersIn(erasure.number()).forEach(id -> erased.putIfAbsent(id, erasure.event())));
        return Stream.concat(
                        erased.keySet().stream(), changes.keySet().stream().filter(id -> hasClosePair(changes.get(id))))
                .distinct()
                .filter(this::isPrivate)
                .map(id -> trail(id, changes.getOrDefault(id, List.of()), Optional.ofNullable(erased.get(id))))
                .toList();
    }

    List<ErasedBy> whoErased(List<Long> numbers) {
        Operation.require(numbers.size() <= MAX_REQUESTED, "TooLarge");
        return numbers.stream()
                .flatMap(number -> erasures("e.order_ = ?", number))
                .flatMap(erasure -> town.kit().orders().summary(erasure.event().order()).stream()
                        .map(order -> new ErasedBy(erasure.number(), order)))
                .toList();
    }

    private Stream<Erasure> erasures(String condition, Object... values) {
        Object[] arguments =
                Stream.concat(Stream.of(town.id().name()), Stream.of(values)).toArray();
        return Stream.of("pending", "ordered")
                .flatMap(table -> town
                        .kit()
                        .lists()
                        .select(
                                ERASURES.formatted(table, condition),
                                row -> new Erasure(row.getLong(1), event(row, 2)),
                                arguments)
                        .stream());
    }

    private Stream<Hash> dossiersIn(long erasure) {
        return town.kit().query(new ReceiptOf(erasure)).stream()
                .filter(receipt -> receipt.order().status() != OrderStatus.CALLED_OFF)
                .flatMap(receipt -> receipt.order().commitments().stream())
                .flatMap(commitment -> town.kit().query(new EntryOf(commitment)).stream())
                .map(entry -> entry.terms().subject().hash());
    }

    private static boolean hasClosePair(List<FamilyEvent> changes) {
        Duration around = AccountFindings.CHANGE_WINDOW.multipliedBy(2);
        return IntStream.range(1, changes.size())
                .anyMatch(i -> AuditFacts.isWithin(
                        changes.get(i - 1).at(), changes.get(i).at(), around));
    }

    private boolean isPrivate(Hash id) {
        return town.kit()
                .query(new HeadOf(new DossierId(town.id().name(), id)))
                .filter(head -> head.shelf() == Shelf.PRIVATE_GUARDED)
                .isPresent();
    }

    /** Returns the rights that were granted, or given a letter, together with a version of a family's dossier. */
    List<AccountId> rightsOf(Hash family) {
        String sql = RIGHTS.formatted("granted") + " union " + RIGHTS.formatted("letter_issued");
        return town.kit().lists().select(sql, row -> Columns.account(row, 1), family, family);
    }

    private FamilyTrail trail(Hash id, List<FamilyEvent> changes, Optional<FamilyEvent> erasure) {
        SqlTables lists = town.kit().lists();
        List<AccountId> rights = rightsOf(id);
        String means = MEANS.formatted("put_on_paper") + " union " + MEANS.formatted("letter_issued") + " and "
                + LetterKeys.IS_FURTHER_LETTER;
        List<FamilyEvent> made = rights.stream()
                .filter(right -> erasure.isPresent())
                .flatMap(right -> lists.select(means, row -> event(row, 1), right, right).stream())
                .toList();
        return new FamilyTrail(rights, changes, made, erasure);
    }

    private static FamilyEvent event(ResultSet row, int column) throws SQLException {
        return new FamilyEvent(Columns.time(row, column), Columns.hash(row, column + 1));
    }
}
