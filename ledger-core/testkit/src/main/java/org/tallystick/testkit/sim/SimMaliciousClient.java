package org.tallystick.testkit.sim;

import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.TokenCalls;

/**
 * A malicious client. It sends conflicting transactions with one sequence number to different nodes, leaves gaps, replays old
 * transactions, and sends expiring or wrongly signed ones. Any transaction reported to it as final must be final; nothing else
 * that it does may affect other clients.
 */
final class SimMaliciousClient {
    private static final int LANES = 2;
    private static final int BAD_SIGNATURE = 0;
    private static final int EXPIRED = 1;

    private final SimCluster cluster;
    private final SplittableRandom random;
    private final long pause;
    private final Signer signer;
    private final AccountId account;
    private final Hash chainId;
    private final long[] next = new long[LANES];
    private boolean stopped;

    SimMaliciousClient(SimCluster cluster, int index, long seed, long pause) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.chainId = GenesisCodec.chainId(cluster.genesis());
        this.pause = pause;
        this.signer = cluster.crypto().account(index);
        this.account = SimClient.accountId(signer);
    }

    void start() {
        cluster.scheduler().after(1 + random.nextLong(pause), this::act);
    }

    void stop() {
        stopped = true;
    }

    private void act() {
        if (stopped) {
            return;
        }
        List<SimMachine> running = cluster.running();
        int lane = random.nextInt(LANES);
        long sequence = Math.max(0, next[lane] + random.nextInt(5) - 1);
        int attack = random.nextInt(8);
        for (int copies = 1 + random.nextInt(2); copies > 0 && !running.isEmpty(); copies--) {
            submit(running.get(random.nextInt(running.size())), create(lane, sequence, attack), lane, attack);
        }
        start();
    }

    private SignedTransaction create(int lane, long sequence, int attack) {
        long now = SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000;
        Bytes call = TokenCalls.issue("ROGUE", account, 1 + random.nextLong(1000));
        Transaction body = SimFees.offering(
                cluster.genesis(),
                0,
                Transaction.builder(chainId, account)
                        .laneAndSequence(lane, sequence)
                        .validUntil(
                                Instant.ofEpochMilli(attack == EXPIRED ? now + random.nextLong(2_000) : now + 600_000))
                        .call(TokenContract.ID, call)
                        .resourceLimit(100_000));
        SignedTransaction good = TransactionCodec.sign(body, List.of(signer));
        if (attack != BAD_SIGNATURE) {
            return good;
        }
        byte[] spoilt = good.signatures().get(0).signature().toArray();
        spoilt[random.nextInt(spoilt.length)] ^= 1;
        return new SignedTransaction(body, List.of(new TransactionSignature(signer.publicKey(), Bytes.wrap(spoilt))));
    }

    private void submit(SimMachine machine, SignedTransaction transaction, int lane, int attack) {
        SimRuntime life = machine.runtime();
        life.enter(
                SimTrace.Kind.SUBMIT,
                transaction.body().sequence(),
                () -> machine.ledger().submitForOutcome(transaction).whenComplete((result, fault) -> {
                    if (life.isAlive()) {
                        onResponse(machine.number(), transaction, lane, attack, result);
                    }
                }));
    }

    private void onResponse(int machine, SignedTransaction transaction, int lane, int attack, SubmitResult result) {
        long sequence = transaction.body().sequence();
        if (result instanceof SubmitResult.Final ended) {
            if (attack == BAD_SIGNATURE) {
                cluster.checks().violation("SAFETY: n" + machine + " made a wrongly signed transaction final");
            }
            cluster.checks().acknowledged(machine, ended.receipt());
            next[lane] = Math.max(next[lane], sequence + 1);
        } else if (result.refusal().map(Rejection::reason).orElse(null) == Rejection.Reason.SEQUENCE_USED) {
            next[lane] = Math.max(next[lane], sequence + 1);
        }
    }
}
