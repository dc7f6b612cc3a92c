package org.tallystick.examples.municipality.books;

import java.util.Optional;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.examples.municipality.books.BookReferences.PrintedNumber;
import org.tallystick.examples.municipality.books.BookReferences.TransferNumber;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.model.Amount;

/**
 * The target of a payment: an invoice or credit note, or the settlement that includes it.
 *
 * @param reference of the invoice or settlement that the payment has named
 */
record Payable(String reference, Naming naming, Due due, Optional<Settled> settled) {
    /** How a payment referred to the debt. */
    enum Naming {
        SETTLEMENT,
        INVOICE,
        /** An invoice's number without its code. A lost invoice may have had that number too. */
        NUMBER_ALONE
    }

    static Payable of(OwnBooks books, Due due) {
        return of(books, due, Naming.INVOICE);
    }

    /** Returns empty if the number's code belongs to a different debt. */
    static Optional<Payable> ofInvoice(OwnBooks books, Due due, PrintedNumber named) {
        Naming naming = named.code().isEmpty() ? Naming.NUMBER_ALONE : Naming.INVOICE;
        return named.fits(due) ? Optional.of(of(books, due, naming)) : Optional.empty();
    }

    /** Resolves an invoice entry's reference or a bare invoice number. */
    static Optional<Payable> ofInvoice(OwnBooks books, String reference) {
        String number = reference.substring(reference.indexOf(':') + 1);
        return books.references()
                .invoice(reference)
                .flatMap(books::due)
                .flatMap(due ->
                        ofInvoice(books, due, BookReferences.numbersIn(number).get(0)));
    }

    private static Payable of(OwnBooks books, Due due, Naming naming) {
        return new Payable(
                BookReferences.of(due), naming, due, books.settlement(due.row().settlement()));
    }

    static Payable of(OwnBooks books, Settled settled) {
        Due first = books.due(settled.plan().invoices().get(0)).orElseThrow();
        return new Payable(books.references().ofSettlement(settled), Naming.SETTLEMENT, first, Optional.of(settled));
    }

    /** A proposal cannot be paid. The number alone is not enough, since it can be reused after a recovery. */
    static Optional<Payable> ofSettlement(OwnBooks books, TransferNumber named) {
        return books.settlement(named.settlement())
                .filter(settled -> settled.row().state() == TermsState.SIGNED)
                .map(settled -> of(books, settled))
                .filter(payable -> payable.reference().equals(named.reference()));
    }

    /** Resolves an entry's reference. */
    static Optional<Payable> named(OwnBooks books, String reference) {
        return books.references().transfersIn(reference).stream()
                .findFirst()
                .flatMap(named -> ofSettlement(books, named))
                .or(() -> ofInvoice(books, reference));
    }

    /** Returns a key shared by all references to the same debt. */
    String identity() {
        return settled.map(found -> "settlement " + found.number()).orElse(reference);
    }

    /** Returns 1 if the party is the payee, or -1 if it is the payer. */
    int direction(Party party) {
        boolean pays = settled.map(found -> found.plan().payer().equals(party))
                .orElse(due.row().centsFor(party) < 0);
        return pays ? -1 : 1;
    }

    Amount paid(Party party) {
        return settled.map(found -> found.row().reportedBy(party))
                .orElse(due.row().reportedBy(party).paid());
    }

    /** Returns the cents outstanding according to the party's own records. */
    long open(Party party) {
        return settled.map(found -> found.plan().amount())
                        .orElse(due.row().gross())
                        .units()
                - paid(party).units();
    }
}
