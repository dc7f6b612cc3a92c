package org.tallystick.testkit.sim;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.TokenCalls;

/**
 * A simulated client for one lane of one account. It submits transactions sequentially to random nodes, retrying each until its
 * outcome is known. It survives node crashes.
 */
public final class SimClient {
    private static final long REQUEST_TIMEOUT = 2_500_000_000L;
    private static final long FAST_RETRY_PERIOD = 600_000_000_000L;
    private static final long START_BALANCE = 10_000;

    /** Enough resource units for any client call. */
    public static final long SUFFICIENT_UNITS = 100_000;

    private static final int INSUFFICIENT_UNITS = 120; // covers half a transfer; twice this is enough

    private final SimCluster cluster;
    private final SplittableRandom random;
    private long pause;
    private final List<AccountId> accounts;
    private final Signer signer;
    private final AccountId account;
    private final int lane;
    private final long lifetimeMillis;
    private final Hash chainId;
    private final Hash asset;
    private long sequence;
    private SignedTransaction current;
    private Hash currentId;
    private long startedAt;
    private long fastRetriesUntil;
    private int attempt;
    private boolean stopping;
    private final List<Hash> settled = new ArrayList<>();

    SimClient(SimCluster cluster, List<AccountId> accounts, int index, int lane, long seed, long pause) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.pause = pause;
        this.accounts = accounts;
        this.signer = cluster.crypto().account(index);
        this.account = accounts.get(index);
        this.lane = lane;
        this.lifetimeMillis = cluster.genesis().parameters().maxTransactionLifetimeMs() / 2;
        this.chainId = GenesisCodec.chainId(cluster.genesis());
        // every account issues its own asset in lane 0; all lanes transfer it
        this.asset = TokenContract.assetId(account, "SIM");
    }

    /** The account of a single key. */
    public static AccountId accountId(Signer signer) {
        return AccountCodec.idOf(signer.publicKey());
    }

    /** The sender of its transactions. */
    public AccountId account() {
        return account;
    }

    /** The transactions that the client knows to be in the ledger, in sequence order. */
    public List<Hash> settled() {
        return settled;
    }

    /** Whether no transaction is in flight. */
    boolean isIdle() {
        return current == null;
    }

    /** Stops creating transactions, but completes the one in flight. */
    void stop() {
        stopping = true;
    }

    /** Resumes sending transactions. */
    void resume() {
        if (stopping) {
            stopping = false;
            if (current == null) {
                next();
            }
        }
    }

    /** Resumes sending transactions, with another maximum pause. */
    void resume(long nanos) {
        pause = nanos;
        resume();
    }

    /** Sets the minimum delay between a response and the next transaction. */
    void slowDown(long nanos) {
        pause = Math.max(pause, nanos);
    }

    void start() {
        later(random.nextLong(pause + 1), this::next);
    }

    /** Creates the next transaction immediately if the client is paused. */
    void skipPause() {
        next();
    }

    /** Immediately resubmits the in-flight transaction, or submits a new one. */
    void submitNow() {
        if (current == null) {
            next();
        } else {
            fastRetriesUntil = cluster.scheduler().now() + FAST_RETRY_PERIOD;
            attempt();
        }
    }

    private void later(long nanos, Runnable task) {
        cluster.scheduler().after(nanos, task);
    }

    private void next() {
        if (stopping || current != null) {
            return;
        }
        long now = SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000;
        Transaction body = SimFees.offering(
                cluster.genesis(),
                0,
                Transaction.builder(chainId, account)
                        .laneAndSequence(lane, sequence)
                        .validUntil(Instant.ofEpochMilli(now + lifetimeMillis))
                        .call(TokenContract.ID, call())
                        .resourceLimit(resources()));
        current = TransactionCodec.sign(body, List.of(signer));
        currentId = TransactionCodec.id(body);
        attempt = 0;
        startedAt = cluster.scheduler().now();
        fastRetriesUntil = startedAt + FAST_RETRY_PERIOD;
        if (cluster.probe() != null) {
            cluster.probe().submitted(startedAt);
        }
        attempt();
    }

    private boolean isIssue() {
        return lane == 0 && sequence == 0;
    }

    /** Occasionally too few, so that a transfer runs out of resources. */
    private long resources() {
        return !isIssue() && random.nextInt(16) == 0
                ? INSUFFICIENT_UNITS + random.nextInt(INSUFFICIENT_UNITS)
                : SUFFICIENT_UNITS;
    }

    private Bytes call() {
        if (isIssue()) {
            return TokenCalls.issue("SIM", account, START_BALANCE);
        }
        // occasionally exceeds the balance, so that reverted calls are ordered too
        long amount = 1 + random.nextLong(random.nextInt(8) == 0 ? 2 * START_BALANCE : START_BALANCE / 100);
        return TokenCalls.transfer(asset, accounts.get(random.nextInt(accounts.size())), amount);
    }

    private void attempt() {
        int mine = ++attempt;
        List<SimMachine> running = cluster.running();
        if (cluster.probe() != null && cluster.probe().clientsStayAtOneMachine() && running.contains(ownMachine())) {
            submit(ownMachine(), mine);
        } else if (!running.isEmpty()) {
            int nodes = random.nextInt(6) == 0 ? 2 : 1;
            for (int i = 0; i < nodes; i++) {
                submit(running.get(random.nextInt(running.size())), mine);
            }
        }
        later(REQUEST_TIMEOUT + random.nextLong(REQUEST_TIMEOUT), () -> retry(mine));
    }

    private SimMachine ownMachine() {
        int number = lane * accounts.size() + accounts.indexOf(account);
        return cluster.machine(number % cluster.machines().size());
    }

    /** Retries before the request timeout, except in a long outage, in which nodes may reject resubmissions for hours. */
    private void retrySoon(int number) {
        if (cluster.scheduler().now() < fastRetriesUntil) {
            later(20_000_000 + random.nextLong(200_000_000), () -> retry(number));
        }
    }

    private void retry(int number) {
        if (current != null && attempt == number) {
            attempt();
        }
    }

    private void submit(SimMachine machine, int number) {
        SignedTransaction transaction = current;
        Hash id = currentId;
        SimRuntime life = machine.runtime();
        life.enter(
                SimTrace.Kind.SUBMIT,
                id.hashCode(),
                () -> machine.ledger().submitForOutcome(transaction).whenComplete((result, fault) -> {
                    if (life.isAlive()) { // a crashed machine does not respond
                        onResponse(machine.number(), id, number, result);
                    }
                }));
    }

    private void onResponse(int machine, Hash id, int number, SubmitResult result) {
        cluster.trace()
                .record(cluster.scheduler().now(), machine, SimTrace.Kind.ANSWER, result == null ? -1 : kind(result));
        if (result instanceof SubmitResult.Final ended) {
            if (!ended.receipt().transactionId().equals(id)) {
                cluster.checks().violation("n" + machine + " returns the receipt of another transaction");
            }
            cluster.checks().acknowledged(machine, ended.receipt());
            if (id.equals(currentId)) {
                settle();
            }
        } else if (id.equals(currentId)) {
            if (result.refusal().isPresent()) {
                rejected(machine, result.refusal().get(), number);
            } else {
                retrySoon(number);
            }
        }
    }

    private static int kind(SubmitResult result) {
        return result instanceof SubmitResult.Final ? 0 : result.refusal().isPresent() ? 1 : 2;
    }

    private void rejected(int machine, Rejection rejection, int number) {
        if (rejection.reason() == Rejection.Reason.SEQUENCE_USED) {
            // No other client uses this lane, so this transaction was included; the final audit verifies that.
            settle();
        } else if (rejection.isTransient() || cluster.machine(machine).clock().wasWrong()) {
            retrySoon(number);
        } else {
            cluster.checks().violation("n" + machine + " rejects a valid transaction: " + rejection);
        }
    }

    private void settle() {
        if (cluster.probe() != null) {
            long now = cluster.scheduler().now();
            cluster.probe().settled(now, now - startedAt);
        }
        settled.add(currentId);
        current = null;
        currentId = null;
        sequence++;
        if (!stopping) {
            later(random.nextLong(pause + 1), this::next);
        }
    }

    /** The sequence lane of its transactions. */
    public int lane() {
        return lane;
    }
}
