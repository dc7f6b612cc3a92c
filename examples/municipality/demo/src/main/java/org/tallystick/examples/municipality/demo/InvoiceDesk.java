package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.DownloadInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceFile;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceList;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceView;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListInvoices;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListedInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ProveInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowYearEnd;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.YearCutOff;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;
import org.tallystick.model.Hash;

/** Client that simulates the invoice screens for an organisation's budget holder. Thread-safe; methods block. */
public final class InvoiceDesk {
    private final DemoOrganisation organisation;

    /** Holds no state. */
    public InvoiceDesk(DemoOrganisation organisation) {
        this.organisation = organisation;
    }

    /** Returns the invoices and credit notes the organisation has sent or received, across all years. */
    public List<ListedInvoice> all() {
        return list(Optional.empty(), Optional.empty()).years().stream()
                .flatMap(year -> list(Optional.of(year), Optional.empty()).invoices().stream())
                .toList();
    }

    /** Returns an agreement's invoices and credit notes, newest first. */
    public List<ListedInvoice> of(Hash agreement) {
        return list(Optional.empty(), Optional.of(agreement)).invoices();
    }

    /** Waits until an agreement has at least {@code count} invoices and credit notes, and returns them newest first. */
    public List<ListedInvoice> await(Hash agreement, int count) {
        DemoWait.await(
                count + " invoices at " + organisation.id(), () -> of(agreement).size() >= count);
        return of(agreement);
    }

    /** Returns an invoice as shown in the web UI. */
    public InvoiceView show(InvoiceId id) {
        return reader().call(new ShowInvoice(id));
    }

    /** Returns an invoice as Peppol BIS 3 UBL. */
    public byte[] xml(InvoiceId id) {
        return bytesOf(reader().call(new DownloadInvoice(id, Profile.PEPPOL)));
    }

    /** Its proof. */
    public byte[] proof(InvoiceId id) {
        return bytesOf(reader().call(new ProveInvoice(id, 0)));
    }

    /** Returns the year-end cut-off. */
    public YearCutOff yearEnd(int year) {
        return reader().call(new ShowYearEnd(Optional.of(year)));
    }

    private InvoiceList list(Optional<Integer> year, Optional<Hash> agreement) {
        return reader().call(new ListInvoices(year, agreement, /* onlyOverdue= */ false));
    }

    private ApplicationClient reader() {
        return organisation.budgetHolder(0);
    }

    private static byte[] bytesOf(InvoiceFile file) {
        try (InputStream content = file.content().open()) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
