package org.tallystick.anchor.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.anchor.contract.Anchors.Entry;
import org.tallystick.anchor.contract.Anchors.Stamp;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The append-only log of time stamps, as an RFC 6962 Merkle tree over their evidence. The state stores the root of every
 * complete subtree, so any node can serve any path, regardless of pruning.
 */
record StampLog(
        StateValue<Long> count,
        StateMap<Long, Entry> entries,
        StateMap<Subtree, Hash> subtrees,
        StateMap<ReceiptPlace, Boolean> receipts,
        StateMap<RenewalPlace, Boolean> renewals,
        StateMap<AccountId, Boolean> renewers) {
    /** A complete subtree. The leaf count is a power of two. */
    public record Subtree(long first, long leaves) {}

    /** Index key that sorts receipts by anchor size. */
    public record ReceiptPlace(long size, long number) {}

    /** Index key that sorts renewals by sender. */
    public record RenewalPlace(AccountId by, long number) {}

    long size(StateReader state) {
        return count.get(state).orElse(0L);
    }

    long addReceipt(CallContext context, long anchor, Stamp stamp) {
        long number = size(context);
        append(context, new Entry(number, Optional.of(anchor), 0, stamp, context.sender()));
        receipts.put(context, new ReceiptPlace(anchor, number), true);
        return number;
    }

    long addRenewal(CallContext context, long renews, Stamp stamp) {
        long number = size(context);
        append(context, new Entry(number, Optional.empty(), renews, stamp, context.sender()));
        renewals.put(context, new RenewalPlace(context.sender(), number), true);
        renewers.put(context, context.sender(), true);
        return number;
    }

    List<Long> covering(Anchors.Covering query, StateReader state) throws ContractRevert {
        ReceiptPlace after = new ReceiptPlace(query.height(), Long.MAX_VALUE);
        if (query.after().isPresent()) {
            long number = query.after().orElseThrow();
            Optional<Long> anchor = entries.get(state, number).flatMap(Entry::anchor);
            if (anchor.filter(size -> size > query.height()).isEmpty()) {
                throw new ContractRevert(new Anchors.OutsideLog(size(state)));
            }
            after = new ReceiptPlace(anchor.orElseThrow(), number);
        }
        return receipts.entries(state).after(after).first(Anchors.MAX_NUMBERS).stream()
                .map(receipt -> receipt.key().number())
                .toList();
    }

    List<AccountId> renewers(StateReader state) {
        return renewers.entries(state).first(Anchors.MAX_NUMBERS).stream()
                .map(renewer -> renewer.key())
                .toList();
    }

    List<Long> renewalsAfter(Anchors.RenewalsAfter query, StateReader state) {
        return renewals
                .entries(state)
                .under(query.by())
                .after(new RenewalPlace(query.by(), query.number()))
                .first(Anchors.MAX_NUMBERS)
                .stream()
                .map(renewal -> renewal.key().number())
                .toList();
    }

    /** RFC 6962, section 2.1.1, from the root down to the leaf. */
    Anchors.LogPath path(Anchors.PathOf query, StateReader state) throws ContractRevert {
        if (query.number() < 0 || query.number() >= query.count() || query.count() > size(state)) {
            throw new ContractRevert(new Anchors.OutsideLog(size(state)));
        }
        List<Hash> path = new ArrayList<>();
        long from = 0;
        long to = query.count();
        while (to - from > 1) {
            long split = from + powerOfTwoUpTo(to - from - 1);
            if (query.number() < split) {
                path.add(0, root(state, split, to));
                to = split;
            } else {
                path.add(0, root(state, from, split));
                from = split;
            }
        }
        return new Anchors.LogPath(root(state, 0, query.count()), path);
    }

    private void append(CallContext context, Entry entry) {
        long size = entry.number() + 1;
        entries.put(context, entry.number(), entry);
        count.set(context, size);
        Hash hash = leafHash(entry.stamp().evidence());
        subtrees.put(context, new Subtree(entry.number(), 1), hash);
        for (long leaves = 2; size % leaves == 0; leaves *= 2) {
            hash = nodeHash(root(context, size - leaves, size - leaves / 2), hash);
            subtrees.put(context, new Subtree(size - leaves, leaves), hash);
        }
    }

    private Hash root(StateReader state, long from, long to) {
        long leaves = powerOfTwoUpTo(to - from);
        Hash complete = subtrees.get(state, new Subtree(from, leaves)).orElseThrow();
        return from + leaves == to ? complete : nodeHash(complete, root(state, from + leaves, to));
    }

    private static long powerOfTwoUpTo(long limit) {
        long power = 1;
        while (power <= limit / 2) {
            power *= 2;
        }
        return power;
    }

    private static Hash leafHash(Bytes leaf) {
        return Sha256.hash(new CanonicalWriter(1 + leaf.size()).u8(0).raw(leaf).toBytes());
    }

    private static Hash nodeHash(Hash left, Hash right) {
        return Sha256.hash(new CanonicalWriter(1 + 2 * Hash.SIZE)
                .u8(1)
                .hash(left)
                .hash(right)
                .toBytes());
    }
}
