package org.tallystick.officefiles.bank;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.officefiles.bank.BankStatement.BalanceCheck;
import org.tallystick.officefiles.bank.BankStatement.Entry;
import org.tallystick.officefiles.bank.EntryMatcher.Match;
import org.tallystick.officefiles.bank.Reconciliation.Booking;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;
import org.tallystick.officefiles.bank.Reconciliation.Finding;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

/** One run of a reconciliation: applies the matches of all entries to the history of each transfer. */
final class Reconciler {
    /** A batch entry yields a finding per transfer in its file; this limits the memory that a forged bank statement can use. */
    private static final int MAX_FINDINGS = 1_000_000;

    private final Iban account;
    private final EntryMatcher matcher;
    private final Map<String, Ordered> transfers = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    Reconciler(Iban account, List<Ordered> ordered) {
        this.account = account;
        this.matcher = new EntryMatcher(account, new TransferIndex(ordered));
        ordered.forEach(transfer -> transfers.put(transfer.reference(), transfer));
    }

    Reconciliation reconcile(List<BankStatement> statements) {
        List<StatementRun> runs = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        for (BankStatement statement : statements) {
            if (!isOurs(statement.account())) {
                report(statement, Conclusion.OTHER_ACCOUNT);
                continue;
            }
            BalanceCheck check = statement.checkBalances();
            if (check == BalanceCheck.DIFFERS) {
                report(statement, Conclusion.BALANCES_DIFFER);
            } else if (check == BalanceCheck.NOT_POSSIBLE) {
                unchecked.add(statement.id());
            }
            if (!statement.complete()) {
                report(statement, Conclusion.PAGES_MISSING);
            }
            runs.add(new StatementRun(statement, check != BalanceCheck.DIFFERS));
        }
        // Process debits first: archives and bank statements are not always in chronological order.
        runs.forEach(run -> run.read(true));
        runs.forEach(run -> run.read(false));
        return new Reconciliation(findings, List.copyOf(transfers.values()), unchecked);
    }

    /** Some banks append the currency, or give the national account number. */
    private boolean isOurs(String stated) {
        String iban = account.value();
        return stated.equals(iban)
                || stated.equals(iban + "EUR")
                || (stated.matches("\\d{9,}") && iban.endsWith(stated));
    }

    private void report(BankStatement statement, Conclusion conclusion) {
        String key = String.join("|", conclusion.name(), statement.account(), statement.id());
        findings.add(new Finding(key, conclusion, "", statement.location(), new Booking("", ""), "", ""));
    }

    /** A bank statement never repeats a booking, so a transfer that appears in it twice was booked twice. */
    private final class StatementRun {
        private final BankStatement statement;
        private final boolean trusted;
        private final Set<String> debits = new HashSet<>();
        private final Set<String> returns = new HashSet<>();
        private final Map<String, Integer> occurrences = new HashMap<>();

        StatementRun(BankStatement statement, boolean trusted) {
            this.statement = statement;
            this.trusted = trusted;
        }

        void read(boolean wantsDebits) {
            for (Entry entry : statement.entries()) {
                boolean isDebit = entry.amount().value().signum() < 0;
                if (isDebit == wantsDebits) {
                    List<Match> matches = entry.booked()
                            ? matcher.match(entry)
                            : List.of(new Match(Conclusion.NOT_BOOKED, Optional.empty(), entry.amount(), ""));
                    matches.forEach(match -> add(entry, match));
                }
            }
        }

        private void add(Entry entry, Match match) {
            if (findings.size() >= MAX_FINDINGS) {
                throw new IllegalArgumentException("The statements give more than a million findings");
            }
            Booking booking = new Booking(entry.date().map(LocalDate::toString).orElse(""), entry.bankReference());
            String reference = match.transfer().map(Ordered::reference).orElse("");
            Conclusion conclusion = match.conclusion();
            if (conclusion == Conclusion.DEBITED || conclusion == Conclusion.RETURNED) {
                Ordered transfer = transfers.get(reference);
                conclusion = conclusion == Conclusion.DEBITED ? debit(transfer, booking) : undo(transfer, booking);
            }
            String amount = match.amount().value().toPlainString() + " "
                    + match.amount().currency();
            String likeness =
                    String.join("|", conclusion.name(), booking.date(), booking.bankReference(), reference, amount);
            String key = likeness + "|" + occurrences.merge(likeness, 1, Integer::sum);
            findings.add(
                    new Finding(key, conclusion, reference, entry.location(), booking, amount, match.returnReason()));
        }

        private Conclusion debit(Ordered transfer, Booking booking) {
            if (transfer.debited().isPresent()) {
                boolean isRepeated = transfer.debited().get().isSameAs(booking) && debits.add(transfer.reference());
                return isRepeated ? Conclusion.ALREADY_KNOWN : Conclusion.DEBITED_TWICE;
            }
            if (transfer.cancelled()) {
                return Conclusion.DEBITED_THOUGH_CANCELLED;
            }
            if (!trusted) {
                return Conclusion.BALANCES_DIFFER;
            }
            debits.add(transfer.reference());
            transfers.put(transfer.reference(), transfer.with(Optional.of(booking), transfer.returned()));
            return Conclusion.DEBITED;
        }

        private Conclusion undo(Ordered transfer, Booking booking) {
            if (transfer.returned().isPresent()) {
                boolean isRepeated = transfer.returned().get().isSameAs(booking) && returns.add(transfer.reference());
                return isRepeated ? Conclusion.ALREADY_KNOWN : Conclusion.RETURNED_TWICE;
            }
            if (!trusted) {
                return Conclusion.BALANCES_DIFFER;
            }
            boolean precedesDebit = transfer.debited()
                    .map(debit -> !booking.date().isEmpty() && booking.date().compareTo(debit.date()) < 0)
                    .orElse(true);
            if (precedesDebit) {
                return Conclusion.RETURN_WITHOUT_DEBIT;
            }
            returns.add(transfer.reference());
            transfers.put(transfer.reference(), transfer.with(transfer.debited(), Optional.of(booking)));
            return Conclusion.RETURNED;
        }
    }
}
