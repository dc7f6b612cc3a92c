package org.tallystick.officefiles.bank;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.officefiles.bank.BankStatement.Detail;
import org.tallystick.officefiles.bank.BankStatement.Entry;
import org.tallystick.officefiles.bank.BankStatement.Sum;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;
import org.tallystick.officefiles.bank.Reconciliation.Ordered;

/** Matches one booked entry against the instructed transfers. {@link Reconciler} takes earlier bookings into account. */
record EntryMatcher(Iban account, TransferIndex index) {
    /** The result of matching an entry to a transfer. DEBITED and RETURNED always have a transfer. */
    record Match(Conclusion conclusion, Optional<Ordered> transfer, Sum amount, String returnReason) {}

    List<Match> match(Entry entry) {
        List<Detail> details = details(entry);
        List<String> files = index.files(
                Stream.concat(entry.batchIds().stream(), details.get(0).references().stream())
                        .toList(),
                entry.text() + " " + details.get(0).text());
        if (details.size() == 1
                && files.size() == 1
                && index.named(details.get(0)).isEmpty()) {
            return matchWholeFile(entry, details.get(0), index.members(files.get(0)));
        }
        boolean addsUp = addsUp(entry, details);
        boolean isOpenTotal = details.size() > 1
                && details.stream().allMatch(detail -> index.named(detail).isEmpty())
                && index.resembles(blank(""), entry.amount().euroCents(), false);
        List<Match> matches = new ArrayList<>();
        for (Detail detail : details) {
            List<Ordered> named = index.named(detail);
            Sum amount = detail.amount().orElse(entry.amount());
            if (named.size() == 1) {
                Conclusion conclusion = compare(entry, detail, named.get(0));
                if (!addsUp && !conclusion.needsReview()) {
                    conclusion = details.size() == 1 ? Conclusion.OTHER_AMOUNT : Conclusion.BATCH_DIFFERS;
                }
                matches.add(new Match(conclusion, Optional.of(named.get(0)), amount, detail.returnReason()));
            } else {
                boolean looksOurs = !named.isEmpty()
                        || !files.isEmpty()
                        || isOpenTotal
                        || index.resembles(detail, amount.euroCents(), entry.reversal() || detail.reversal());
                Conclusion conclusion = looksOurs ? Conclusion.LOOKS_LIKE_OURS : Conclusion.NOT_OURS;
                matches.add(new Match(conclusion, Optional.empty(), amount, detail.returnReason()));
            }
        }
        return matches;
    }

    /** Returns at least one detail. If the entry has a single transaction, the entry's text applies to it. */
    private static List<Detail> details(Entry entry) {
        if (entry.details().size() != 1) {
            return entry.details().isEmpty() ? List.of(blank(entry.text())) : entry.details();
        }
        Detail only = entry.details().get(0);
        return List.of(new Detail(
                only.references(),
                only.amount(),
                only.charges(),
                only.creditorAccount(),
                only.debtorAccount(),
                only.reversal(),
                only.returnReason(),
                only.text() + " " + entry.text()));
    }

    private static Detail blank(String text) {
        return new Detail(List.of(), Optional.empty(), Optional.empty(), "", "", false, "", text);
    }

    private List<Match> matchWholeFile(Entry entry, Detail detail, List<Ordered> members) {
        long total = members.stream().mapToLong(Ordered::cents).sum();
        boolean countFits = entry.batchSize() == 0 || entry.batchSize() == members.size();
        if (!countFits || !isAmount(entry.amount(), total, entry.charges().or(detail::charges))) {
            return List.of(
                    new Match(Conclusion.BATCH_DIFFERS, Optional.empty(), entry.amount(), detail.returnReason()));
        }
        return members.stream()
                .map(member -> new Match(
                        hasOtherParty(entry, detail, member) ? Conclusion.OTHER_CREDITOR : direction(entry, detail),
                        Optional.of(member),
                        entry.amount(),
                        detail.returnReason()))
                .toList();
    }

    private Conclusion compare(Entry entry, Detail detail, Ordered transfer) {
        Optional<Sum> charges = detail.charges().or(entry::charges);
        if (detail.amount().isPresent() && !isAmount(detail.amount().get(), transfer.cents(), charges)) {
            return Conclusion.OTHER_AMOUNT;
        }
        return hasOtherParty(entry, detail, transfer) ? Conclusion.OTHER_CREDITOR : direction(entry, detail);
    }

    /** A debit may include the stated charges. A return must be for the full amount. */
    private static boolean isAmount(Sum stated, long ordered, Optional<Sum> charges) {
        return stated.euroCents()
                .filter(cents -> Math.abs(cents) == ordered || -cents == ordered + cents(charges))
                .isPresent();
    }

    /** In a return, some banks keep the parties of the original transfer and others swap them. */
    private boolean hasOtherParty(Entry entry, Detail detail, Ordered transfer) {
        Stream<String> parties = isDebit(entry, detail)
                ? Stream.of(detail.creditorAccount())
                : Stream.of(detail.creditorAccount(), detail.debtorAccount())
                        .filter(party -> !party.equals(account.value()));
        return !transfer.iban().isEmpty()
                && parties.anyMatch(party -> !party.isEmpty() && !party.equals(transfer.iban()));
    }

    private static Conclusion direction(Entry entry, Detail detail) {
        boolean isUndoing = entry.reversal() || detail.reversal();
        if (isDebit(entry, detail)) {
            return isUndoing ? Conclusion.UNCLEAR_DIRECTION : Conclusion.DEBITED;
        }
        return isUndoing ? Conclusion.RETURNED : Conclusion.UNCLEAR_DIRECTION;
    }

    private static boolean isDebit(Entry entry, Detail detail) {
        return detail.amount().orElse(entry.amount()).value().signum() < 0;
    }

    /** Whether the transactions add up to the entry's amount. A transaction without an amount counts with the instructed amount. */
    private boolean addsUp(Entry entry, List<Detail> details) {
        long total = 0;
        long charges = 0;
        for (Detail detail : details) {
            Optional<Long> cents = detail.amount().isPresent()
                    ? detail.amount().get().euroCents()
                    : index.named(detail).stream()
                            .findFirst()
                            .map(transfer ->
                                    transfer.cents() * entry.amount().value().signum());
            if (cents.isEmpty()) {
                return false;
            }
            total += cents.get();
            charges += cents(detail.charges());
        }
        long withCharges = total - (entry.charges().isPresent() ? cents(entry.charges()) : charges);
        Optional<Long> booked = entry.amount().euroCents();
        return booked.equals(Optional.of(total)) || (total < 0 && booked.equals(Optional.of(withCharges)));
    }

    private static long cents(Optional<Sum> charges) {
        return charges.flatMap(Sum::euroCents).orElse(0L);
    }
}
