package org.tallystick.testkit.sim;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tallystick.api.Retention;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Checks safety invariants continuously, by observing the nodes' disk writes rather than their reports: no two nodes commit
 * different blocks at a height, no node rolls back or acknowledges an uncommitted transaction, no transaction has two
 * receipts, and no node deletes blocks, receipts or key history that its retention covers.
 */
public final class SimChecks implements SimDisk.Observer {
    private static final byte[] HEAD = Bytes.utf8("head").toArray(); // the key of the last final block in META

    private final SimScheduler scheduler;
    private final boolean[] honest;
    private final long[] persisted;
    private final Map<Long, Hash> blocks = new TreeMap<>(); // height → hash, as first committed by an honest node
    private final Map<Hash, Receipt> acknowledged = new HashMap<>(); // its order is never used
    private final List<Hash> acknowledgedInOrder = new ArrayList<>();
    private final Map<PublicKey, Integer> voters = new HashMap<>(); // looked up, never iterated
    private final List<String> violations = new ArrayList<>();
    private final long[] inBackup;
    private final BitSet joining = new BitSet(); // machines that may skip blocks
    private final boolean[] hasLostDisk;
    private final Map<Integer, Map<Long, Hash>> chains = new TreeMap<>(); // by machine, if forks are expected
    private final RetentionCheck retentionCheck = new RetentionCheck();
    private SimProbe probe;
    private SimForensics forensics;
    private final NavigableMap<Long, List<Bytes>> faultyCertificates =
            new TreeMap<>(); // certificates of faulty nodes, by height
    private boolean forked;
    private long evidenceCount;
    private long lastBlockAt;
    private long head;
    private long acknowledgedHeight; // the highest block acknowledged to a client, even by a faulty node
    private long writes;

    SimChecks(SimScheduler scheduler, boolean[] honest) {
        this.scheduler = scheduler;
        this.honest = honest.clone();
        persisted = new long[honest.length];
        inBackup = new long[honest.length];
        hasLostDisk = new boolean[honest.length];
        Arrays.fill(persisted, -1);
    }

    void setProbe(SimProbe listener) {
        probe = listener;
    }

    /** Makes a fork end the run instead of counting as a violation, because the fault threshold is exceeded. */
    public void expectForks(SimForensics listener) {
        forensics = listener;
    }

    /** Whether a fork is reported to {@link #expectForks} rather than as a violation. */
    public boolean expectsForks() {
        return forensics != null;
    }

    /** Whether an expected fork occurred: honest nodes have different blocks at the same height. */
    public boolean isForked() {
        return forked;
    }

    /** Whether two of these honest machines have committed different blocks at one height, since forks are expected. */
    boolean haveConflictingBlocks(List<Integer> machines) {
        List<Map.Entry<Long, Hash>> all = machines.stream()
                .flatMap(machine -> chains.getOrDefault(machine, Map.of()).entrySet().stream())
                .distinct()
                .toList();
        return all.stream().map(Map.Entry::getKey).distinct().count() < all.size();
    }

    /** Returns the violations so far; a run ends at the first. */
    public List<String> violations() {
        return violations;
    }

    /** The greatest height that an honest node has on disk. */
    public long head() {
        return head;
    }

    /** Nanoseconds since an honest node last committed a block. */
    public long quietFor() {
        return scheduler.now() - lastBlockAt;
    }

    /** Returns how many pieces of evidence honest nodes have stored. */
    public long evidenceCount() {
        return evidenceCount;
    }

    /** The number of durable writes by honest nodes. */
    public long writes() {
        return writes;
    }

    /** The transactions for which clients have a receipt, in order of acknowledgement. */
    public List<Hash> acknowledged() {
        return acknowledgedInOrder;
    }

    /** The receipt of an acknowledged transaction; null for any other. */
    public @Nullable Receipt receiptOf(Hash transaction) {
        return acknowledged.get(transaction);
    }

    /** Whether a machine runs the unmodified protocol. */
    public boolean isHonest(int machine) {
        return honest[machine];
    }

