package org.tallystick.examples.municipality.books;

import java.util.Optional;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.examples.municipality.books.BookReferences.TransferNumber;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.model.Amount;

/**
 * What a payment is noted on: an invoice or a credit note, or else the settlement that has it.
 *
 * @param reference by which the payment has named it
 * @param namesSettlement whether that is the settlement's
 */
record Payable(String reference, boolean namesSettlement, Due due, Optional<Settled> settled) {
    static Payable of(OwnBooks books, Due due) {
        return new Payable(
                BookReferences.of(due.id()),
                false,
                due,
                books.settlement(due.row().settlement()));
    }

    static Payable of(OwnBooks books, Settled settled) {
        Due first = books.due(settled.plan().invoices().get(0)).orElseThrow();
        return new Payable(books.references().ofSettlement(settled), true, first, Optional.of(settled));
    }

    /** A proposal cannot be paid. The number alone is not enough, since a recovery can give it twice. */
    static Optional<Payable> ofSettlement(OwnBooks books, TransferNumber named) {
        return books.settlement(named.settlement())
                .filter(settled -> settled.row().state() == TermsState.SIGNED)
                .map(settled -> of(books, settled))
                .filter(payable -> payable.reference().equals(named.reference()));
    }

    /** By the reference of an entry. */
    static Optional<Payable> named(OwnBooks books, String reference) {
        return books.references().transfersIn(reference).stream()
                .findFirst()
                .flatMap(named -> ofSettlement(books, named))
                .or(() -> books.references()
                        .invoice(reference)
                        .flatMap(books::due)
                        .map(due -> of(books, due)));
    }

    /** The same for all references to one debt. */
    String identity() {
        return settled.map(found -> "settlement " + found.number()).orElse(reference);
    }

    /** 1 if the party is to receive, and -1 if it is to pay. */
    int direction(Party party) {
        boolean pays = settled.map(found -> found.plan().payer().equals(party))
                .orElse(due.row().centsFor(party) < 0);
        return pays ? -1 : 1;
    }

    Amount paid(Party party) {
        return settled.map(found -> found.row().wordOf(party))
                .orElse(due.row().wordOf(party).paid());
    }

    /** The cents that have yet to move, by the party's word. */
    long open(Party party) {
        return settled.map(found -> found.plan().amount())
                        .orElse(due.row().gross())
                        .units()
                - paid(party).units();
    }
}
