package org.tallystick.testkit.sim;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.TokenCalls;

/**
 * An open-loop load generator. It submits transactions at fixed times regardless of earlier outcomes, round-robin across nodes
 * and without retries. Each lane of an account has at most one in flight.
 */
public final class SimFlood {
    static final int LANES = 128;
    /** Brings a transfer in a batch to about 1,000 bytes. */
    private static final int MEMO_BYTES = 910;

    private final SimCluster cluster;
    private final Hash chainId;
    private final Deque<Slot> free = new ArrayDeque<>();
    private final Map<Rejection.Reason, Integer> rejected = new EnumMap<>(Rejection.Reason.class);
    private final List<Long> times = new ArrayList<>();
    private int only = -1;
    private int kilobytes;
    private long tip;
    private int submitted;
    private int inFlight;
    private int maxInFlight;
    private int other;

    private static final class Slot {
        private final Signer signer;
        private final AccountId account;
        private final int lane;
        private long sequence;

        Slot(Signer signer, int lane) {
            this.signer = signer;
            this.account = SimClient.accountId(signer);
            this.lane = lane;
        }
    }

    /** Creates a generator with its own accounts, used round-robin, each with {@value #LANES} lanes. */
    public SimFlood(SimCluster cluster, int firstAccount, int accounts) {
        this(cluster, firstAccount, accounts, 0);
    }

    SimFlood(SimCluster cluster, int firstAccount, int accounts, int firstLane) {
        this.cluster = cluster;
        this.chainId = GenesisCodec.chainId(cluster.genesis());
        List<Signer> signers = IntStream.range(firstAccount, firstAccount + accounts)
                .mapToObj(cluster.crypto()::account)
                .toList();
        for (int lane = firstLane; lane < firstLane + LANES; lane++) {
            for (Signer signer : signers) {
                free.add(new Slot(signer, lane));
            }
        }
    }

    /** Offers a per-unit tip, on a ledger with fees. */
    public SimFlood withTip(long perUnit) {
        tip = perUnit;
        return this;
    }

    /** Makes each call a batch with so many kilobytes of padding, from 1 to 32. It is ordered, and reverts. */
    public SimFlood withKilobytes(int padding) {
        kilobytes = padding;
        return this;
    }

    /** Sends all transactions to one machine instead of round-robin. */
    public SimFlood at(int machine) {
        only = machine;
        return this;
    }

    /** Starts submitting at a rate for a duration, and resets the counters. */
    public void start(int perSecond, long nanos) {
        submitted = 0;
        maxInFlight = 0;
        other = 0;
        rejected.clear();
        times.clear();
        long gap = 1_000_000_000L / perSecond;
        next(gap, cluster.scheduler().now() + nanos);
    }

    private void next(long gap, long end) {
        if (cluster.scheduler().now() < end) {
            cluster.scheduler().after(gap, () -> {
                submitNext();
                next(gap, end);
            });
        }
    }

    private void submitNext() {
        Slot slot = free.poll();
        if (slot == null) {
            throw new IllegalStateException("more transactions are in flight than there are lanes");
        }
        List<SimMachine> running = cluster.running();
        if (running.isEmpty()) {
            free.add(slot);
            return;
        }
        SimMachine machine = running.get((only < 0 ? submitted : only) % running.size());
        submitted++;
        inFlight++;
        maxInFlight = Math.max(maxInFlight, inFlight);
        long startedAt = cluster.scheduler().now();
        SignedTransaction transaction = sign(slot);
        Hash id = TransactionCodec.id(transaction.body());
        SimRuntime life = machine.runtime();
        life.enter(
                SimTrace.Kind.SUBMIT,
                id.hashCode(),
                () -> machine.ledger().submitForOutcome(transaction).thenAccept(result -> {
                    if (life.isAlive()) { // a crashed machine does not respond
                        ended(slot, machine.number(), startedAt, result);
                    }
                }));
    }

    private SignedTransaction sign(Slot slot) {
        long now = SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000;
        Bytes call = kilobytes > 0 ? largeCall(slot.account) : TokenCalls.issue("FLOOD", slot.account, 1);
        Transaction body = SimFees.offering(
                cluster.genesis(),
                tip,
                Transaction.builder(chainId, slot.account)
                        .laneAndSequence(slot.lane, slot.sequence)
                        .validUntil(Instant.ofEpochMilli(
                                now + cluster.genesis().parameters().maxTransactionLifetimeMs() / 2))
                        .call(kilobytes > 0 ? BatchContract.ID : TokenContract.ID, call)
                        .resourceLimit(100_000));
        return TransactionCodec.sign(body, List.of(slot.signer));
    }

    private Bytes largeCall(AccountId account) {
        Bytes transfer = TokenCalls.transfer(Hash.ZERO, account, 1, Bytes.wrap(new byte[MEMO_BYTES]));
        BatchContract.Part part = new BatchContract.Part(TokenContract.ID.name(), transfer);
        return SimContracts.codec(BatchContract.ID)
                .encode(new BatchContract.Batch(Collections.nCopies(kilobytes, part)));
    }

    private void ended(Slot slot, int machine, long startedAt, SubmitResult result) {
        inFlight--;
        if (result instanceof SubmitResult.Final done) {
            cluster.checks().acknowledged(machine, done.receipt());
            times.add(cluster.scheduler().now() - startedAt);
            slot.sequence++;
            free.add(slot);
        } else if (result.refusal().isPresent()) {
            rejected.merge(result.refusal().get().reason(), 1, Integer::sum);
            free.add(slot);
        } else {
            other++;
        }
    }

    /** Returns the number of submitted transactions. */
    public int submitted() {
        return submitted;
    }

    /** The number of finalized transactions. */
    public int finals() {
        return times.size();
    }

    /** The number of rejected transactions, by reason. */
    public Map<Rejection.Reason, Integer> rejected() {
        return Map.copyOf(rejected);
    }

    /** The number of transactions with any other outcome. */
    public int other() {
        return other;
    }

    /** Returns the maximum number of transactions in flight. */
    public int maxInFlight() {
        return maxInFlight;
    }

    /** Returns a quantile of the latency from submission to finality, in nanoseconds. */
    public long quantile(double part) {
        long[] sorted = times.stream().mapToLong(Long::longValue).toArray();
        Arrays.sort(sorted);
        return sorted[Math.min(sorted.length - 1, (int) (part * sorted.length))];
    }
}