    /** Whether a machine has lost data that it had made durable. */
    public boolean hasLostDisk(int machine) {
        return hasLostDisk[machine];
    }

    /** The height of the last block on a machine's disk; -1 if it has none. */
    public long persisted(int machine) {
        return persisted[machine];
    }

    /** Whether the retention of a machine's node covers a block at or below that machine's head. */
    public boolean mustRetain(int machine, long height) {
        return retentionCheck.covers(machine, height, persisted[machine]);
    }

    /** Records the retention with which a machine's node starts. */
    void starting(int machine, Retention retention) {
        retentionCheck.setRetention(machine, retention);
    }

    /** Records a violation. */
    public void violation(String what) {
        violations.add(String.format(java.util.Locale.ROOT, "at %.6f s: %s", scheduler.now() / 1e9, what));
    }

    @Override
    public void journalled(int machine, List<VoteJournal.Entry> entries) {
        writes++;
    }

    @Override
    public void committed(int machine, long now, WriteBatch batch) {
        writes++;
        if (!honest[machine]) {
            recordCertificates(batch);
            return;
        }
        for (WriteBatch.Change change : batch.changes()) {
            if (change.column() == ColumnFamily.EVIDENCE) {
                onEvidence(machine, change.value());
            }
            if (forensics != null && change.column() == ColumnFamily.CERTIFICATES && change.value() != null) {
                forensics.observe(Bytes.copyOf(change.value()));
            }
            if (change.column() == ColumnFamily.HEADERS) {
                if (change.value() == null) {
                    violation("n" + machine + " deletes a header");
                } else {
                    header(machine, now, change.value(), isRepair(batch));
                }
            }
        }
        retentionCheck
                .loss(machine, batch, persisted[machine])
                .ifPresent(lost -> violation("SAFETY: n" + machine + " deletes " + lost + " at height "
                        + persisted[machine] + ", although its retention covers it"));
    }

    private void recordCertificates(WriteBatch batch) {
        if (forensics == null) {
            return;
        }
        for (WriteBatch.Change change : batch.changes()) {
            if (change.column() == ColumnFamily.CERTIFICATES && change.value() != null) {
                long height = ByteBuffer.wrap(change.key()).getLong();
                faultyCertificates
                        .computeIfAbsent(height, at -> new ArrayList<>())
                        .add(Bytes.copyOf(change.value()));
            }
        }
    }

    /**
     * Records that an honest node halted after receiving a certified block that conflicts with its own at the given height.
     * Only faulty nodes have the other branch of this fork, and one of them has its certificate.
     */
    void diverged(long height) {
        forked = true;
        faultyCertificates
                .tailMap(height, true)
                .values()
                .forEach(certificates -> certificates.forEach(forensics::observe));
    }

    /** Records which machine votes with a key. */
    void identify(PublicKey key, int machine) {
        voters.put(key, machine);
    }

    private void onEvidence(int machine, byte[] encoded) {
        Evidence evidence;
        try {
            evidence = EvidenceCodec.decode(Bytes.wrap(encoded));
        } catch (MalformedException e) {
            violation("n" + machine + " keeps evidence that cannot be read: " + e.getMessage());
            return;
        }
        int validator = voters.get(evidence.validator());
        if (honest[validator] && !hasLostDisk[validator]) {
            violation("SAFETY: n" + machine + " holds a proof against n" + validator + ", which is honest: "
                    + evidence.kind() + " in epoch " + evidence.epoch());
        }
        evidenceCount++;
    }

    /** Whether a batch leaves the last final block unchanged, which means that it repairs existing blocks. */
    private static boolean isRepair(WriteBatch batch) {
        return batch.changes().stream()
                .noneMatch(change -> change.column() == ColumnFamily.META && Arrays.equals(change.key(), HEAD));
    }

