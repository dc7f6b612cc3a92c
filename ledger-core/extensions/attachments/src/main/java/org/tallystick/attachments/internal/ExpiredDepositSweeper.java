package org.tallystick.attachments.internal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Erases deposits that have expired or were withdrawn on-chain. Both the {@link CustodianClock} and the time of a final
 * block must have passed the expiry, so one wrong clock cannot lose data. Rounds must not overlap.
 */
final class ExpiredDepositSweeper {

    /** On an idle ledger, the node triggers a block to establish that a deposit has expired. */
    private static final RateLimit TIME_BLOCK_LIMIT =
            RateLimit.of(1, Duration.ofMinutes(10)).withBurst(10);

    private static final Duration PAUSE_AFTER_TIME_BLOCK = Duration.ofSeconds(1);

    /** Limits the work per round, so that the next erasure is not delayed. */
    private static final int MAX_PAGES_OF_WITHDRAWALS = 50;

    /** A no-op call. */
    private static final Confirm TIME_BLOCK = new Confirm(0, Hash.ZERO);

    private final AttachmentLink link;
    private final CustodianRuntime runtime;
    private final AttachmentRegistryClient registry;
    private final SealedFiles files;
    private final CustodianClock clock;
    private final UnreferencedDeposits unreferenced;
    private final RateLimiter timeBlocks = new RateLimiter(TIME_BLOCK_LIMIT);
    private final RestoreGracePeriod gracePeriod;

    /** Withdrawn deposits, retained until their expiry because a transfer may still be in flight. Bounded by the on-chain rows. */
    private final Map<Hash, Instant> withdrawn = new HashMap<>();

    /** Files that were found without an entry in a grace period, and are neither erased nor registered yet. */
    private final Set<Hash> rolledBack = new HashSet<>();

    private long withdrawalsRead; // the number of the last withdrawal read
    private volatile int rolledBackCount;

    ExpiredDepositSweeper(CustodianContext parts, UnreferencedDeposits unreferenced) {
        this.link = parts.link();
        this.runtime = parts.runtime();
        this.registry = parts.registry();
        this.files = parts.files();
        this.clock = parts.clock();
        this.unreferenced = unreferenced;
        this.gracePeriod = new RestoreGracePeriod(runtime::nanoTime);
    }

    /** Suspends erasure for an hour: the ledger may have lost some files' entries, which a newer backup may still contain. */
    void startGracePeriod() {
        gracePeriod.grant();
    }

    /** Rereads all withdrawals after the node's chain has been replaced. */
    void reset() {
        withdrawalsRead = 0;
        withdrawn.clear();
        rolledBack.clear();
    }

    /** Thread-safe. */
    List<String> warnings() {
        int count = rolledBackCount;
        return count == 0
                ? List.of()
                : List.of("The ledger seems to have been rolled back, and does not name " + count
                        + " of this node's attachments."
                        + " They are destroyed within an hour, or at the next start. To keep them, stop the node now"
                        + " and restore a later backup.");
    }

    /** Erases expired deposits. Call only while the node is in sync and has read all entries. */
    CompletableFuture<Void> sweep() throws IOException {
        long overdueBefore =
                clock.elapsed().minus(AttachmentsContract.DEPOSIT_TTL).toEpochMilli();
        long blockTime = link.head().timestamp().toEpochMilli();
        List<Hash> expiredDeposits = new ArrayList<>();
        boolean needsLaterBlock = false;
        for (Hash commitment : unreferenced.all()) {
            long validUntil = files.find(commitment).map(SealedFile::validUntil).orElse(0L);
            if (validUntil >= overdueBefore) {
                continue;
            }
            if (validUntil >= blockTime) {
                needsLaterBlock = true;
            } else if (registry.entry(commitment).isEmpty()) {
                expiredDeposits.add(commitment);
            } else {
                unreferenced.remove(commitment);
            }
        }
        boolean isReprieved = gracePeriod.isActive(); // last, since restoring a file from the mirror starts it
        if (isReprieved) {
            rolledBack.addAll(expiredDeposits);
            rolledBack.addAll(unreferenced.found());
        } else {
            files.erase(expiredDeposits);
            expiredDeposits.forEach(unreferenced::remove);
        }
        eraseWithdrawn();
        rolledBack.retainAll(unreferenced.all());
        rolledBackCount = rolledBack.size();
        if (needsLaterBlock && timeBlocks.tryAcquire(1, runtime.nanoTime())) {
            return registry.call(TIME_BLOCK).thenCompose(block -> runtime.delay(PAUSE_AFTER_TIME_BLOCK));
        }
        return IoFutures.done();
    }

    /** Needs no grace period: a deposit withdrawn in this history had no entry to lose. */
    private void eraseWithdrawn() throws IOException {
        for (int page = 0;
                page < MAX_PAGES_OF_WITHDRAWALS && !unreferenced.all().isEmpty();
                page++) {
            List<Withdrawal> more = registry.withdrawalsAfter(withdrawalsRead);
            if (more.isEmpty()) {
                break;
            }
            more.forEach(withdrawal -> withdrawn.put(withdrawal.commitment(), withdrawal.validUntil()));
            withdrawalsRead = more.get(more.size() - 1).number();
        }
        List<Hash> here =
                unreferenced.all().stream().filter(withdrawn::containsKey).toList();
        files.erase(here);
        here.forEach(unreferenced::remove);
        Instant blockTime = link.head().timestamp();
        withdrawn.values().removeIf(blockTime::isAfter);
    }
}
