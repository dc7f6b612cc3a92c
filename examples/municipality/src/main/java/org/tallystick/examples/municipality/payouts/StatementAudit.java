package org.tallystick.examples.municipality.payouts;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.payouts.BankOperations.CheckStatement;
import org.tallystick.examples.municipality.payouts.BankOperations.Discrepancy;
import org.tallystick.examples.municipality.payouts.BankOperations.StatementCheck;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.bank.BankStatement;
import org.tallystick.officefiles.bank.Iban;
import org.tallystick.officefiles.bank.Reconciliation;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;
import org.tallystick.officefiles.bank.Reconciliation.Finding;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

/** Reconciles a bank statement with the approved payouts, without trusting officers' reports of bank activity. Read-only. */
record StatementAudit(Town town) {
    StatementCheck check(CheckStatement operation) throws IOException {
        try (InputStream content = operation.file().open()) {
            return check(BankStatement.read(content.readAllBytes()));
        } catch (UnreadableFileException e) {
            throw Operation.rejection("BankFile." + e.problem(), "place", e.location());
        }
    }

    private StatementCheck check(List<BankStatement> statements) {
        PayoutBook book = new PayoutBook(town);
        long open = book.openPeriod();
        List<Long> periods = statements.stream()
                .flatMap(BankReferences::periodsIn)
                .filter(period -> period > 0 && period < open)
                .distinct()
                .sorted()
                .toList();
        Recipients recipients = new Recipients(town);
        Map<String, PayoutRow> rows = new LinkedHashMap<>();
        periods.stream()
                .flatMap(period -> book.of(period).stream())
                .map(recipients::row)
                .forEach(row -> rows.put(row.reference(), row));
        List<Finding> findings = reconcile(rows.values(), statements).findings();

        List<Discrepancy> discrepancies = new ArrayList<>();
        findings.stream()
                .filter(finding -> finding.conclusion().needsReview())
                .forEach(finding -> discrepancies.add(new Discrepancy(
                        finding.conclusion().name(), Optional.ofNullable(rows.get(finding.reference())))));
        notShown(rows.values(), Settlement.DEBITED, findings.stream())
                .forEach(row -> discrepancies.add(new Discrepancy("NOT_SHOWN", Optional.of(row))));
        notShown(rows.values(), Settlement.RETURNED, findings.stream().filter(StatementAudit::isReturn))
                .forEach(row -> discrepancies.add(new Discrepancy("RETURN_NOT_SHOWN", Optional.of(row))));
        List<PayoutRow> debited = findings.stream()
                .filter(finding -> finding.conclusion() == Conclusion.DEBITED)
                .map(finding -> rows.get(finding.reference()))
                .distinct()
                .toList();
        Set<List<String>> accounts = accountsIn(statements);
        int asOrdered = (int) debited.stream()
                .filter(row -> accounts.contains(
                        List.of(row.reference(), row.creditor().iban())))
                .count();
        return new StatementCheck(periods, asOrdered, debited.size() - asOrdered, discrepancies);
    }

    /** Returns the payouts booked with the given settlement that have no supporting evidence. */
    private static Stream<PayoutRow> notShown(Collection<PayoutRow> rows, Settlement booked, Stream<Finding> evidence) {
        Set<String> shown = evidence.map(Finding::reference).collect(Collectors.toSet());
        return rows.stream().filter(row -> row.settlement() == booked && !shown.contains(row.reference()));
    }

    private static boolean isReturn(Finding finding) {
        return finding.conclusion() == Conclusion.RETURNED || finding.conclusion() == Conclusion.RETURN_WITHOUT_DEBIT;
    }

    private Reconciliation reconcile(Collection<PayoutRow> rows, List<BankStatement> statements) {
        BankReferences references = BankReferences.of(town);
        List<Ordered> transfers = rows.stream()
                .map(row -> new Ordered(
                        row.reference(),
                        references.fileId(row.id().period()),
                        row.creditor().iban(),
                        row.cents(),
                        row.settlement() == Settlement.REJECTED,
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        try {
            return Reconciliation.of(accountOf(statements), transfers, statements);
        } catch (IllegalArgumentException e) {
            throw Operation.rejection("BankFileTooLarge");
        }
    }

    /** The auditor's node need not know the town's account, since the auditor chose which account to request from the bank. */
    private static Iban accountOf(List<BankStatement> statements) {
        return statements.stream()
                .map(statement -> statement.account().replaceFirst("EUR$", ""))
                .filter(account -> Iban.check(account).isEmpty())
                .findFirst()
                .map(Iban::new)
                .orElseThrow(() -> Operation.rejection("StatementWithoutIban"));
    }

    /** Returns all pairs of reference and receiving account. */
    private static Set<List<String>> accountsIn(List<BankStatement> statements) {
        return statements.stream()
                .flatMap(statement -> statement.entries().stream())
                .flatMap(entry -> entry.details().stream())
                .filter(detail -> !detail.creditorAccount().isEmpty())
                .flatMap(detail -> detail.references().stream()
                        .map(reference -> List.of(reference.toUpperCase(Locale.ROOT), detail.creditorAccount())))
                .collect(Collectors.toSet());
    }
}
