package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.application.ApplicationClient;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.MadeUpOrganisation;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Patience;
import org.tallystick.examples.municipality.demo.SupplierDesk.HostedSupplier;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/**
 * What all parts of a year of agreements share. Safe for use by several threads.
 *
 * @param statements the ids of all that the story's people have prepared, credits too
 */
record RegionScene(
        MadeUpTown region,
        RegionPlan plan,
        List<Deal> deals,
        HostedSupplier outsider,
        ShadowBooks books,
        Refusals refusals,
        Set<Hash> statements,
        Consumer<String> log) {
    /** What a person is told while a node is away, or just after it is back. */
    private static final Set<String> WORTH_REPEATING = Set.of("AlreadyReceived", "LinesUnreachable", "Overtaken");

    /** The first agreement of a kind. */
    Deal deal(DealKind kind) {
        return deals.stream().filter(deal -> deal.kind == kind).findFirst().orElseThrow();
    }

    MadeUpOrganisation clientOf(Deal deal) {
        return region.organisation(deal.client);
    }

    MadeUpOrganisation supplierOf(Deal deal) {
        return region.organisation(deal.supplier);
    }

    ApplicationClient preparerOf(Deal deal) {
        return deal.kind == DealKind.OUTSIDE
                ? outsider.client()
                : supplierOf(deal).teamLead();
    }

    /** Tells the second books of an invoice or, with negative cents, a credit note. */
    void bill(Deal deal, YearMonth period, long cents) {
        Party supplier = deal.kind == DealKind.OUTSIDE ? outsider.party() : new Party(deal.supplier);
        books.bill(deal, supplier, period.plusMonths(deal.kind == DealKind.QUARTERLY ? 2 : 0), cents);
    }

    /** Remembers a statement, and gives it the amount of the second books. So each signature over a total checks that amount. */
    DeskStatement stated(DeskStatement statement, long cents) {
        statements.add(statement.id());
        books.compareCents("the statement " + statement.id().shortHex(), cents, statement.cents());
        return new DeskStatement(statement.id(), statement.agreement(), statement.period(), statement.worker(), cents);
    }

    /** The supplier's manager approves. */
    void approve(Deal deal, List<DeskStatement> works) {
        if (deal.kind != DealKind.OUTSIDE) {
            persist(() -> WorkDesk.approve(supplierOf(deal).manager(), works));
        }
    }

    /** The client's manager accepts statements of one period, which make one invoice. */
    void accept(Deal deal, List<DeskStatement> works) {
        persist(() -> WorkDesk.accept(clientOf(deal).manager(), works));
        bill(deal, works.get(0).period(), centsOf(works));
    }

    static long centsOf(List<DeskStatement> works) {
        return works.stream().mapToLong(DeskStatement::cents).sum();
    }

    /** Repeats a step that a killed node has cut short. */
    void persist(Runnable step) {
        Patience.await("a step that a kill has cut short", () -> {
            try {
                step.run();
                return true;
            } catch (OperationRejectedException refusal) {
                if (!WORTH_REPEATING.contains(refusal.getMessage())) {
                    throw refusal;
                }
                return false;
            }
        });
    }

    /** A statement as the foundation's node has it. */
    WorkRow row(Hash statement) {
        return region.ledger().query(new WorkOf(statement)).join().orElseThrow();
    }

    /** Returns when the services have made all calls that are due, such as for invoices. */
    void awaitErrands() {
        region.catchUp();
        Patience.await(
                "the calls that are due",
                () -> region.cast().ids().stream()
                        .allMatch(id -> region.ledger()
                                .query(new ErrandsOf(new Party(id), region.now()))
                                .join()
                                .isEmpty()));
        region.catchUp();
    }

    /** Moves all clocks to nine o'clock on a later day. */
    void goTo(LocalDate day) {
        region.advance(Duration.between(
                region.now(), day.atTime(9, 0).atZone(Town.ZONE).toInstant()));
    }
}
