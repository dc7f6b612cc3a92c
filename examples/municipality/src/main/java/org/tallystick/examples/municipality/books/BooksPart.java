package org.tallystick.examples.municipality.books;

import static org.tallystick.examples.municipality.Organisation.APPROVERS;
import static org.tallystick.examples.municipality.Organisation.BUDGET_HOLDERS;
import static org.tallystick.examples.municipality.Organisation.STAFF;

import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contracts.agreement.InvoiceRecords.DeclineNetting;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.books.DeliveryOperations.BookedByHand;
import org.tallystick.examples.municipality.books.DeliveryOperations.OfferEntries;
import org.tallystick.examples.municipality.books.DeliveryOperations.RetryLinkNow;
import org.tallystick.examples.municipality.books.DeliveryOperations.SetEntryAside;
import org.tallystick.examples.municipality.books.DeliveryOperations.ShowBookEntry;
import org.tallystick.examples.municipality.books.DeliveryOperations.ShowDeliveries;
import org.tallystick.examples.municipality.books.SettlementOperations.CloseDiscrepancy;
import org.tallystick.examples.municipality.books.SettlementOperations.DropNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.FetchTransferFile;
import org.tallystick.examples.municipality.books.SettlementOperations.ImportStatement;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.PreparePayments;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareUndo;
import org.tallystick.examples.municipality.books.SettlementOperations.ShowBalances;
import org.tallystick.examples.municipality.books.SettlementOperations.ShowSettlement;
import org.tallystick.examples.municipality.books.SettlementOperations.SignNetting;
import org.tallystick.examples.municipality.books.TransferFiles.TransferHandout;
import org.tallystick.node.NodeApplication.Option;

/** Financial system integration: deliveries, payments and netting. */
public final class BooksPart {
    /** Its settings. */
    public static final List<Option> OPTIONS = LinkSettings.OPTIONS;

    private static final Duration DELIVERY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REPORT_POLL_INTERVAL = Duration.ofSeconds(2);

    private BooksPart() {}

    /** Registers the dossiers, orders and operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        OwnBooks books = new OwnBooks(organisation);
        application.keep(Discrepancy.KIND);
        application.keep(TransferHandout.KIND);
        application.index("ledger_agreement_dues", "client_name", "settlement");
        application.index("ledger_agreement_settlements", "plan_payer_name");
        application.index("ledger_agreement_settlements", "plan_payee_name");
        application.every(DELIVERY_INTERVAL, new Accruals(books)::runOnce);
        installLink(new Deliveries(books, LinkSettings.read(application.setup().values())), application);
        installPayments(books, application);
    }

    private static void installLink(Deliveries link, Definition application) {
        application.every(DELIVERY_INTERVAL, link::deliver);
        application.every(REPORT_POLL_INTERVAL, link::readReports);
        application.warnings(link::warnings);
        application.read(ShowDeliveries.class, STAFF, (show, request) -> link.status(show.before()));
        application.read(ShowBookEntry.class, STAFF, (show, request) -> link.entry(show.number()));
        application.read(RetryLinkNow.class, STAFF, (hurry, request) -> {
            link.retryNow();
            return null;
        });
        application.write(OfferEntries.class, APPROVERS, link::offer);
        application.voidWrite(SetEntryAside.class, APPROVERS, link::setAside);
        application.voidWrite(BookedByHand.class, APPROVERS, link::bookedByHand);
    }

    private static void installPayments(OwnBooks books, Definition application) {
        SettlementViews views = new SettlementViews(books);
        TransferOrders orders = new TransferOrders(books);
        orders.kinds().forEach(application::order);
        application.read(
                ShowBalances.class, STAFF, (show, request) -> views.sheet(show.until(), orders.prepared(), request));
        application.read(ShowSettlement.class, STAFF, (show, request) -> views.details(show.settlement(), request));
        application.write(PreparePayments.class, BUDGET_HOLDERS, orders::pay);
        application.write(PrepareNetting.class, BUDGET_HOLDERS, orders::propose);
        application.write(SignNetting.class, BUDGET_HOLDERS, orders::sign);
        application.write(PrepareUndo.class, BUDGET_HOLDERS, orders::undo);
        application.voidWrite(
                DropNetting.class,
                BUDGET_HOLDERS,
                (drop, request) -> request.call(new DeclineNetting(books.party(), drop.settlement())));
        application.write(FetchTransferFile.class, APPROVERS, new TransferFiles(books)::download);
        application.write(ImportStatement.class, APPROVERS.sequential(), (upload, request) -> {
            try (InputStream content = upload.file().open()) {
                return StatementIntake.process(books, content.readAllBytes(), request);
            }
        });
        application.voidWrite(CloseDiscrepancy.class, APPROVERS, (close, request) -> {
            Version<Discrepancy> found = books.organisation().dossiers().get(close.id(), Discrepancy.class);
            request.file(found.revise(found.value().closed()));
        });
    }
}
