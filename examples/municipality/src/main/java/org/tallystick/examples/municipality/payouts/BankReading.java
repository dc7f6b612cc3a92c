package org.tallystick.examples.municipality.payouts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.payouts.BankDossiers.SeenBooking;
import org.tallystick.examples.municipality.payouts.BankDossiers.SeenBookings;
import org.tallystick.examples.municipality.payouts.BankOperations.UploadReport;
import org.tallystick.examples.municipality.payouts.PayoutBook.Line;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.BankStatement;
import org.tallystick.officefiles.bank.Iban;
import org.tallystick.officefiles.bank.PaymentFile.Rejected;
import org.tallystick.officefiles.bank.Reconciliation;
import org.tallystick.officefiles.bank.Reconciliation.Booking;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;
import org.tallystick.officefiles.bank.Reconciliation.Finding;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

/** Matches one uploaded file against the payouts of some periods. Read-only and request-scoped. */
final class BankReading {
    /** Longer than ISO 20022 allows, and the maximum that fits in a task. */
    private static final int MAX_TEXT = 64;

    private final Town town;
    private final Hash upload;
    private final BankReferences references;
    private final Map<String, Line> byReference = new LinkedHashMap<>();
    private final Map<String, Long> byFileId = new HashMap<>();
    private final Map<Hash, BankTask> tasks = new LinkedHashMap<>();
    private final List<SeenBooking> seen = new ArrayList<>();
    private final Map<Long, Set<String>> repeated = new HashMap<>();
    private final Set<PayoutId> debits = new LinkedHashSet<>();
    private final Set<Long> named = new TreeSet<>();
    private int known;
    private int unrelated;
    private int unchecked;

    BankReading(Town town, Hash upload, Set<Long> periods) {
        this.town = town;
        this.upload = upload;
        this.references = BankReferences.of(town);
        for (long period : periods) {
            byFileId.put(references.fileId(period), period);
            new PayoutBook(town).of(period).forEach(line -> byReference.put(references.reference(line.id()), line));
        }
    }

    /** By their ids. */
    Map<Hash, BankTask> tasks() {
        return tasks;
    }

    /** Returns the bookings not seen on any earlier bank statement, by period. */
    Map<Long, List<SeenBooking>> seen() {
        return seen.stream()
                .collect(Collectors.groupingBy(
                        booking -> byReference.get(booking.reference()).id().period()));
    }

    /** Returns the references of bookings already seen on an earlier bank statement, by period. */
    Map<Long, Set<String>> repeated() {
        return repeated;
    }

    /** Returns the payouts whose debit is not yet on the ledger. */
    Set<PayoutId> debits() {
        return debits;
    }

    /** Returns the periods whose payees the file may mention. */
    Set<Long> named() {
        return named;
    }

    UploadReport report(long stillOpen, List<Hash> openTasks, Optional<Draft> order) {
        return new UploadReport(upload, debits.size(), known, unrelated, unchecked, stillOpen, openTasks, order);
    }

    void readStatements(List<BankStatement> statements) {
        Reconciliation result;
        try {
            result = Reconciliation.of(new Iban(town.settings().iban()), transfers(), statements);
        } catch (IllegalArgumentException e) {
            throw Operation.rejection("BankFileTooLarge");
        }
        unchecked = result.unchecked().size();
        Set<String> debited = result.transfers().stream()
                .filter(transfer -> transfer.debited().isPresent())
                .map(Ordered::reference)
                .collect(Collectors.toSet());
        result.findings().forEach(finding -> take(finding, debited.contains(finding.reference())));
    }

    /** A manual booking has no date or reference, so its first appearance on a bank statement is not treated as a second booking. */
    private List<Ordered> transfers() {
        Map<String, Booking> debited = new HashMap<>();
        Map<String, Booking> returned = new HashMap<>();
        byFileId.values().stream()
                .flatMap(period -> BankDossiers.all(town, SeenBookings.BY_PERIOD, period).stream())
                .flatMap(version -> version.value().bookings().stream())
                .forEach(old -> (old.isReturn() ? returned : debited).putIfAbsent(old.reference(), old.booking()));
        Recipients recipients = new Recipients(town);
        List<Ordered> transfers = new ArrayList<>();
        byReference.forEach((reference, line) -> transfers.add(new Ordered(
                reference,
                references.fileId(line.id().period()),
                recipients
                        .pinned(line)
                        .map(recipient -> recipient.creditor().iban())
                        .orElse(""),
                line.cents(),
                line.is(Settlement.REJECTED),
                Optional.ofNullable(debited.get(reference)).filter(booking -> !line.is(Settlement.REJECTED)),
                Optional.ofNullable(returned.get(reference)))));
        return transfers;
    }

