package org.tallystick.node.cluster;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.internal.client.StoredHead;

/**
 * A node's sync progress. A node in a child JVM reports it to its parent as a line of text.
 *
 * @param height of its last final block; -1 while it is starting
 * @param head the hash of that block, in hexadecimal
 * @param running whether it is synchronized and calls can become final
 * @param health the code of its health, for messages
 */
record NodeProgress(long height, String head, boolean running, String health) {
    static final NodeProgress STARTING = new NodeProgress(-1, "", false, "STARTING");

    /** Distinguishes progress lines from the output of contracts and libraries. */
    private static final String MARKER = "tallystick-progress";

    private static final int FIELD_COUNT = 5;

    static NodeProgress of(Ledger ledger) {
        Health health = ledger.health();
        BlockRef head = StoredHead.of(ledger);
        return new NodeProgress(
                head.height(),
                head.hash().toHex(),
                health.isRunning(),
                health.state().name());
    }

    /** Returns empty for any other line, and for a line truncated before its last field. */
    static Optional<NodeProgress> parse(String line) {
        String[] words = line.split(" ", FIELD_COUNT);
        if (words.length < FIELD_COUNT || !words[0].equals(MARKER)) {
            return Optional.empty();
        }
        return Optional.of(
                new NodeProgress(Long.parseLong(words[1]), words[2], Boolean.parseBoolean(words[3]), words[4]));
    }

    static boolean haveTheSameHead(List<NodeProgress> nodes) {
        return !nodes.contains(STARTING)
                && nodes.stream().map(NodeProgress::head).distinct().count() == 1;
    }

    String toLine() {
        return MARKER + " " + height + " " + head + " " + running + " " + health;
    }

    @Override
    public String toString() {
        return height < 0 ? health : health + " at height " + height;
    }
}
