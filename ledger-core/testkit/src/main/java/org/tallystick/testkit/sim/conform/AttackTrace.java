package org.tallystick.testkit.sim.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.MessageItem;

/** What happened in an attack, as the rows of a sequence diagram. Messages without a step are left out. Not thread-safe. */
final class AttackTrace {

    /** One row of the diagram. */
    sealed interface Row {
        long time();
    }

    /**
     * A message, or its late delivery.
     *
     * @param arrivals whether each receiver has got it with normal latency
     */
    record Arrow(long time, AttackMessage message, boolean isLate, Map<AttackNode, Boolean> arrivals) implements Row {}

    /** An event on one node, which may concern a block. */
    record Note(long time, AttackNode node, String text, Optional<Hash> block) implements Row {}

    private final LongSupplier clock;
    private final List<Row> rows = new ArrayList<>();
    private final IdentityHashMap<AttackMessage, Arrow> arrows = new IdentityHashMap<>();

    AttackTrace(LongSupplier clock) {
        this.clock = clock;
    }

    void sent(AttackMessage message, AttackNode to) {
        if (message.step().isPresent()) {
            arrows.computeIfAbsent(message, unused -> addArrow(message, false))
                    .arrivals()
                    .put(to, false);
        }
    }

    void delivered(AttackMessage message, AttackNode to, boolean isLate) {
        if (message.step().isPresent()) {
            (isLate ? addArrow(message, true) : arrows.get(message)).arrivals().put(to, true);
        }
    }

    void note(AttackNode node, String text, Optional<Hash> block) {
        rows.add(new Note(clock.getAsLong(), node, text, block));
    }

    private Arrow addArrow(AttackMessage message, boolean isLate) {
        Arrow arrow = new Arrow(clock.getAsLong(), message, isLate, new LinkedHashMap<>());
        rows.add(arrow);
        return arrow;
    }

    /** Returns the rows without the retransmissions that reached nobody. Consecutive rows of one message are merged. */
    List<Row> condensedRows() {
        List<Row> condensed = new ArrayList<>();
        Map<AttackNode, Set<MessageItem>> sentItems = new HashMap<>();
        for (Row row : rows) {
            if (row instanceof Arrow arrow && !arrow.message().items().isEmpty()) {
                MessageItem main = arrow.message().items().get(0);
                boolean isNew = sentItems
                                .computeIfAbsent(arrow.message().sender(), sender -> new HashSet<>())
                                .add(main)
                        && (main.signer().isPresent() || arrow.message().hasBlock());
                if (!isNew && !arrow.arrivals().containsValue(true)) {
                    continue;
                }
                if (!condensed.isEmpty()
                        && condensed.get(condensed.size() - 1) instanceof Arrow last
                        && isSame(last, arrow)) {
                    last.arrivals().putAll(arrow.arrivals());
                    continue;
                }
            }
            condensed.add(row);
        }
        return condensed;
    }

    private static boolean isSame(Arrow one, Arrow other) {
        return one.time() == other.time()
                && one.isLate() == other.isLate()
                && one.message().sender().index() == other.message().sender().index()
                && one.message().items().equals(other.message().items());
    }
}
