package org.tallystick.internal.client.remote;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.client.RetryDelays;
import org.tallystick.model.Hash;
import org.tallystick.support.Backoff;

/** A client's read position: a final block of one ledger. Its text form is the same in all clients, and opaque to applications. */
public record PositionToken(Hash chainId, long height, Hash block) {
    private static final Pattern TEXT =
            Pattern.compile("(?<chain>[0-9a-f]{64})-(?<height>0|[1-9][0-9]{0,17})-(?<block>[0-9a-f]{64})");
    private static final Backoff POLLING = new Backoff(Duration.ofMillis(10), Duration.ofMillis(250));

    public static PositionToken of(Hash chainId, BlockRef block) {
        return new PositionToken(chainId, block.height(), block.hash());
    }

    /**
     * Parses the output of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed, or belongs to another ledger
     */
    public static PositionToken parse(String text, Hash chainId) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "this is not a position token; pass one unchanged, as a client or a gateway has returned it");
        }
        Hash named = Hash.fromHex(parts.group("chain"));
        if (!named.equals(chainId)) {
            throw new IllegalArgumentException(
                    "the position token belongs to the ledger " + named + ", not " + chainId);
        }
        return new PositionToken(chainId, Long.parseLong(parts.group("height")), Hash.fromHex(parts.group("block")));
    }

    public ChainCursor cursor() {
        return ChainCursor.after(height, block);
    }

    /**
     * Polls until a node has this block; see {@link org.tallystick.api.LedgerClient#awaitPosition} for the failures.
     *
     * @param check compares the {@link #cursor} with the node's chain
     */
    public CompletableFuture<Void> await(
            Supplier<CompletableFuture<ChainCursor.Status>> check, RetryDelays delays, Duration timeout) {
        return poll(check, delays, delays.runtime().nanoTime() + timeout.toNanos(), 1);
    }

    private CompletableFuture<Void> poll(
            Supplier<CompletableFuture<ChainCursor.Status>> check,
            RetryDelays delays,
            long deadlineNanos,
            int attempt) {
        return check.get().thenCompose(status -> {
            if (status.isOnChain()) {
                return CompletableFuture.completedFuture(null);
            } else if (status != ChainCursor.Status.AHEAD || delays.runtime().nanoTime() - deadlineNanos >= 0) {
                return CompletableFuture.failedFuture(failure(status));
            }
            return delays.after(POLLING.delay(attempt))
                    .thenCompose(isOpen -> isOpen
                            ? poll(check, delays, deadlineNanos, attempt + 1)
                            : CompletableFuture.failedFuture(new LedgerClosedException()));
        });
    }

    private RuntimeException failure(ChainCursor.Status status) {
        if (status == ChainCursor.Status.AHEAD) {
            return new LedgerBusyException("it has not reached block " + height + " of the position token");
        }
        String cause = status == ChainCursor.Status.DIVERGED
                ? "is not in this ledger's history, which a restore or a recovery has changed"
                : "cannot be compared, because the node has skipped it with a snapshot";
        return new HistoryMismatchException(
                "block " + height + " of the position token " + cause + "; get a new token, or use a read barrier");
    }

    @Override
    public String toString() {
        return chainId.toHex() + "-" + height + "-" + block.toHex();
    }
}
