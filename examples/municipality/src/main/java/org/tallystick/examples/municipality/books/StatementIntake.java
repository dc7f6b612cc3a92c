package org.tallystick.examples.municipality.books;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.BookReferences.PrintedNumber;
import org.tallystick.examples.municipality.books.BookReferences.TransferNumber;
import org.tallystick.examples.municipality.books.Payable.Naming;
import org.tallystick.examples.municipality.books.SettlementOperations.MatchedTransfer;
import org.tallystick.examples.municipality.books.SettlementOperations.StatementResult;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.bank.BankStatement;

/**
 * Processes one upload of bank statements. Transfers are matched by reference, never by amount alone. The file is not stored,
 * because most of it concerns third parties. Not thread-safe.
 */
final class StatementIntake {
    /** Maximum number of invoices referenced by one transfer. */
    private static final int MAX_NAMED = 20;

    private final OwnBooks books;
    private final PaymentRecorder payments;
    private final Map<Hash, Integer> seen = new HashMap<>();
    private final Map<Hash, Discrepancy> discrepancies = new LinkedHashMap<>();
    private final List<MatchedTransfer> matched = new ArrayList<>();

    private record Match(String reference, ReportOutcome outcome) {}

    private StatementIntake(OwnBooks books) {
        this.books = books;
        this.payments = new PaymentRecorder(books, /* isReported= */ false);
    }

    static StatementResult process(OwnBooks books, byte[] file, Clerk clerk) {
        StatementIntake intake = new StatementIntake(books);
        int transfers = 0;
        for (BankStatement statement : ownStatements(books, file)) {
            intake.seen.clear();
            List<BankTransfer> all = BankTransfer.in(statement);
            all.forEach(intake::reconcile);
            transfers += all.size();
        }
        intake.payments.send(clerk);
        Discrepancy.raise(books.organisation(), intake.discrepancies, clerk);
        return new StatementResult(intake.matched, transfers - intake.matched.size());
    }

    private static List<BankStatement> ownStatements(OwnBooks books, byte[] file) {
        try {
            List<BankStatement> own = BankStatement.read(file).stream()
                    .filter(statement ->
                            !statement.account().isEmpty() && books.hasAccount(books.party(), statement.account()))
                    .toList();
            Operation.require(!own.isEmpty(), "StatementOfOtherAccount");
            Operation.require(
                    own.stream()
                            .noneMatch(statement -> statement.checkBalances() == BankStatement.BalanceCheck.DIFFERS),
                    "StatementUnbalanced");
            return own;
        } catch (UnreadableFileException e) {
            throw Operation.rejection("BankFile." + e.problem(), "place", e.location());
        }
    }

    /** A payer's EndToEndId may resemble one of our numbers, so it is searched only if the text contains no number. */
    private void reconcile(BankTransfer transfer) {
        String references = String.join(" ", transfer.references());
        List<TransferNumber> ours = books.references().transfersIn(references);
        ours = ours.isEmpty() ? books.references().transfersIn(transfer.text()) : ours;
        List<PrintedNumber> numbers = numbersIn(transfer.text());
        numbers = numbers.isEmpty() ? numbersIn(references) : numbers;
        Optional<String> file = BookReferences.orderIn(references);
        if (!ours.isEmpty()) {
            keep(transfer, ofSettlement(transfer, ours));
        } else if (file.isPresent()) {
            keep(transfer, ofFile(transfer, file.get()));
        } else if (!numbers.isEmpty()) {
            keep(transfer, ofInvoices(transfer, numbers));
        }
    }

    private List<PrintedNumber> numbersIn(String text) {
        return BookReferences.numbersIn(BookReferences.withRepairedReferences(text, this::isKnown));
    }

    private boolean isKnown(PrintedNumber named) {
        return books.numbered(named.year(), named.number()).stream().anyMatch(named::fits);
    }

