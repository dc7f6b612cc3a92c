package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteBooked;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.FinanceLink.Answer;
import org.tallystick.examples.municipality.books.FinanceReport.Booked;
import org.tallystick.examples.municipality.books.FinanceReport.Paid;
import org.tallystick.examples.municipality.books.FinanceReport.Refused;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.examples.municipality.books.Payable.Naming;
import org.tallystick.model.Hash;

/**
 * Processes one batch of reports from the financial system. Reports are acknowledged only once they are on the ledger, so after
 * a crash they are read again and recognised as duplicates. Not thread-safe.
 */
final class ReportIntake {
    private static final Pattern PLAIN_REFERENCE = Pattern.compile("[\\w./:-]*\\d[\\w./:-]*");

    private final OwnBooks books;
    private final PaymentRecorder payments;
    private final Set<InvoiceId> booked = new LinkedHashSet<>();
    private final Map<Hash, Discrepancy> discrepancies = new LinkedHashMap<>();

    private ReportIntake(OwnBooks books) {
        this.books = books;
        this.payments = new PaymentRecorder(books, /* isReported= */ true);
    }

    /** Records matching reports, raises discrepancies for the rest, and returns an acknowledgement for each. */
    static List<Answer> process(OwnBooks books, List<FinanceReport> reports, Clerk clerk) {
        ReportIntake intake = new ReportIntake(books);
        List<Answer> answers = new ArrayList<>();
        reports.forEach(report -> answers.add(new Answer(report.id(), intake.evaluate(report))));
        if (!intake.booked.isEmpty()) {
            clerk.call(new NoteBooked(books.party(), List.copyOf(intake.booked)));
        }
        intake.payments.send(clerk);
        Discrepancy.raise(books.organisation(), intake.discrepancies, clerk);
        return answers;
    }

    private ReportOutcome evaluate(FinanceReport report) {
        LocalDate today = books.organisation().today();
        if (report instanceof Booked one) {
            return kept(report, evaluateBooking(one), one.reference(), 0, today);
        } else if (report instanceof Paid one) {
            return kept(report, evaluatePayment(one), one.reference(), one.cents(), one.day());
        } else if (report instanceof Refused one) {
            return kept(report, ReportOutcome.REFUSED, one.reference(), 0, today);
        }
        return kept(report, ReportOutcome.UNREADABLE, report.id(), 0, today);
    }

    private ReportOutcome evaluateBooking(Booked report) {
        Optional<Payable> invoice = Payable.ofInvoice(books, report.reference());
        if (invoice.isEmpty()) {
            return ReportOutcome.UNKNOWN_NUMBER;
        } else if (invoice.get().naming() == Naming.NUMBER_ALONE) {
            return ReportOutcome.NUMBER_ALONE;
        }
        Due due = invoice.get().due();
        boolean isNew = !due.row().reportedBy(books.party()).booked() && booked.add(due.id());
        return isNew ? ReportOutcome.NOTED : ReportOutcome.DUPLICATE;
    }

    private ReportOutcome evaluatePayment(Paid report) {
        Optional<Payable> payable = Payable.named(books, report.reference());
        if (payable.isEmpty()) {
            return ReportOutcome.UNKNOWN_NUMBER;
        } else if (payable.get().naming() == Naming.NUMBER_ALONE) {
            return ReportOutcome.NUMBER_ALONE;
        }
        Hash mark = report.bankReference().isEmpty()
                ? books.references().hash("report", report.id())
                : payments.markOf(report.bankReference(), report.day(), report.cents(), payable.get(), 0);
        return payments.add(mark, payable.get(), report.cents(), report.day());
    }

    /** References that might contain free text are not stored. */
    private ReportOutcome kept(
            FinanceReport report, ReportOutcome outcome, String reference, long cents, LocalDate day) {
        if (outcome.needsAttention()) {
            boolean isPlain = reference.length() <= 100
                    && PLAIN_REFERENCE.matcher(reference).matches();
            String shown = isPlain ? reference : "";
            Hash id = books.references()
                    .hash(books.kit().secret("discrepancy").toHex(), report.id(), outcome, shown, cents);
            discrepancies.put(
                    id, new Discrepancy(outcome, /* isFromBank= */ false, shown, cents, day, /* isOpen= */ true));
        }
        return outcome;
    }
}
