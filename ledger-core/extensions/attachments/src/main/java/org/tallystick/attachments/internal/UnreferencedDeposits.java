package org.tallystick.attachments.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

/**
 * The attachments that this node stores but has not yet seen in the register, and the quotas that bound them. Thread-safe.
 *
 * <p>A sender first deposits an attachment with its custodians, and then sends a call that names it by its commitment (a hash).
 * Once that call is final, the register has an entry, and {@link AttachmentRegistryScanner} removes the deposit from this set. If no
 * such call comes in time, or the sender withdraws the deposit, {@link ExpiredDepositSweeper} erases the file.
 */
final class UnreferencedDeposits {

    static final int MAX_FILES_PER_ACCOUNT = 500;

    private static final long MAX_BYTES_PER_ACCOUNT = 128L << 20;

    /** A node's quota, as a multiple of the per-account quota. */
    private static final int ACCOUNT_QUOTAS_PER_NODE = 8;

    /** The depositing account and the node it used. */
    record Origin(NodeId node, AccountId sender) {}

    private final SealedFiles files;

    /** Keyed by commitment. Files found by {@link #addAllFiles} have no known origin and do not count against any quota. */
    private final Map<Hash, Optional<Origin>> origins = new ConcurrentHashMap<>();

    UnreferencedDeposits(SealedFiles files) {
        this.files = files;
        addAllFiles();
    }

    /** Treats every stored file as unreferenced until the scanner has read its registry entry. */
    void addAllFiles() {
        files.all().forEach(this::addFound);
    }

    /** Adds a file of unknown origin. */
    void addFound(Hash commitment) {
        origins.putIfAbsent(commitment, Optional.empty());
    }

    void add(Hash commitment, Origin origin) {
        origins.putIfAbsent(commitment, Optional.of(origin));
    }

    /** Removes an attachment that a final call has referenced, or whose file has been erased. */
    void remove(Hash commitment) {
        origins.remove(commitment);
    }

    /** A live view. */
    Set<Hash> all() {
        return Collections.unmodifiableSet(origins.keySet());
    }

    /** Returns the files of unknown origin. */
    List<Hash> found() {
        return origins.entrySet().stream()
                .filter(deposit -> deposit.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Throws {@link LedgerBusyException} if the account or its node has used up its quota. */
    void requireQuota(Origin origin) {
        if (isUsedUp(origin::equals, 1)
                || isUsedUp(other -> other.node().equals(origin.node()), ACCOUNT_QUOTAS_PER_NODE)) {
            throw new LedgerBusyException(
                    "an account may have 500 attachments and 128 MiB that no final call names, and a node eight times as much");
        }
    }

    private boolean isUsedUp(Predicate<Origin> counts, long accounts) {
        LongSummaryStatistics sizes = origins.entrySet().stream()
                .filter(deposit -> deposit.getValue().filter(counts).isPresent())
                .flatMap(deposit -> files.find(deposit.getKey()).stream())
                .mapToLong(SealedFile::size)
                .summaryStatistics();
        return sizes.getCount() >= accounts * MAX_FILES_PER_ACCOUNT
                || sizes.getSum() >= accounts * MAX_BYTES_PER_ACCOUNT;
    }

    /** How long the oldest deposit has waited for its call; zero if there is none. */
    Duration oldestAge(Instant now) {
        long validUntilIfNew = now.plus(AttachmentsContract.DEPOSIT_TTL).toEpochMilli();
        long earliestValidUntil = origins.keySet().stream()
                .flatMap(commitment -> files.find(commitment).stream())
                .mapToLong(SealedFile::validUntil)
                .reduce(validUntilIfNew, Math::min);
        return Duration.ofMillis(validUntilIfNew - earliestValidUntil);
    }
}
