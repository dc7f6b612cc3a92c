package org.tallystick.gateway.internal.response;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;

/**
 * A client's cursor in the chain. A restore or recovery can put different blocks at the same heights, so a position includes
 * the hash of the last block that the client has seen, which commits to all earlier blocks.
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
                HttpStatus.SERVICE_UNAVAILABLE,
                "BEHIND",
                subject + " is at block " + height + ", and the client has seen block " + seenByClient
                        + "; if this persists, the ledger was restored and has lost that block");
    }

    /** The height of the block whose hash is {@link #seen}. */
    public long seenHeight() {
        return index == 0 ? height - 1 : height;
    }

    /** Throws LOST_HISTORY unless this position is consistent with the given hashes of the block at its height. */
    public void requireLeadsInto(Hash parent, Hash hash) {
        requireSeen(index == 0 ? parent : hash);
    }

    /** Throws if the node's head shows that it has not reached this position, or has a different history. */
    public void requireConsistentWith(BlockRef head) {
        if (seen.isPresent() && seenHeight() > head.height()) {
            throw behind("this node", head.height(), seenHeight());
        } else if (seenHeight() == head.height()) {
            requireSeen(head.hash());
        }
    }

    /** Throws BEHIND, LOST_HISTORY or PRUNED unless the node has the history of this position. May read the store. */
    public void requireOn(Ledger ledger) {
        BlockRef head = ledger.head();
        requireConsistentWith(head);
        if (seen.isPresent() && seenHeight() < head.height()) {
            Optional<Hash> actual = ledger.chain().blockHash(seenHeight()).join();
            if (actual.isEmpty()) {
                throw HttpProblem.pruned(
                        "block " + seenHeight() + " is not known here; start again without a position");
            }
            requireSeen(actual.get());
        }
    }

    private void requireSeen(Hash actual) {
        if (seen.isPresent() && !seen.get().equals(actual)) {
            throw new HttpProblem(
                    HttpStatus.CONFLICT,
                    "LOST_HISTORY",
                    "block " + seenHeight() + " is " + actual + " here, not " + seen.get()
                            + ": the ledger was restored or recovered, or this is another ledger."
                            + " Discard what was derived from the lost blocks, and read again");
        }
    }

    @Override
    public String toString() {
        return height + seen.map(hash -> "." + index + "." + hash).orElse("");
    }
}
