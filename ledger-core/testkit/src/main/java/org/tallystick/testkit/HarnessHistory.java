package org.tallystick.testkit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.AsOf;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyChange.Origin;
import org.tallystick.api.KeyHistory;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The history of the keys of a {@link ContractTestHarness}, in memory. A cursor is the number of older changes. Not thread-safe. */
final class HarnessHistory {
    private final Map<Hash, List<KeyChange<Bytes>>> oldestFirstByKey = new HashMap<>();
    private final List<Hash> keysInOrder = new ArrayList<>();

    /** Adds the writes of a block with one transaction. */
    void addBlock(List<KeyWrite> writes, EncodedTransaction transaction, long height, Instant time) {
        Map<Hash, Optional<Bytes>> ofTransaction = new HashMap<>();
        Map<Hash, Optional<Bytes>> ofBlock = new HashMap<>();
        writes.forEach(write -> (write.position() == 0 ? ofTransaction : ofBlock).put(write.key(), write.value()));
        ofTransaction.forEach((key, value) -> add(
                key,
                new KeyChange<>(
                        value,
                        Origin.TRANSACTION,
                        Optional.of(transaction.id()),
                        Optional.of(transaction.transaction().body().sender()),
                        height,
                        time)));
        ofBlock.forEach((key, value) ->
                add(key, new KeyChange<>(value, Origin.BLOCK, Optional.empty(), Optional.empty(), height, time)));
    }

    /** Adds writes that the harness makes itself. */
    void addWithoutTransaction(Map<HashedKey, Optional<Bytes>> changes, long height, Instant time) {
        Origin origin = height == 0 ? Origin.GENESIS : Origin.BLOCK;
        for (KeyWrite write : KeyWrite.allOf(changes, 0)) {
            add(write.key(), new KeyChange<>(write.value(), origin, Optional.empty(), Optional.empty(), height, time));
        }
    }

    private void add(Hash key, KeyChange<Bytes> change) {
        oldestFirstByKey.computeIfAbsent(key, unused -> new ArrayList<>()).add(change);
        keysInOrder.add(key);
    }

    /** Moves the changes of setup calls into the block to which the harness has returned, so that heights never decrease. */
    void rewind(long height, Instant time) {
        Map<Hash, Integer> movedByKey = new HashMap<>();
        for (int i = keysInOrder.size() - 1; i >= 0; i--) {
            List<KeyChange<Bytes>> changes = oldestFirstByKey.get(keysInOrder.get(i));
            int index = changes.size() - movedByKey.merge(keysInOrder.get(i), 1, Integer::sum);
            KeyChange<Bytes> change = changes.get(index);
            if (change.height() <= height && !change.time().isAfter(time)) {
                return;
            }
            changes.set(
                    index,
                    new KeyChange<>(
                            change.value(), change.origin(), change.transaction(), change.sender(), height, time));
        }
    }

    Optional<Bytes> valueAsOf(StateKey key, AsOf asOf) {
        return oldestFirstByKey.getOrDefault(key.hash(), List.of()).stream()
                .filter(change -> change.height() <= asOf.height().orElse(Long.MAX_VALUE))
                .filter(change -> !change.time().isAfter(asOf.time().orElse(Instant.MAX)))
                .reduce((older, newer) -> newer)
                .flatMap(KeyChange::value);
    }

    KeyHistory<Bytes> page(StateKey key, Optional<String> after, int limit) {
        List<KeyChange<Bytes>> all = oldestFirstByKey.getOrDefault(key.hash(), List.of());
        if (after.isPresent() && (!after.get().matches("[0-9]{1,9}") || Integer.parseInt(after.get()) > all.size())) {
            throw new IllegalArgumentException("after must be the value of next from the previous page");
        }
        int end = after.map(Integer::parseInt).orElse(all.size());
        int start = Math.max(0, end - limit);
        List<KeyChange<Bytes>> changes = new ArrayList<>(all.subList(start, end));
        Collections.reverse(changes);
        return new KeyHistory<>(changes, start == 0 ? Optional.empty() : Optional.of(Integer.toString(start)), 0);
    }
}