    private void header(int machine, long now, byte[] encoded, boolean isRepair) {
        BlockHeader header;
        try {
            header = HeaderCodec.decode(Bytes.copyOf(encoded));
        } catch (MalformedException e) {
            violation("n" + machine + " commits a header that cannot be read: " + e.getMessage());
            return;
        }
        if (expectsForks()) {
            chains.computeIfAbsent(machine, first -> new TreeMap<>()).put(header.height(), HeaderCodec.hash(header));
        }
        retentionCheck.onHeader(header);
        long height = header.height();
        Hash hash = HeaderCodec.hash(header);
        Hash known = forked ? null : blocks.putIfAbsent(height, hash);
        forked |= known != null && !known.equals(hash) && forensics != null;
        if (forked) { // any other failure is a consequence, but a restart is still compared with the disk
            persisted[machine] = isRepair ? persisted[machine] : height;
            return;
        }
        if (known != null && !known.equals(hash)) {
            violation("SAFETY: n" + machine + " commits " + hash.shortHex() + " at height " + height
                    + ", where another honest node has " + known.shortHex());
        }
        if (isRepair && (height <= persisted[machine] || joining.get(machine))) {
            return;
        }
        if (height != persisted[machine] + 1 && !joining.get(machine)) {
            violation("n" + machine + " commits height " + height + " after height " + persisted[machine]);
        }
        if (height > 0 && !header.parent().equals(blocks.get(height - 1))) {
            violation("SAFETY: the block at height " + height + " of n" + machine + " has another parent");
        }
        persisted[machine] = height;
        lastBlockAt = scheduler.now();
        head = Math.max(head, height);
        if (probe != null) {
            probe.committed(machine, now, header, hash);
        }
    }

    /** A node has started and reports its height. */
    void opened(int machine, long height) {
        if (height != Math.max(0, persisted[machine])) {
            violation("n" + machine + " opens at height " + height + ", but has " + persisted[machine] + " on disk");
        }
    }

    /** Allows a machine to install a snapshot. The headers that it stores are still compared. */
    public void joinsFromSnapshot(int machine) {
        joining.set(machine);
    }

    /** Records that a machine's disk was backed up. */
    void backedUp(int machine) {
        inBackup[machine] = persisted[machine];
    }

    /** Records that a machine's disk was restored from its backup. */
    void restored(int machine) {
        chains.remove(machine);
        persisted[machine] = inBackup[machine];
        hasLostDisk[machine] = true;
    }

    /** Records that a machine's store was replaced. Its watermark is intact, so it still must not equivocate. */
    void storeReplaced(int machine, long height) {
        persisted[machine] = height;
    }

    /** Forgets the blocks that no machine has any more, and their receipts, so that new blocks may replace them. */
    public void forgetLostBlocks() {
        head = Math.max(0, Arrays.stream(persisted).max().orElseThrow());
        acknowledgedHeight = Math.min(acknowledgedHeight, head);
        blocks.keySet().removeIf(height -> height > head);
        acknowledgedInOrder.removeIf(id -> acknowledged.get(id).height() > head);
        acknowledged.values().removeIf(receipt -> receipt.height() > head);
    }

    /** Records that a machine's disk was wiped. */
    void wiped(int machine) {
        chains.remove(machine);
        persisted[machine] = -1;
        hasLostDisk[machine] = true;
    }

    /**
     * Whether honest nodes have all blocks that were acknowledged to clients. A faulty authority may have finalized the last
     * one with a withheld seal, while the others wait until one of them is in-turn.
     */
    public boolean hasAllAcknowledgedBlocks() {
        return head >= acknowledgedHeight;
    }

    /** Records that a client received a receipt from a node. */
    public void acknowledged(int machine, Receipt receipt) {
        acknowledgedHeight = Math.max(acknowledgedHeight, receipt.height());
        if (!honest[machine] || forked) {
            return;
        }
        if (receipt.height() > persisted[machine]) {
            violation("n" + machine + " acknowledges " + receipt.transactionId() + " at height " + receipt.height()
                    + ", but has " + persisted[machine] + " on disk");
        }
        Receipt earlier = acknowledged.putIfAbsent(receipt.transactionId(), receipt);
        if (earlier == null) {
            acknowledgedInOrder.add(receipt.transactionId());
        } else if (!earlier.equals(receipt)) {
            violation(
                    "SAFETY: two receipts of one transaction, " + earlier + " and, from n" + machine + ", " + receipt);
        }
    }
}
