package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.attachments.AttachmentsContract.Withdrawal;
import org.tallystick.model.Hash;

/**
 * Erases the deposits that no call can name any more: they have lapsed, or their depositor has withdrawn them on the ledger. This
 * node's clock says when to look, but only the time of a final block decides: a wrong clock here must lose nothing. One round at a time.
 */
final class LapsedDepositSweeper {

    /** On a quiet ledger the node causes a block to learn that a deposit has lapsed. */
    private static final int TIME_BLOCKS_AT_ONCE = 10;

    private static final Duration TIME_BLOCK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration PAUSE_AFTER_TIME_BLOCK = Duration.ofSeconds(1);

    /** Bounds a round, so that the next erasure need not wait. */
    private static final int MAX_PAGES_OF_WITHDRAWALS = 50;

    /** A call that changes nothing. */
    private static final Confirm TIME_BLOCK = new Confirm(0, Hash.ZERO);

    private final AttachmentLink link;
    private final HolderRuntime runtime;
    private final RegisterClient register;
    private final SealedFiles files;
    private final UnnamedDeposits unnamed;
    private final CallAllowance timeBlocks;
    private final Reprieve reprieve;

    /** Each with its end. It is kept until then, as a copy can still be under way. The ledger has a row for each, which bounds this. */
    private final Map<Hash, Instant> withdrawn = new HashMap<>();

    private long withdrawalsRead; // the number of the last one
    private volatile int reprieved; // the files that the last round would otherwise have erased

    LapsedDepositSweeper(
            AttachmentLink link,
            HolderRuntime runtime,
            RegisterClient register,
            SealedFiles files,
            UnnamedDeposits unnamed) {
        this.link = link;
        this.runtime = runtime;
        this.register = register;
        this.files = files;
        this.unnamed = unnamed;
        this.timeBlocks = new CallAllowance(TIME_BLOCKS_AT_ONCE, TIME_BLOCK_INTERVAL, runtime::nanoTime);
        this.reprieve = new Reprieve(runtime::nanoTime);
    }

    /** Erases nothing for an hour: the ledger may have lost the entries of some files, and a later backup may still have them. */
    void reprieve() {
        reprieve.grant();
    }

    /** Reads all withdrawals again, as the node's chain has been replaced. */
    void startOver() {
        withdrawalsRead = 0;
        withdrawn.clear();
    }

    /** For any thread. */
    List<String> warnings() {
        int count = reprieved;
        return count == 0
                ? List.of()
                : List.of("The ledger seems to have been set back, and does not name " + count
                        + " of this node's attachments."
                        + " They are destroyed within an hour, or at the next start. To keep them, stop the node now"
                        + " and restore a later backup.");
    }

    /** Only while the node is current and has read all entries. */
    CompletableFuture<Void> sweep() throws IOException {
        long overdueBefore = link.now().minus(AttachmentsContract.DEPOSIT_TIME).toEpochMilli();
        long blockTime = link.head().timestamp().toEpochMilli();
        List<Hash> lapsed = new ArrayList<>();
        boolean needsLaterBlock = false;
        boolean isReprieved = reprieve.lasts();
        for (Hash commitment : unnamed.all()) {
            long validUntil = files.find(commitment).map(SealedFile::validUntil).orElse(0L);
            if (validUntil >= overdueBefore) {
                continue;
            }
            if (validUntil >= blockTime) {
                needsLaterBlock = true;
            } else if (register.entry(commitment).isEmpty()) {
                lapsed.add(commitment);
            } else {
                unnamed.remove(commitment);
            }
        }
        reprieved = isReprieved ? lapsed.size() : 0;
        if (!isReprieved) {
            files.erase(lapsed);
            lapsed.forEach(unnamed::remove);
        }
        eraseWithdrawn();
        if (needsLaterBlock && timeBlocks.tryTake()) {
            return register.call(TIME_BLOCK).thenCompose(block -> runtime.delay(PAUSE_AFTER_TIME_BLOCK));
        }
        return Steps.done();
    }

    /** Needs no reprieve: a deposit that is withdrawn in this history had no entry to lose. */
    private void eraseWithdrawn() throws IOException {
        for (int page = 0; page < MAX_PAGES_OF_WITHDRAWALS && !unnamed.all().isEmpty(); page++) {
            List<Withdrawal> more = register.withdrawalsAfter(withdrawalsRead);
            if (more.isEmpty()) {
                break;
            }
            more.forEach(withdrawal -> withdrawn.put(withdrawal.commitment(), withdrawal.validUntil()));
            withdrawalsRead = more.get(more.size() - 1).number();
        }
        List<Hash> here = unnamed.all().stream().filter(withdrawn::containsKey).toList();
        files.erase(here);
        here.forEach(unnamed::remove);
        Instant blockTime = link.head().timestamp();
        withdrawn.values().removeIf(blockTime::isAfter);
    }
}