    private void keep(BankTransfer transfer, Match match) {
        matched.add(new MatchedTransfer(transfer.day(), match.reference(), transfer.cents(), match.outcome()));
        if (match.outcome().needsAttention()) {
            String secret = books.kit().secret("discrepancy").toHex();
            Hash id = books.references()
                    .hash(
                            secret,
                            transfer.bankReference(),
                            transfer.day(),
                            transfer.cents(),
                            match.reference(),
                            match.outcome());
            discrepancies.put(
                    id,
                    new Discrepancy(
                            match.outcome(),
                            /* isFromBank= */ true,
                            match.reference(),
                            transfer.cents(),
                            transfer.day(),
                            /* isOpen= */ true));
        }
    }

    private Match ofSettlement(BankTransfer transfer, List<TransferNumber> named) {
        TransferNumber first = named.get(0);
        String reference = first.reference();
        Optional<Payable> payable = Payable.ofSettlement(books, first);
        if (named.stream().anyMatch(other -> !other.reference().equals(reference))) {
            return new Match(reference, ReportOutcome.AMBIGUOUS);
        } else if (payable.isEmpty()) {
            return new Match(reference, ReportOutcome.UNKNOWN_NUMBER);
        }
        int attempt = payable.get().settled().orElseThrow().row().attempt();
        boolean isOld = transfer.cents() < 0 && first.attempt() != 0 && first.attempt() < attempt;
        return new Match(reference, note(transfer, payable.get(), transfer.cents(), isOld));
    }

    /** Handles banks that book an entire payment file as one entry. */
    private Match ofFile(BankTransfer transfer, String order) {
        List<Payable> parts = new TransferFiles(books)
                .handedOut(order).stream()
                        .map(settled -> Payable.of(books, settled))
                        .toList();
        String reference = "TF" + order.toUpperCase(Locale.ROOT);
        if (parts.isEmpty()) {
            return new Match(reference, ReportOutcome.UNKNOWN_NUMBER);
        }
        List<Long> cents = parts.stream()
                .map(part -> -part.settled().orElseThrow().plan().amount().units())
                .toList();
        if (!transfer.isReturn() && cents.stream().mapToLong(Long::longValue).sum() != transfer.cents()) {
            return new Match(reference, ReportOutcome.WRONG_AMOUNT);
        }
        return new Match(reference, noteEach(transfer, parts, cents));
    }

    private Match ofInvoices(BankTransfer transfer, List<PrintedNumber> numbers) {
        String printed = new InvoiceId(
                        books.party(), numbers.get(0).year(), numbers.get(0).number())
                .printed();
        if (numbers.size() > MAX_NAMED) {
            return new Match(printed, ReportOutcome.AMBIGUOUS);
        }
        List<Payable> named = new ArrayList<>();
        for (PrintedNumber number : numbers) {
            List<Payable> candidates = candidatesFor(transfer, number);
            if (candidates.size() != 1) {
                return new Match(
                        printed, candidates.isEmpty() ? ReportOutcome.UNKNOWN_NUMBER : ReportOutcome.AMBIGUOUS);
            }
            named.add(candidates.get(0));
        }
        Payable first = named.get(0);
        if (named.stream().allMatch(other -> other.identity().equals(first.identity()))) {
            return new Match(first.reference(), note(transfer, first, transfer.cents(), false));
        }
        List<Long> cents = named.stream().map(part -> partOf(transfer, part)).toList();
        boolean isDistinct = named.stream().map(Payable::identity).distinct().count() == named.size();
        boolean addsUp = isDistinct && cents.stream().mapToLong(Long::longValue).sum() == transfer.cents();
        return new Match(first.reference(), addsUp ? noteEach(transfer, named, cents) : ReportOutcome.AMBIGUOUS);
    }

    /**
     * Returns the part of this transfer that an earlier upload allocated to the invoice, or else the invoice's outstanding
     * balance.
     */
    private long partOf(BankTransfer transfer, Payable part) {
        return payments.under(markOf(transfer, part, 0))
                .map(earlier -> part.direction(books.party()) * earlier.amount().units())
                .orElse(payments.open(part));
    }

