package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.InvoiceRecords.MarkedPayment;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.InvoiceRecords.PaidAlready;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.books.Payable.Naming;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Validates the payments from one bank statement or batch of reports, and records those that match. Not thread-safe. */
final class PaymentRecorder {
    private static final int FIRST_YEAR = 2000;
    private static final int LAST_YEAR = 2999;

    private final OwnBooks books;
    private final boolean isReported;
    private final Map<Hash, NotePayment> pending = new LinkedHashMap<>();
    private final Map<String, Long> taken = new HashMap<>();

    /** @param isReported whether the financial system has booked these payments itself */
    PaymentRecorder(OwnBooks books, boolean isReported) {
        this.books = books;
        this.isReported = isReported;
    }

    /**
     * Returns the deduplication key of a bank entry, which is the same for bank statements and reports.
     *
     * @param repeat how many equal ones came before it in its statement
     */
    Hash markOf(String bankReference, LocalDate day, long cents, Payable payable, int repeat) {
        return books.references().hash("bank", bankReference, day, cents, payable.reference(), repeat);
    }

    Optional<NotePayment> under(Hash mark) {
        return Optional.ofNullable(pending.get(mark))
                .or(() -> books.kit().query(new MarkedPayment(books.party(), mark)));
    }

    /** Returns the outstanding balance after the payments so far; negative if the organisation owes it. */
    long open(Payable payable) {
        long left = payable.open(books.party()) - taken.getOrDefault(payable.identity(), 0L);
        return payable.direction(books.party()) * left;
    }

    /** Records a payment unless the returned outcome rejects it. Outgoing amounts are negative. */
    ReportOutcome add(Hash mark, Payable payable, long cents, LocalDate day) {
        Optional<NotePayment> earlier = under(mark);
        if (earlier.isPresent()) {
            boolean isSame = earlier.get().invoice().equals(payable.due().id())
                    && earlier.get().amount().units() == Math.abs(cents);
            return isSame ? ReportOutcome.DUPLICATE : ReportOutcome.ID_REUSED;
        }
        ReportOutcome outcome = evaluate(payable, cents, day);
        if (!outcome.needsAttention()) {
            long settlement = payable.settled().map(Settled::number).orElse(0L);
            Amount amount = Amount.of(Math.abs(cents));
            pending.put(
                    mark,
                    new NotePayment(books.party(), payable.due().id(), settlement, amount, day, mark, isReported));
            taken.merge(payable.identity(), amount.units(), Long::sum);
        }
        return outcome;
    }

    /** Dry run of {@link #add} for a new payment. */
    ReportOutcome evaluate(Payable payable, long cents, LocalDate day) {
        long open = open(payable);
        if (day.getYear() < FIRST_YEAR || day.getYear() > LAST_YEAR) {
            return ReportOutcome.UNREADABLE;
        } else if (payable.naming() != Naming.SETTLEMENT
                && payable.settled().filter(found -> found.plan().netting()).isPresent()) {
            return ReportOutcome.NETTED;
        } else if (cents == 0 || cents == Long.MIN_VALUE) {
            return ReportOutcome.WRONG_AMOUNT;
        } else if (Long.signum(cents) != payable.direction(books.party())) {
            return ReportOutcome.WRONG_DIRECTION;
        } else if (open == 0) {
            return ReportOutcome.ALREADY_PAID;
        } else if (Math.abs(cents) > Math.abs(open)) {
            return ReportOutcome.WRONG_AMOUNT;
        }
        return cents == open ? ReportOutcome.NOTED : ReportOutcome.PART_PAYMENT;
    }

    /** A failure may leave some payments recorded. Their deduplication keys make a retry safe. */
    void send(Clerk clerk) {
        clerk.callEach(
                List.copyOf(pending.values()),
                PaidAlready.class); // a concurrent report or upload already recorded this mark
    }
}
