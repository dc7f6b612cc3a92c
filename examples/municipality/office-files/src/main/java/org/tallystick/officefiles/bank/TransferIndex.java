package org.tallystick.officefiles.bank;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.officefiles.bank.BankStatement.Detail;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

/** Index of our transfers and payment files by the identifiers that a bank echoes. Banks may change the case of a reference. */
final class TransferIndex {
    private static final Pattern WORD_SEPARATOR = Pattern.compile("[^A-Za-z0-9-]+");

    /** A shorter reference could match free text by coincidence. */
    private static final int MIN_LENGTH_IN_TEXT = 8;

    private record Payee(String iban, long cents) {}

    private final Map<String, Ordered> byReference = new HashMap<>();
    private final Map<String, List<Ordered>> byFile = new HashMap<>();
    private final Set<Payee> payees = new HashSet<>();
    private final Set<Long> openAmounts = new HashSet<>();

    TransferIndex(List<Ordered> transfers) {
        Map<String, Long> openTotals = new HashMap<>();
        Map<String, Long> cancelledTotals = new HashMap<>();
        for (Ordered transfer : transfers) {
            if (byReference.put(key(transfer.reference()), transfer) != null) {
                throw new IllegalArgumentException("Two transfers have the reference " + transfer.reference());
            }
            byFile.computeIfAbsent(key(transfer.fileId()), id -> new ArrayList<>())
                    .add(transfer);
            payees.add(new Payee(transfer.iban(), transfer.cents()));
            if (transfer.debited().isEmpty() && !transfer.cancelled()) {
                openAmounts.add(transfer.cents());
                openTotals.merge(transfer.fileId(), transfer.cents(), Long::sum);
            } else if (transfer.debited().isEmpty()) {
                cancelledTotals.merge(transfer.fileId(), transfer.cents(), Long::sum);
            }
        }
        openAmounts.addAll(openTotals.values());
        // A bank may still pay a rejected file, and report only its total.
        cancelledTotals.forEach((fileId, cents) -> {
            openAmounts.add(cents);
            openAmounts.add(cents + openTotals.getOrDefault(fileId, 0L));
        });
    }

    /** The transfers identified by a transaction's references or, failing that, by its text. */
    List<Ordered> named(Detail detail) {
        List<Ordered> found = lookUp(detail.references().stream());
        return found.isEmpty() ? lookUp(words(detail.text())) : found;
    }

    /** The ids of our files among the given ids and the words of a text. */
    List<String> files(List<String> ids, String text) {
        return Stream.concat(ids.stream(), words(text))
                .map(TransferIndex::key)
                .filter(byFile::containsKey)
                .distinct()
                .toList();
    }

    /** Returns the transfers covered by a batch booking of the file: those not cancelled, or else all. */
    List<Ordered> members(String fileId) {
        List<Ordered> all = byFile.get(fileId);
        List<Ordered> valid =
                all.stream().filter(transfer -> !transfer.cancelled()).toList();
        return valid.isEmpty() ? all : valid;
    }

    /** Whether a transaction that references none of our transfers could still be one, or the return of one. */
    boolean resembles(Detail detail, Optional<Long> signedCents, boolean isReversal) {
        long cents = Math.abs(signedCents.orElse(0L));
        if (payees.contains(new Payee(detail.creditorAccount(), cents))
                || payees.contains(new Payee(detail.debtorAccount(), cents))) {
            return true;
        }
        if (signedCents.orElse(0L) < 0) {
            return openAmounts.contains(cents);
        }
        return isReversal;
    }

    private List<Ordered> lookUp(Stream<String> references) {
        return references
                .map(reference -> byReference.get(key(reference)))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private static Stream<String> words(String text) {
        return WORD_SEPARATOR.splitAsStream(text).filter(word -> word.length() >= MIN_LENGTH_IN_TEXT);
    }

    private static String key(String reference) {
        return reference.toUpperCase(Locale.ROOT);
    }
}
