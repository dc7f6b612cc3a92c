package org.tallystick.gateway.internal.access;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.JobQueue;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/**
 * Authenticates requests to hidden ledgers without revealing to unauthenticated clients whether a ledger exists. Thread-safe
 * and non-blocking.
 *
 * <p>The first signature is verified on the port's worker and charged to the client's address. For an absent ledger it is
 * verified against a random chain id, so the work and the charge are the same. If the client has the real chain id, a port
 * thread then looks the account up in the ledger's state; {@link #REJECTION_DELAY} masks that time. Only a client with a known
 * account's key reaches the ledger's own threads and queues, whose latency would be a timing side channel.
 */
public final class HiddenLedgerFilter {
    /** A token that needed verification is rejected this long after it arrived, or later if the port is busy. */
    static final Duration REJECTION_DELAY = Duration.ofMillis(200);

    private final NodeRuntime runtime;
    private final SignatureVerifier verifier;
    private final Duration timeout;
    private final FairWorker worker;
    private final Executor lookUpThreads;
    private final WorkBudgets lookUpBudgets;
    private final Map<Hash, FairWorker> lookUps = new HashMap<>(); // by chain id, while they have work; guarded by this
    private final Hash dummyChainId = randomHash();

    /** A ledger that is visible only to its readers. Only {@link #mayKnow} blocks. */
    public interface HiddenLedger {
        Hash chainId();

        /** Whether the request's token was accepted before, and its account was known at the last check. */
        boolean hasSession(GatewayRequest head);

        /** A pre-check for {@link #knows}: false if that would not be true. Blocks on disk I/O, but not on the ledger's threads. */
        boolean mayKnow(GatewayRequest head, AccessToken token);

        /** Whether the request's account is a member, or may read the requested resource. Fails for an invalid token. */
        CompletableFuture<Boolean> knows(GatewayRequest head, RequestProgress progress);
    }

    /** @param timeout the timeout after which an unresponsive ledger is treated as absent */
    public HiddenLedgerFilter(NodeRuntime runtime, WorkBudgets budgets, SignatureVerifier verifier, Duration timeout) {
        this.verifier = verifier;
        this.runtime = runtime;
        this.timeout = timeout;
        this.worker = new FairWorker("sign-ins", runtime, budgets, ReaderAuthorizer.MAX_CHARGE_PER_CHECK);
        this.lookUpThreads = runtime.callbacks("look-ups");
        // A charge would reveal the ledger. Each look-up follows a signature check, which has already been charged.
        this.lookUpBudgets = new WorkBudgets(Integer.MAX_VALUE, runtime::nanoTime);
    }

    private static Hash randomHash() {
        byte[] seed = new byte[Hash.SIZE];
        JdkProvider.random().nextBytes(seed);
        return Sha256.hash(Bytes.wrap(seed));
    }

    /** Returns the response to an unauthenticated client. It depends only on the request and the clock, not on any ledger. */
    public HttpProblem rejectionOf(GatewayRequest head) {
        try {
            currentTokenOf(head);
        } catch (HttpProblem problem) {
            return problem;
        }
        return new HttpProblem(
                ProblemType.UNKNOWN_READER,
                "no ledger at this address knows this reader; check the address, the chain id and the account");
    }

    private AccessToken currentTokenOf(GatewayRequest head) {
        String header = head.headers().find("authorization").orElseThrow(ReaderAuthorizer::missingToken);
        AccessToken token = ReaderAuthorizer.parse(header);
        AccessTokenVerifier.requireInTime(token, Instant.ofEpochMilli(runtime.wallClockMillis()));
        return token;
    }

    /**
     * Checks whether a ledger knows the request's reader. Never fails.
     *
     * @param ledger empty if the requested ledger is not in this process
     */
    public CompletableFuture<Boolean> authenticate(
            GatewayRequest head, RequestProgress progress, Optional<? extends HiddenLedger> ledger) {
        if (ledger.isPresent() && ledger.get().hasSession(head)) {
            return CompletableFuture.completedFuture(true);
        }
        AccessToken token;
        try {
            token = currentTokenOf(head);
        } catch (HttpProblem needsNoCheck) {
            return CompletableFuture.completedFuture(false);
        }
        long rejectAtNanos = runtime.nanoTime() + REJECTION_DELAY.toNanos();
        Hash chainId = ledger.map(HiddenLedger::chainId).orElse(dummyChainId);
        return progress.queue(
                        worker,
                        head.address(),
                        () -> AccessTokenVerifier.hasFirstSignatureFor(
                                verifier, chainId, token, head.gatewayAddresses()))
                .thenCompose(isSigned -> isSigned && ledger.isPresent()
                        ? checkWithLedger(ledger.get(), head, token, progress)
                        : CompletableFuture.completedFuture(false))
                .exceptionally(fault -> false)
                .thenCompose(isKnown -> isKnown ? CompletableFuture.completedFuture(true) : rejectAt(rejectAtNanos));
    }

    private CompletableFuture<Boolean> checkWithLedger(
            HiddenLedger ledger, GatewayRequest head, AccessToken token, RequestProgress progress) {
        CompletableFuture<Boolean> result = progress.queue(
                        lookUpsOf(ledger.chainId()), head.address(), () -> ledger.mayKnow(head, token))
                .thenCompose(
                        mayKnow -> mayKnow ? ledger.knows(head, progress) : CompletableFuture.completedFuture(false));
        Scheduler.Scheduled giveUp = runtime.schedule(timeout, () -> result.complete(false));
        return result.whenComplete((isKnown, fault) -> giveUp.cancel());
    }

    /** Each ledger runs one look-up at a time, so a stalled disk blocks one thread and no other ledger. */
    private JobQueue lookUpsOf(Hash chainId) {
        return new JobQueue() {
            @Override
            public <T> CompletableFuture<T> submit(GatewayPayer payer, Supplier<T> work) {
                return lookUp(chainId, payer, work);
            }
        };
    }

    private synchronized <T> CompletableFuture<T> lookUp(Hash chainId, GatewayPayer payer, Supplier<T> work) {
        lookUps.values().removeIf(FairWorker::isIdle);
        return lookUps.computeIfAbsent(chainId, absent -> FairWorker.borrowing(lookUpThreads, runtime, lookUpBudgets))
                .submit(payer, work);
    }

    private CompletableFuture<Boolean> rejectAt(long nanos) {
        CompletableFuture<Boolean> rejection = new CompletableFuture<>();
        runtime.schedule(Duration.ofNanos(Math.max(0, nanos - runtime.nanoTime())), () -> rejection.complete(false));
        return rejection;
    }
}