    private void take(Finding finding, boolean isDebited) {
        Conclusion conclusion = finding.conclusion();
        if (conclusion == Conclusion.NOT_OURS || conclusion == Conclusion.NOT_BOOKED) {
            unrelated++;
            return;
        }
        Operation.require(
                finding.booking().bankReference().length() <= MAX_TEXT, "BankFile.BAD_VALUE", "place", finding.place());
        Optional<Line> line = Optional.ofNullable(byReference.get(finding.reference()));
        line.ifPresent(found -> named.add(found.id().period()));
        if (conclusion.needsReview()) {
            if (!(conclusion == Conclusion.RETURN_WITHOUT_DEBIT
                    && line.orElseThrow().is(Settlement.RETURNED))) {
                addTask(finding, line);
            }
            return;
        }
        Line ours = line.orElseThrow();
        if (conclusion != Conclusion.ALREADY_KNOWN) {
            seen.add(new SeenBooking(finding.reference(), conclusion == Conclusion.RETURNED, finding.booking()));
        } else {
            repeated.computeIfAbsent(ours.id().period(), period -> new TreeSet<>())
                    .add(finding.reference());
        }
        if (conclusion == Conclusion.RETURNED && !ours.is(Settlement.RETURNED)) {
            addTask(finding, line);
        } else if (!(isDebited && ours.is(Settlement.ORDERED) && debits.add(ours.id()))) {
            known++;
        }
    }

    /** A return read before its debit maps to the same task once the debit arrives. */
    private void addTask(Finding finding, Optional<Line> line) {
        String key = finding.key().replaceFirst("^" + Conclusion.RETURN_WITHOUT_DEBIT, Conclusion.RETURNED.name());
        BankTask task = new BankTask(
                finding.conclusion().name(),
                upload,
                cut(finding.place()),
                line.map(found -> found.id().period()),
                line.map(Line::id),
                finding.booking(),
                cut(finding.amount()),
                cut(finding.returnReason()),
                /* isOpen= */ true);
        // Banks reuse statement ids. A task dismissed by one officer must not suppress a task from another file.
        String scope = task.needsFourEyes() ? "" : upload.toHex();
        tasks.putIfAbsent(town.kit().secret("bank task " + scope + key), task);
    }

    /** If a report rejects a whole file and also lists its transfers, a single task covers them all. */
    void readRejections(List<Rejected> rejections) {
        Set<String> wholeFiles = rejections.stream()
                .filter(rejected -> rejected.reference().isEmpty())
                .map(Rejected::fileId)
                .collect(Collectors.toSet());
        rejections.stream()
                .filter(rejected -> rejected.reference().isEmpty() || !wholeFiles.contains(rejected.fileId()))
                .forEach(this::take);
    }

    private void take(Rejected rejected) {
        Optional<Line> line =
                Optional.ofNullable(byReference.get(rejected.reference().toUpperCase(Locale.ROOT)));
        Optional<Long> period = rejected.reference().isEmpty()
                ? Optional.ofNullable(byFileId.get(rejected.fileId().toLowerCase(Locale.ROOT)))
                : line.map(found -> found.id().period());
        period.ifPresent(named::add);
        if (period.isEmpty()) {
            unrelated++;
        } else if (line.map(Stream::of)
                .orElseGet(() -> linesOf(period.get()))
                .allMatch(one -> one.is(Settlement.REJECTED))) {
            known++;
        } else {
            BankTask task = new BankTask(
                    line.isPresent() ? BankTask.REJECTED : BankTask.FILE_REJECTED,
                    upload,
                    "",
                    period,
                    line.map(Line::id),
                    new Booking("", ""),
                    "",
                    cut(rejected.reason()),
                    /* isOpen= */ true);
            String what = line.map(found -> references.reference(found.id())).orElse(references.fileId(period.get()));
            tasks.putIfAbsent(town.kit().secret("bank rejection " + what + " " + task.code()), task);
        }
    }

    private Stream<Line> linesOf(long period) {
        return byReference.values().stream().filter(line -> line.id().period() == period);
    }

    private static String cut(String text) {
        String clean = TypedText.clean(text);
        return TypedText.clean(clean.substring(Math.max(0, clean.length() - MAX_TEXT)));
    }
}
