package org.tallystick.gateway.internal.shares;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

/**
 * Weighted items, aggregated by ledger, tier, group and client, for hierarchical fair sharing. Empty branches are removed, so
 * the number of items bounds the tree. Not thread-safe.
 *
 * @param <T> the items
 */
public final class PayerTree<T> {
    private final Branch<T> root = new Branch<>(null, "");
    private final Map<T, Entry<T>> entries = new HashMap<>();

    /** An item's branch and amount. */
    private record Entry<T>(Branch<T> client, long amount) {}

    /** Children and items are in insertion order. Only client branches have items. */
    private static final class Branch<T> {
        final Branch<T> parent; // null for the root
        final String name;
        final Map<String, Branch<T>> children = new LinkedHashMap<>();
        final Set<T> items = new LinkedHashSet<>();
        long total;

        Branch(Branch<T> parent, String name) {
            this.parent = parent;
            this.name = name;
        }

        boolean isEmpty() {
            return items.isEmpty() && children.isEmpty();
        }

        /** Moves the first child to the end of the order, and returns it. */
        Branch<T> rotate() {
            Branch<T> first = children.values().iterator().next();
            children.remove(first.name);
            children.put(first.name, first);
            return first;
        }

        Optional<T> nextInTurn(Predicate<T> isEligible) {
            if (!items.isEmpty()) {
                return Optional.of(items.iterator().next()).filter(isEligible);
            }
            Optional<T> item = Optional.empty();
            for (int left = children.size(); left > 0 && item.isEmpty(); left--) {
                item = rotate().nextInTurn(isEligible);
            }
            return item;
        }

        /** The child with the largest total, with ties going to the oldest; null if there is none. */
        Branch<T> largestChild() {
            Branch<T> largest = null;
            for (Branch<T> child : children.values()) {
                if (largest == null || child.total > largest.total) {
                    largest = child;
                }
            }
            return largest;
        }

        T oldestOfLargest() {
            return items.isEmpty()
                    ? largestChild().oldestOfLargest()
                    : items.iterator().next();
        }
    }

    /** The names of the branches from the root to a client. */
    private static List<String> namesOf(GatewayPayer payer) {
        List<String> names = new ArrayList<>(payer.path());
        names.addAll(0, List.of(payer.ledger(), payer.tier().name()));
        return names;
    }

    /** Adds an item, or moves it; either way it becomes the newest of its client. */
    public void put(T item, GatewayPayer payer, long amount) {
        remove(item);
        Branch<T> branch = root;
        root.total += amount;
        for (String name : namesOf(payer)) {
            Branch<T> parent = branch;
            branch = parent.children.computeIfAbsent(name, absent -> new Branch<>(parent, name));
            branch.total += amount;
        }
        branch.items.add(item);
        entries.put(item, new Entry<>(branch, amount));
    }

    /** Does nothing if the item is absent. */
    public void remove(T item) {
        Entry<T> entry = entries.remove(item);
        if (entry == null) {
            return;
        }
        entry.client().items.remove(item);
        for (Branch<T> branch = entry.client(); branch != null; branch = branch.parent) {
            branch.total -= entry.amount();
            if (branch != root && branch.isEmpty()) {
                branch.parent.children.remove(branch.name);
            }
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    public long total() {
        return root.total;
    }

    /** The total of a tier across all ledgers. */
    public long total(Tier tier) {
        return root.children.values().stream()
                .map(ledger -> ledger.children.get(tier.name()))
                .filter(Objects::nonNull)
                .mapToLong(branch -> branch.total)
                .sum();
    }

    /** The total of each named ledger that has items. */
    Map<String, Long> totalsByLedger() {
        Map<String, Long> totals = new TreeMap<>();
        root.children.forEach((name, ledger) -> totals.put(name, ledger.total));
        totals.remove("");
        return totals;
    }

    /** The total of a top-level group in a tier, among the payers without a ledger. */
    long total(Tier tier, String group) {
        return branchOf(tier, group).map(branch -> branch.total).orElse(0L);
    }

    private Optional<Branch<T>> branchOf(Tier tier, String group) {
        return Optional.ofNullable(root.children.get(""))
                .map(unnamed -> unnamed.children.get(tier.name()))
                .map(branch -> branch.children.get(group));
    }

    /** The totals of a payer's tier, its groups and the payer itself, in that order. */
    public List<Long> totalsOf(GatewayPayer payer) {
        List<Long> totals = new ArrayList<>();
        Branch<T> branch = root;
        for (String name : namesOf(payer)) {
            branch = branch == null ? null : branch.children.get(name);
            totals.add(branch == null ? 0 : branch.total);
        }
        return totals.subList(1, totals.size()); // without its ledger
    }

    /** Returns the total of one client, excluding the rest of its group. */
    long totalOfClient(GatewayPayer payer) {
        List<Long> totals = totalsOf(payer);
        return totals.get(totals.size() - 1);
    }

    /** The oldest item of the largest client in the largest group of the largest tier and ledger. The tree must not be empty. */
    public T oldestOfLargest() {
        return root.oldestOfLargest();
    }

    /** Like the previous method, but within one top-level group of a tier, which must not be empty. */
    T oldestOfLargest(Tier tier, String group) {
        return branchOf(tier, group).orElseThrow().oldestOfLargest();
    }

    /**
     * Selects the item to evict so that a payer can acquire an amount: one from a ledger, tier, group or client that has more
     * than the payer's would then have. Empty if the payer would be the largest at every level.
     */
    Optional<T> evictionCandidate(GatewayPayer payer, long amount) {
        Branch<T> branch = root;
        for (String name : namesOf(payer)) {
            Branch<T> own = branch.children.get(name);
            Branch<T> largest = branch.largestChild();
            long ownTotalAfterwards = (own == null ? 0 : own.total) + amount;
            if (largest != null && largest.total > ownTotalAfterwards) {
                return Optional.of(largest.oldestOfLargest());
            } else if (own == null) {
                break;
            }
            branch = own;
        }
        return Optional.empty();
    }

    /** Removes the next item by round robin on every level, skipping the clients whose oldest item is not eligible. */
    Optional<T> pollRoundRobin(Predicate<T> isEligible) {
        Optional<T> item = root.nextInTurn(isEligible);
        item.ifPresent(this::remove);
        return item;
    }
}