    /** Every supplier numbers from 1, so duplicates are disambiguated by counterparty account, then by direction. */
    private List<Payable> candidatesFor(BankTransfer transfer, PrintedNumber number) {
        List<Payable> all = books.numbered(number.year(), number.number()).stream()
                .flatMap(due -> Payable.ofInvoice(books, due, number).stream())
                .toList();
        List<Payable> ofAccount = narrowed(all, one -> hasAccountOfOtherParty(transfer, one));
        int direction = Long.signum(transfer.cents()) * (transfer.isReturn() ? -1 : 1);
        return narrowed(ofAccount, one -> one.direction(books.party()) == direction);
    }

    private boolean hasAccountOfOtherParty(BankTransfer transfer, Payable payable) {
        String account =
                (transfer.cents() < 0) != transfer.isReturn() ? transfer.creditorAccount() : transfer.debtorAccount();
        return !account.isEmpty() && books.hasAccount(payable.due().otherThan(books.party()), account);
    }

    private static List<Payable> narrowed(List<Payable> all, Predicate<Payable> fits) {
        List<Payable> fitting = all.stream().filter(fits).toList();
        return fitting.isEmpty() ? all : fitting;
    }

    /** Records each part and returns the worst outcome. */
    private ReportOutcome noteEach(BankTransfer transfer, List<Payable> parts, List<Long> cents) {
        List<ReportOutcome> outcomes = IntStream.range(0, parts.size())
                .mapToObj(index -> note(transfer, parts.get(index), cents.get(index), false))
                .toList();
        return outcomes.stream()
                .filter(ReportOutcome::needsAttention)
                .findFirst()
                .orElse(outcomes.get(0));
    }

    private ReportOutcome note(BankTransfer transfer, Payable payable, long cents, boolean isOfOldFile) {
        if (transfer.isReturn()) {
            return ReportOutcome.RETURNED;
        }
        int repeat = seen.merge(markOf(transfer, payable, 0), 1, Integer::sum) - 1;
        Hash mark = markOf(transfer, payable, repeat);
        if (payments.under(mark).isPresent()) {
            return ReportOutcome.DUPLICATE;
        } else if (transfer.cents() < 0
                && !transfer.creditorAccount().isEmpty()
                && !mayGet(payable, transfer.creditorAccount(), isOfOldFile)) {
            return ReportOutcome.WRONG_ACCOUNT;
        } else if (isOfOldFile) {
            ReportOutcome outcome = payments.add(mark, payable, cents, transfer.day());
            return outcome.needsAttention() ? outcome : ReportOutcome.OLD_FILE;
        } else if (cents > 0 && cents < payments.open(payable) && isFromThirdParty(transfer, payable)) {
            return ReportOutcome.PART_OF_STRANGER;
        } else if (mayBeForAnotherDebt(transfer, payable, cents)) {
            ReportOutcome outcome = payments.evaluate(payable, cents, transfer.day());
            return outcome.needsAttention() ? outcome : ReportOutcome.NUMBER_ALONE;
        }
        return payments.add(mark, payable, cents, transfer.day());
    }

    /** Without the code, the amount and account must match this debt, or an identical one between the same parties. */
    private boolean mayBeForAnotherDebt(BankTransfer transfer, Payable payable, long cents) {
        return payable.naming() == Naming.NUMBER_ALONE
                && (cents != payments.open(payable) || !hasAccountOfOtherParty(transfer, payable));
    }

    private boolean isFromThirdParty(BankTransfer transfer, Payable payable) {
        String account = transfer.debtorAccount();
        return !account.isEmpty() && !books.hasAccount(payable.due().otherThan(books.party()), account);
    }

    /**
     * The ledger stores the approved account only for the latest attempt. Earlier attempts may have used any of the payee's
     * accounts.
     */
    private boolean mayGet(Payable payable, String account, boolean isOfOldFile) {
        return payable.settled()
                .filter(settled -> !isOfOldFile && settled.plan().payer().equals(books.party()))
                .map(settled -> books.accountOf(
                                settled.plan().payee(), settled.plan().profile())
                        .equals(account))
                .orElseGet(() -> books.hasAccount(payable.due().otherThan(books.party()), account));
    }

    private Hash markOf(BankTransfer transfer, Payable payable, int repeat) {
        return payments.markOf(transfer.bankReference(), transfer.day(), transfer.cents(), payable, repeat);
    }
}
