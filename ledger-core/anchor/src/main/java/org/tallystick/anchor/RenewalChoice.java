package org.tallystick.anchor;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.tallystick.contracts.anchors.Anchors.Engagement;
import org.tallystick.contracts.anchors.Anchors.Entry;

/**
 * The renewals that some receipts need. For a stamp that ends, it takes from each witness the renewal that came in time and
 * lasts longest, and does the same for that renewal. Each witness is kept because the reader's trust is not known here.
 */
final class RenewalChoice {
    private final List<Entry> stamps = new ArrayList<>();
    private final NavigableMap<Entry, List<Entry>> renewed = new TreeMap<>(Comparator.comparingLong(Entry::number));

    private RenewalChoice() {}

    /** Chooses among renewals, which are in the order of the log. */
    static RenewalChoice of(List<Entry> receipts, List<Entry> renewals) {
        RenewalChoice choice = new RenewalChoice();
        receipts.forEach(receipt -> choice.add(receipt, renewals));
        for (Entry renewal : renewals) {
            if (choice.renewed.containsKey(renewal)) {
                choice.add(renewal, renewals);
            }
        }
        return choice;
    }

    private void add(Entry stamp, List<Entry> renewals) {
        stamps.add(stamp);
        for (Entry renewal : bestFor(stamp, renewals)) {
            if (renewed.containsKey(renewal) || renewed.size() < AnchorEvidence.MAX_RENEWALS) {
                renewed.computeIfAbsent(renewal, unused -> new ArrayList<>()).add(stamp);
            }
        }
    }

    private static Collection<Entry> bestFor(Entry stamp, List<Entry> renewals) {
        Map<Engagement, Entry> best = new LinkedHashMap<>();
        for (Entry renewal : renewals) {
            boolean isInTime =
                    renewal.renews() > stamp.number() && !renewal.stamp().time().isAfter(endOf(stamp));
            if (isInTime && endOf(renewal).isAfter(endOf(stamp))) {
                best.merge(
                        new Engagement(renewal.by(), renewal.stamp().witness()),
                        renewal,
                        BinaryOperator.maxBy(Comparator.comparing(RenewalChoice::endOf)));
            }
        }
        return best.values();
    }

    private static Instant endOf(Entry entry) {
        return entry.stamp().expires().orElse(Instant.MAX);
    }

    /** The chosen renewals, oldest first. */
    List<Entry> renewals() {
        return List.copyOf(renewed.keySet());
    }

    /** The stamps for whose sake a renewal was chosen. */
    List<Entry> renewedBy(Entry renewal) {
        return renewed.get(renewal);
    }

    /** The position of a stamp among the receipts and then the chosen renewals. */
    int positionOf(Entry stamp) {
        return stamps.indexOf(stamp);
    }
}
