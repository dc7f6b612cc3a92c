package org.tallystick.examples.municipality.invoices;

import java.time.Duration;
import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Operation;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.DownloadInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceFile;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListInvoices;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ProveInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowYearEnd;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;
import org.tallystick.model.Bytes;

/** Issues invoices when due, and serves them as web pages, UBL and proofs. */
public final class InvoicesPart {
    private static final Duration BILLING_INTERVAL = Duration.ofMillis(500);

    private InvoicesPart() {}

    /** Registers the task and the operations of this package. */
    public static void install(Organisation organisation, Definition application) {
        Invoices invoices = new Invoices(organisation);
        InvoiceViews views = new InvoiceViews(organisation, invoices);
        YearCutOffs cutOffs = new YearCutOffs(organisation, invoices.agreements());
        Access readers = organisation.staffOrSuppliers();

        application.index("ledger_agreement_invoices", "client_name");
        application.index("ledger_agreement_dues", "supplier_name", "year_", "number");
        application.index("ledger_agreement_works", "client_name");
        application.index("ledger_agreement_works", "supplier_name");
        application.every(BILLING_INTERVAL, new BillingTask(organisation)::run);
        application.read(
                ListInvoices.class, readers, (list, request) -> views.list(organisation.partyOf(request), list));
        application.read(
                ShowInvoice.class,
                readers,
                (show, request) -> views.show(organisation.partyOf(request), show.invoice()));
        application.read(
                ShowYearEnd.class, readers, (show, request) -> cutOffs.of(organisation.partyOf(request), show.year()));
        application.read(DownloadInvoice.class, readers, (download, request) -> {
            invoices.getFor(organisation.partyOf(request), download.invoice());
            String ending = download.profile() == Profile.PEPPOL ? ".xml" : "-nlcius.xml";
            return file(download.invoice(), ending, invoices.xml(download.invoice(), download.profile()));
        });
        application.read(ProveInvoice.class, readers, (prove, request) -> {
            invoices.getFor(organisation.partyOf(request), prove.invoice());
            Operation.require(prove.sinceEpoch() >= 0, "OutOfRange");
            return file(prove.invoice(), ".proof", invoices.proof(prove.invoice(), prove.sinceEpoch()));
        });
    }

    private static InvoiceFile file(InvoiceId id, String ending, byte[] content) {
        return new InvoiceFile(Invoices.fileName(id) + ending, Blob.of(Bytes.wrap(content)));
    }
}
