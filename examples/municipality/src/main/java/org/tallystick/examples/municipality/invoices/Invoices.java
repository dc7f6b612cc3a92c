package org.tallystick.examples.municipality.invoices;

import java.util.Locale;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.application.Operation;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceEvidence;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.model.Bytes;

/**
 * Loads the invoices and credit notes to which this organisation is a party. Thread-safe. Methods block, and reject any other
 * id with {@code NoInvoice}.
 */
public final class Invoices {
    /** The number of hex digits in a {@link #paymentReference} code. */
    public static final int CODE_DIGITS = 6;

    private final Organisation organisation;
    private final Agreements agreements;

    /** Does not block. Agreement wordings are cached, so each part should reuse one instance. */
    public Invoices(Organisation organisation) {
        this.organisation = organisation;
        this.agreements = new Agreements(organisation);
    }

    /** Returns an invoice's file name without an extension, such as {@code delft-2027-00012}. */
    public static String fileName(InvoiceId id) {
        return id.supplier().name().replaceAll("[^A-Za-z0-9-]", "_") + "-" + id.printed();
    }

    /**
     * Returns the payment reference, such as {@code 2027-00012-7C2E55}: the invoice number plus a code derived from the debt. A
     * number can be reused after blocks are lost, but a different debt gets a different code.
     */
    public static String paymentReference(InvoiceId id, InvoiceDues dues) {
        String debt = String.join(
                "\n",
                id.supplier().name(),
                id.printed(),
                dues.client().name(),
                dues.agreement().toHex(),
                dues.period().toString(),
                Long.toString(dues.centsFor(id.supplier())));
        String code = Sha256.hash(Bytes.utf8(debt)).toHex().substring(0, CODE_DIGITS);
        return id.printed() + "-" + code.toUpperCase(Locale.ROOT);
    }

    /** Returns the invoice's ledger row. */
    public InvoiceRow get(InvoiceId id) {
        return getFor(organisation.party(), id);
    }

    /** Returns an invoice for the caller's party, which must be its supplier or client. */
    public InvoiceRow getFor(Party party, InvoiceId id) {
        return organisation
                .kit()
                .query(new InvoiceOf(id))
                .filter(row -> id.supplier().equals(party) || row.client().equals(party))
                .orElseThrow(() -> Operation.rejection("NoInvoice"));
    }

    /** Returns the invoice's content, built from the versions of terms and particulars that it references, so it never changes. */
    public InvoiceDocument document(InvoiceId id) {
        InvoiceRow row = get(id);
        PartyDirectory parties = agreements.directory();
        return new InvoiceSources(
                        id,
                        paymentReference(
                                id, organisation.kit().query(new DuesOf(id)).orElseThrow()),
                        row,
                        agreements.get(row.agreement(), row.version()).wording(),
                        parties.get(id.supplier(), row.supplierProfile()),
                        parties.get(row.client(), row.clientProfile()))
                .document();
    }

    /** Returns the UBL as Peppol BIS 3. The bytes are identical on both parties' nodes and never change. */
    public byte[] xml(InvoiceId id) {
        return xml(id, Profile.PEPPOL);
    }

    /** Returns an invoice's UBL in the given profile. */
    public byte[] xml(InvoiceId id, Profile profile) {
        return UblWriter.write(document(id), profile);
    }

    /**
     * Returns a proof file for {@code tallystick check-proof}. It covers the invoice, the signers of each work statement, the
     * signed terms and both parties' details. It is generated at the latest block, so two proofs of the same invoice differ.
     */
    public byte[] proof(InvoiceId id) {
        return proof(id, 0);
    }

    /** Returns a proof for a verifier that trusts a later epoch. */
    byte[] proof(InvoiceId id, long sinceEpoch) {
        get(id);
        Ledger ledger = organisation.kit().ledger();
        ContractCodec codec = ledger.state().codec(InvoiceEvidence.class);
        ProofRequest request = ProofRequest.answer(codec.id(), codec.encode(new InvoiceEvidence(id)));
        ProofResult result = ledger.prove(request.since(sinceEpoch)).join();
        if (result instanceof ProofResult.Created made) {
            return made.proof().toBytes().toArray();
        }
        throw new LedgerBusyException("the node cannot prove invoice " + id.printed() + " now: " + result);
    }

    Agreements agreements() {
        return agreements;
    }
}
