package org.tallystick.gateway.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Items with an amount each, summed by tier, group and client. A branch exists only while it has an item, so the tree is as
 * bounded as its items. Not thread-safe.
 *
 * @param <T> the items
 */
final class PayerTree<T> {
    private final Branch<T> root = new Branch<>(null, "");
    private final Map<T, Entry<T>> entries = new HashMap<>();

    private record Entry<T>(Branch<T> client, long amount) {}

    /** Children and items are in the order of their arrival. Only the branch of a client has items. */
    private static final class Branch<T> {
        final Branch<T> parent;
        final String name;
        final Map<String, Branch<T>> children = new LinkedHashMap<>();
        final Set<T> items = new LinkedHashSet<>();
        long total;

        Branch(Branch<T> parent, String name) {
            this.parent = parent;
            this.name = name;
        }

        /** Of equal children the oldest; null if there is none. */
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

    private static List<String> namesOf(GatewayPayer payer) {
        List<String> names = new ArrayList<>(payer.path());
        names.add(0, payer.tier().name());
        return names;
    }

    /** Adds an item, or moves it; either way it becomes the newest of its client. */
    void put(T item, GatewayPayer payer, long amount) {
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
    void remove(T item) {
        Entry<T> entry = entries.remove(item);
        if (entry == null) {
            return;
        }
        entry.client().items.remove(item);
        for (Branch<T> branch = entry.client(); branch != null; branch = branch.parent) {
            branch.total -= entry.amount();
            if (branch.parent != null && branch.items.isEmpty() && branch.children.isEmpty()) {
                branch.parent.children.remove(branch.name);
            }
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    long total() {
        return root.total;
    }

    long total(GatewayPayer.Tier tier) {
        Branch<T> branch = root.children.get(tier.name());
        return branch == null ? 0 : branch.total;
    }

    /** The total of one of a tier's widest groups. */
    long total(GatewayPayer.Tier tier, String group) {
        return branchOf(tier, group).map(branch -> branch.total).orElse(0L);
    }

    private Optional<Branch<T>> branchOf(GatewayPayer.Tier tier, String group) {
        return Optional.ofNullable(root.children.get(tier.name())).map(branch -> branch.children.get(group));
    }

    /** The totals of a payer's tier, of its groups, and last its own. */
    List<Long> totalsOf(GatewayPayer payer) {
        List<Long> totals = new ArrayList<>();
        Branch<T> branch = root;
        for (String name : namesOf(payer)) {
            branch = branch == null ? null : branch.children.get(name);
            totals.add(branch == null ? 0 : branch.total);
        }
        return totals;
    }

    /** The oldest item of the largest client in the largest group of the largest tier. The tree must not be empty. */
    T oldestOfLargest() {
        return root.oldestOfLargest();
    }

    /** The same within one of a tier's widest groups, which must have an item. */
    T oldestOfLargest(GatewayPayer.Tier tier, String group) {
        return branchOf(tier, group).orElseThrow().oldestOfLargest();
    }

    /**
     * The item that must give way if a payer is to have a further amount: one of a tier, group or client that has more than
     * the payer's own would have then. Empty if the payer would be the largest on every level.
     */
    Optional<T> yieldingTo(GatewayPayer payer, long amount) {
        Branch<T> branch = root;
        for (String name : namesOf(payer)) {
            Branch<T> own = branch.children.get(name);
            Branch<T> largest = branch.largestChild();
            if (largest != null && largest.total > (own == null ? 0 : own.total) + amount) {
                return Optional.of(largest.oldestOfLargest());
            } else if (own == null) {
                break;
            }
            branch = own;
        }
        return Optional.empty();
    }

    /** Removes the next item by round robin on every level. The tree must not be empty. */
    T removeInTurn() {
        Branch<T> branch = root;
        while (branch.items.isEmpty()) {
            Branch<T> first = branch.children.values().iterator().next();
            branch.children.remove(first.name);
            branch.children.put(first.name, first);
            branch = first;
        }
        T item = branch.items.iterator().next();
        remove(item);
        return item;
    }
}
