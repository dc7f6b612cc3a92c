package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.Staff;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.audit.AuditOperations.ListAccountChanges;
import org.tallystick.examples.municipality.audit.AuditOperations.ListFindings;
import org.tallystick.examples.municipality.audit.AuditOperations.RuleCount;
import org.tallystick.examples.municipality.audit.AuditOperations.ShownAccount;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.demo.AuditDesk;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.families.FamilyOperations.ListErasures;
import org.tallystick.examples.municipality.paper.PaperOperations.TracePaper;
import org.tallystick.examples.municipality.payouts.BankOperations.CheckStatement;
import org.tallystick.examples.municipality.payouts.BankOperations.ListBankTasks;
import org.tallystick.examples.municipality.requests.RequestOperations.ListComplaints;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Looks for evidence on the auditor's node. Each method returns a one-line description, or empty if there is none. */
record AuditorsView(DemoTown town) {
    private <R> R read(Operation.Read<R> page) {
        town.catchUp();
        return town.auditor().call(page);
    }

    /** Returns the number of findings per rule in the past year, including false positives. */
    Map<FindingRule, Integer> findingsByRule() {
        return read(new ListFindings(Optional.empty(), Optional.empty(), 0)).counts().stream()
                .filter(rule -> rule.count() > 0)
                .collect(Collectors.toMap(RuleCount::rule, RuleCount::count, Integer::sum, TreeMap::new));
    }

    /** A finding on the first page, about a shop or a right. */
    Optional<String> finding(FindingRule rule, AccountId about) {
        return AuditDesk.findings(town, rule).stream()
                .filter(finding -> finding.accounts().contains(about))
                .findFirst()
                .map(finding -> "finding " + rule + (finding.cents() == 0 ? "" : " of " + finding.cents() + " cents"));
    }

    /** Looks for evidence that a coupon was printed by two named officers and spent at a named shop. */
    Optional<String> coupon(AccountId card, AccountId shop) {
        return read(new TracePaper(0)).stream()
                .filter(paper -> paper.card().equals(card) && paper.medium() == Medium.COUPON)
                .flatMap(paper -> paper.sales().stream()
                        .filter(sale -> sale.shop().equals(shop))
                        .flatMap(sale -> paper.order().flatMap(AuditorsView::officersOf).stream()
                                .map(officers -> "a coupon, " + officers + ", spent at " + sale.name())))
                .findFirst();
    }

    /** Looks for evidence that a shop's account was changed to the IBAN, and by whom. */
    Optional<String> accountChange(AccountId shop, String iban) {
        return read(new ListAccountChanges(Optional.empty(), Optional.of(shop))).changes().stream()
                .filter(change -> change.after().map(ShownAccount::iban).equals(Optional.of(iban)))
                .flatMap(change -> change.order().flatMap(AuditorsView::officersOf).stream())
                .findFirst()
                .map(officers -> "a change to " + iban + ", " + officers);
    }

    /** Looks for an open task about the bank's response. */
    Optional<String> bankTask(List<Hash> among, String matter) {
        return read(new ListBankTasks()).tasks().stream()
                .filter(task ->
                        among.contains(task.id()) && task.task().matter().equals(matter))
                .findFirst()
                .map(task -> "an open task " + matter);
    }

    /** Looks for a different payee account on a bank statement that the auditor obtained from the bank. */
    Optional<String> otherCreditor(byte[] statement, AccountId payee) {
        return read(new CheckStatement(Blob.of(Bytes.wrap(statement)))).discrepancies().stream()
                .filter(found -> found.matter().equals("OTHER_CREDITOR"))
                .flatMap(found -> found.payout().stream())
                .filter(payout -> payout.id().payee().account().equals(payee))
                .findFirst()
                .map(payout -> "the bank's own statement has another account for "
                        + payout.creditor().name());
    }

    /** A family's complaint. */
    Optional<String> complaintOf(Hash household) {
        return read(new ListComplaints(0)).complaints().stream()
                .filter(complaint -> complaint.household().equals(household))
                .findFirst()
                .map(complaint -> "a complaint on the topic " + complaint.topic());
    }

    /** Looks for a journal entry linking the officer to the operation. */
    Optional<String> journalEntry(String officer, Class<? extends Operation<?>> operation, Instant before) {
        Optional<String> name = Optional.of(operation.getSimpleName());
        return read(new ListJournal(
                        Optional.empty(),
                        Optional.empty(),
                        name,
                        Optional.empty(),
                        Optional.of(before),
                        Optional.empty()))
                .entries()
                .stream()
                .filter(entry -> entry.staff().map(Staff::name).equals(Optional.of(officer)))
                .findFirst()
                .map(entry ->
                        "the journal has " + entry.operation() + " by " + officer + " on " + Town.day(entry.at()));
    }

    /** Looks for an erasure receipt left incomplete by a lost server. */
    Optional<String> incompleteErasure(long number) {
        return read(new ListErasures(Optional.of(number + 1))).stream()
                .filter(receipt -> receipt.order().number() == number)
                .filter(receipt -> !receipt.isComplete() && !receipt.withLoss().isEmpty())
                .findFirst()
                .map(receipt -> "the receipt is not complete, and names a lost server");
    }

    private static Optional<String> officersOf(Summary order) {
        return order.preparer()
                .flatMap(preparer -> order.approver()
                        .filter(approver -> !preparer.staff().name().isEmpty()
                                && !approver.staff().name().isEmpty())
                        .map(approver -> "prepared by " + preparer.staff().name() + " and approved by "
                                + approver.staff().name()));
    }
}
