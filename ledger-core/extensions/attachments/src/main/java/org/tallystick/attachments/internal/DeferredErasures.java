package org.tallystick.attachments.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.model.Hash;

/**
 * The stored files that an active order names, but whose {@linkplain ErasureDeadlines deadline} has not passed. Not thread-safe,
 * except for {@link #warnings}.
 */
final class DeferredErasures {

    /** Clocks differ by seconds, which is not worth a warning. */
    private static final Duration SILENT_WAIT = Duration.ofHours(1);

    private record Deferral(long turn, String code, Instant deadline) {}

    private final Set<String> declaredCodes;
    private final Map<Hash, Deferral> files = new HashMap<>();
    private long releasedTurn; // the operator has released the orders up to this one
    private volatile List<String> warnings = List.of();

    DeferredErasures(Set<String> declaredCodes) {
        this.declaredCodes = declaredCodes;
    }

    /** Of several orders for a file, the first holds up the progress, and the earliest deadline counts. */
    void add(Hash commitment, ErasureOrder order, Instant deadline) {
        String code = new StoreLossException("an erasure is early", "order " + order.turnHash()).code();
        if (declaredCodes.contains(code)) {
            releasedTurn = Math.max(releasedTurn, order.turn());
        }
        files.merge(
                commitment,
                new Deferral(order.turn(), code, deadline),
                (first, later) -> new Deferral(
                        first.turn(), first.code(), CustodianClock.earlier(first.deadline(), later.deadline())));
    }

    /** Returns the files that may be destroyed at this time. */
    List<Hash> dueAt(Instant now) {
        return files.entrySet().stream()
                .filter(file -> file.getValue().turn() <= releasedTurn
                        || !file.getValue().deadline().isAfter(now))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Removes the files that were destroyed, and reports the others. */
    void remove(List<Hash> erased, Instant now) {
        erased.forEach(files::remove);
        Instant silentUntil = now.plus(SILENT_WAIT);
        if (files.values().stream().noneMatch(file -> file.deadline().isAfter(silentUntil))) {
            warnings = List.of();
            return;
        }
        Deferral last = files.values().stream()
                .max(Comparator.comparingLong(Deferral::turn))
                .orElseThrow();
        warnings = List.of("The ledger has ordered the erasure of " + files.size() + " attachments whose retention or"
                + " cancellation period has not ended by this node's clock. The node keeps their files until then, and"
                + " confirms no later erasure. Check the clock. If ledger time has jumped ahead, restore a backup from"
                + " before the jump to read them again. To destroy them now, start the node with the setting"
                + " declare-loss=" + last.code() + " (in Java: LedgerBuilder.declareLoss).");
    }

    /** Returns the last order before the first one that still has a file; {@link Long#MAX_VALUE} if none has. */
    long lastCompleteTurn() {
        return files.values().stream().mapToLong(file -> file.turn() - 1).min().orElse(Long.MAX_VALUE);
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    void clear() {
        files.clear();
        releasedTurn = 0;
        warnings = List.of();
    }

    List<String> warnings() {
        return warnings;
    }
}
