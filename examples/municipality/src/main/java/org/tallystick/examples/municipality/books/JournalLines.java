package org.tallystick.examples.municipality.books;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.books.BookEntry.AccountPurpose;
import org.tallystick.examples.municipality.books.BookEntry.JournalLine;

/** Builds the double-entry lines for each entry type. Debits are positive and credits negative. */
final class JournalLines {
    private final List<JournalLine> lines = new ArrayList<>();

    /** The accounts of one side of an agreement. */
    enum TradeSide {
        SUPPLIER(
                AccountPurpose.DEBTORS,
                AccountPurpose.REVENUE,
                AccountPurpose.VAT_PAYABLE,
                AccountPurpose.ACCRUED_INCOME),
        CLIENT(
                AccountPurpose.CREDITORS,
                AccountPurpose.COSTS,
                AccountPurpose.VAT_RECEIVABLE,
                AccountPurpose.ACCRUED_COSTS);

        private final AccountPurpose open;
        private final AccountPurpose result;
        private final AccountPurpose vat;
        private final AccountPurpose accrued;

        TradeSide(AccountPurpose open, AccountPurpose result, AccountPurpose vat, AccountPurpose accrued) {
            this.open = open;
            this.result = result;
            this.vat = vat;
            this.accrued = accrued;
        }

        static TradeSide of(Party party, Party client) {
            return party.equals(client) ? CLIENT : SUPPLIER;
        }
    }

    /** The debt and its VAT are booked in the year of issue. Prior-year work is attributed to that year through accruals. */
    JournalLines invoice(TradeSide side, Codes codes, String reference, BookPosting posting, long vat) {
        int issueYear = posting.day().getYear();
        long signedVat = Long.signum(posting.cents()) * vat;
        long net = posting.cents() - signedVat;
        add(issueYear, side.open, Codes.NONE, reference, posting.cents());
        add(issueYear, side.vat, Codes.NONE, "", -signedVat);
        if (posting.year() != issueYear) {
            add(issueYear, side.accrued, Codes.NONE, "", -net);
            add(posting.year(), side.accrued, Codes.NONE, "", net);
        }
        return add(posting.year(), side.result, codes, "", -net);
    }

    /** The accrual is reversed in the following year, when the invoice is booked. */
    JournalLines accrual(TradeSide side, Codes codes, int year, long cents) {
        add(year, side.accrued, Codes.NONE, "", cents);
        add(year, side.result, codes, "", -cents);
        add(year + 1, side.accrued, Codes.NONE, "", -cents);
        return add(year + 1, side.result, codes, "", cents);
    }

    /** Clears the given amount from an invoice's open item. */
    JournalLines close(int year, TradeSide side, String reference, long cents) {
        return add(year, side.open, Codes.NONE, reference, -cents);
    }

    JournalLines add(int year, AccountPurpose purpose, String reference, long cents) {
        return add(year, purpose, Codes.NONE, reference, cents);
    }

    private JournalLines add(int year, AccountPurpose purpose, Codes codes, String reference, long cents) {
        if (cents != 0) {
            lines.add(new JournalLine(
                    year,
                    purpose,
                    codes.account(),
                    codes.costCentre(),
                    reference,
                    Math.max(cents, 0),
                    Math.max(-cents, 0)));
        }
        return this;
    }

    List<JournalLine> toList() {
        return List.copyOf(lines);
    }
}
