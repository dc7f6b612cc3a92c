package org.tallystick.gateway.internal.response;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Hash;

/**
 * A client's position in a stream or list: a {@link ChainCursor} with a message index, a text form, and HTTP errors.
 *
 * @param height of the block that has the next message
 * @param index of the next message in that block
 * @param seen the hash of that block, or of its parent if the index is 0; empty for a client that starts at a height
 *     of its choice
 */
public record ChainPosition(long height, int index, Optional<Hash> seen) {
    private static final Pattern TEXT =
            Pattern.compile("(?<height>[0-9]{1,18})(?:\\.(?<index>[0-9]{1,9})\\.(?<hash>[0-9a-f]{64}))?");

    /** The start of a block, in whatever history the node has. */
    public static ChainPosition startOf(long height) {
        return new ChainPosition(height, 0, Optional.empty());
    }

    /** The position between a block and the next. */
    public static ChainPosition after(long height, Hash hash) {
        return new ChainPosition(height + 1, 0, Optional.of(hash));
    }

    public static ChainPosition after(BlockRef block) {
        return after(block.height(), block.hash());
    }

    /** Parses the output of {@link #toString}. */
    public static ChainPosition parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "a position must be HEIGHT, or HEIGHT.INDEX.HASH as returned by the gateway");
        }
        long height = Long.parseLong(parts.group("height"));
        if (parts.group("hash") == null) {
            return startOf(height);
        }
        Hash seen = Hash.fromHex(parts.group("hash"));
        return new ChainPosition(height, Integer.parseInt(parts.group("index")), Optional.of(seen));
    }

    /**
     * Returns the error for a client that has seen a later block than this node, as can happen behind a load balancer.
     *
     * @param subject what is behind, such as "this node"
     */
    public static HttpProblem behind(String subject, long height, long seenByClient) {
        return new HttpProblem(
                ProblemType.BEHIND,
                subject + " is at block " + height + ", and the client has seen block " + seenByClient
                        + "; if this persists, the ledger was restored and has lost that block");
    }

    /**
     * Throws BEHIND unless the node has reached a height. A node that is in sync says so in a header, from which the remote
     * client can tell a lagging node from a false height.
     */
    public static void requireHeight(Ledger ledger, long seenByClient) {
        long height = ledger.head().height();
        if (seenByClient > height) {
            HttpProblem problem = behind("this node", height, seenByClient);
            throw ledger.health().isRunning()
                    ? problem.withHeader(WireCodec.SYNCED_HEIGHT_HEADER, Long.toString(height))
                    : problem;
        }
    }

    /** The height of the block whose hash is {@link #seen}. */
    public long seenHeight() {
        return index == 0 ? height - 1 : height;
    }

    private ChainCursor cursor() {
        return seen.map(hash -> ChainCursor.after(seenHeight(), hash)).orElseGet(() -> ChainCursor.startAt(height));
    }

    /** Throws LOST_HISTORY unless this position is consistent with the given hashes of the block at its height. */
    public void requireLeadsInto(Hash parent, Hash hash) {
        if (cursor().conflictsWith(height, hash, parent)) {
            throw lostHistory(index == 0 ? parent : hash);
        }
    }

    /** Throws if the node's head shows that it has not reached this position, or has a different history. */
    public void requireConsistentWith(BlockRef head) {
        ChainCursor.Status status = cursor().check(head);
        if (status == ChainCursor.Status.AHEAD && seen.isPresent()) { // a bare height may be in the future
            throw behind("this node", head.height(), seenHeight());
        } else if (status == ChainCursor.Status.DIVERGED) {
            throw lostHistory(head.hash());
        }
    }

    /** Throws BEHIND, LOST_HISTORY or PRUNED unless the node has the history of this position. May read the store. */
    public void requireOn(Ledger ledger) {
        requireConsistentWith(ledger.head());
        if (seen.isPresent()) {
            ChainCursor actual = ChainCursor.find(ledger, seenHeight())
                    .join()
                    .orElseThrow(() -> HttpProblem.pruned(
                            "block " + seenHeight() + " is not known here; start again without a position"));
            if (!actual.equals(cursor())) {
                throw lostHistory(actual.hash().orElseThrow());
            }
        }
    }

    private HttpProblem lostHistory(Hash actual) {
        return new HttpProblem(
                ProblemType.LOST_HISTORY,
                "block " + seenHeight() + " is " + actual + " here, not " + seen.orElseThrow()
                        + ": the ledger was restored or recovered, or this is another ledger."
                        + " Discard what was derived from the lost blocks, and read again");
    }

    @Override
    public String toString() {
        return height + seen.map(hash -> "." + index + "." + hash).orElse("");
    }
}
