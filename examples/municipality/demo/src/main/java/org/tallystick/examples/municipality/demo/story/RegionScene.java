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
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.SupplierDesk.HostedSupplier;
import org.tallystick.examples.municipality.demo.WorkDesk;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.demo.story.Deal.DealKind;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/**
 * Shared context of the agreements scenario. Thread-safe.
 *
 * @param statements the ids of all work statements and credits prepared
 */
record RegionScene(
        DemoTown region,
        RegionPlan plan,
        List<Deal> deals,
        HostedSupplier outsideSupplier,
        ShadowBooks books,
        ExpectedRejections rejections,
        Set<Hash> statements,
        Consumer<String> log) {
    /** Transient errors while a node is down or has just restarted. */
    private static final Set<String> RETRYABLE_REASONS = Set.of("AlreadyReceived", "LinesUnreachable", "Overtaken");

    /** The first agreement of a kind. */
    Deal deal(DealKind kind) {
        return deals.stream().filter(deal -> deal.kind == kind).findFirst().orElseThrow();
    }

    DemoOrganisation clientOf(Deal deal) {
        return region.organisation(deal.client);
    }

    DemoOrganisation supplierOf(Deal deal) {
        return region.organisation(deal.supplier);
    }

    ApplicationClient preparerOf(Deal deal) {
        return deal.kind == DealKind.OUTSIDE
                ? outsideSupplier.client()
                : supplierOf(deal).teamLead();
    }

    /** Records an invoice or, with negative cents, a credit note in the shadow accounts. */
    void bill(Deal deal, YearMonth period, long cents) {
        Party supplier = deal.kind == DealKind.OUTSIDE ? outsideSupplier.party() : new Party(deal.supplier);
        books.bill(deal, supplier, period.plusMonths(deal.kind == DealKind.QUARTERLY ? 2 : 0), cents);
    }

    /** Records a work statement with the amount from the shadow accounts, so that each signature over a total checks that amount. */
    DeskStatement stated(DeskStatement statement, long cents) {
        statements.add(statement.id());
        books.compareCents("the statement " + statement.id().shortHex(), cents, statement.cents());
        return new DeskStatement(statement.id(), statement.agreement(), statement.period(), statement.worker(), cents);
    }

    /** The supplier's manager approves. */
    void approve(Deal deal, List<DeskStatement> works) {
        if (deal.kind != DealKind.OUTSIDE) {
            retry(() -> WorkDesk.approve(supplierOf(deal).manager(), works));
        }
    }

    /** The client's manager accepts one period's work statements, which produce one invoice. */
    void accept(Deal deal, List<DeskStatement> works) {
        retry(() -> WorkDesk.accept(clientOf(deal).manager(), works));
        bill(deal, works.get(0).period(), centsOf(works));
    }

    static long centsOf(List<DeskStatement> works) {
        return works.stream().mapToLong(DeskStatement::cents).sum();
    }

    /** Retries a step that was interrupted by a killed node. */
    void retry(Runnable step) {
        DemoWait.await("a step interrupted by a kill", () -> {
            try {
                step.run();
                return true;
            } catch (OperationRejectedException rejection) {
                if (!RETRYABLE_REASONS.contains(rejection.getMessage())) {
                    throw rejection;
                }
                return false;
            }
        });
    }

    /** Reads a work statement from the foundation's node. */
    WorkRow row(Hash statement) {
        return region.ledger().query(new WorkOf(statement)).join().orElseThrow();
    }

    /** Waits until the services have submitted all due calls, such as invoicing. */
    void awaitDueCalls() {
        region.catchUp();
        DemoWait.await(
                "the calls that are due",
                () -> region.topology().ids().stream()
                        .allMatch(id -> region.ledger()
                                .query(new ErrandsOf(new Party(id), region.now()))
                                .join()
                                .isEmpty()));
        region.catchUp();
    }

    /** Advances all clocks to 09:00 on a later day. */
    void goTo(LocalDate day) {
        region.advance(Duration.between(
                region.now(), day.atTime(9, 0).atZone(Town.ZONE).toInstant()));
    }
}
