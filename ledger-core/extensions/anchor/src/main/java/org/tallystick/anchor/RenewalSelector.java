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
import java.util.stream.Stream;
import org.tallystick.anchor.contract.Anchors.Engagement;
import org.tallystick.anchor.contract.Anchors.Entry;
import org.tallystick.model.AccountId;
import org.tallystick.support.internal.FairQueue;

/**
 * Selects the renewals that a set of receipts needs. For each expiring time stamp it takes, per witness, the timely renewal
 * with the latest expiry, recursively. All witnesses are included because the verifier's trust is unknown here.
 *
 * <p>Dates and names are unverified, and slots are limited. Anchorers are therefore served round-robin, so a malicious one
 * cannot take all slots.
 */
final class RenewalSelector {
    private final List<Entry> receipts;
    private final List<Entry> candidates;
    private final NavigableMap<Entry, List<Entry>> renewed = new TreeMap<>(Comparator.comparingLong(Entry::number));

    /** Keyed by the senders of the time stamp and the renewal. */
    private final FairQueue<List<AccountId>, Link> waiting = new FairQueue<>();

    private record Link(Entry stamp, Entry renewal) {}

    private RenewalSelector(List<Entry> receipts, List<Entry> candidates) {
        this.receipts = receipts;
        this.candidates = candidates;
    }

    /** Selects from the given renewals. Each account's renewals are in log order. */
    static RenewalSelector of(List<Entry> receipts, List<Entry> renewals) {
        RenewalSelector choice = new RenewalSelector(receipts, renewals);
        receipts.forEach(choice::offerRenewalsOf);
        while (!choice.waiting.isEmpty()) {
            List<Link> round = Stream.generate(choice.waiting::poll)
                    .limit(choice.waiting.keyCount())
                    .toList();
            round.forEach(choice::take);
        }
        return choice;
    }

    private void offerRenewalsOf(Entry stamp) {
        for (Entry renewal : bestFor(stamp, candidates)) {
            waiting.add(List.of(stamp.by(), renewal.by()), new Link(stamp, renewal));
        }
    }

    private void take(Link link) {
        if (renewed.containsKey(link.renewal)) {
            renewed.get(link.renewal).add(link.stamp);
        } else if (renewed.size() < AnchorEvidence.MAX_RENEWALS) {
            renewed.put(link.renewal, new ArrayList<>(List.of(link.stamp)));
            offerRenewalsOf(link.renewal);
        }
    }

    private static Collection<Entry> bestFor(Entry stamp, List<Entry> renewals) {
        Map<Engagement, Entry> best = new LinkedHashMap<>();
        for (Entry renewal : renewals) {
            boolean isInTime =
                    renewal.renews() > stamp.number() && !renewal.stamp().time().isAfter(expiryOf(stamp));
            if (isInTime && expiryOf(renewal).isAfter(expiryOf(stamp))) {
                best.merge(
                        new Engagement(renewal.by(), renewal.stamp().witness()),
                        renewal,
                        BinaryOperator.maxBy(Comparator.comparing(RenewalSelector::expiryOf)));
            }
        }
        return best.values();
    }

    private static Instant expiryOf(Entry entry) {
        return entry.stamp().expires().orElse(Instant.MAX);
    }

    /** The chosen renewals, oldest first. */
    List<Entry> renewals() {
        return List.copyOf(renewed.keySet());
    }

    /** The time stamps that a renewal was selected for. */
    List<Entry> renewedBy(Entry renewal) {
        return renewed.get(renewal);
    }

    /** Returns a time stamp's index in the list of receipts followed by the selected renewals. */
    int positionOf(Entry stamp) {
        return renewed.containsKey(stamp)
                ? receipts.size() + renewed.headMap(stamp).size()
                : receipts.indexOf(stamp);
    }
}
