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
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.JobQueue;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Decides whether a hidden ledger knows the reader of a request, without showing a stranger whether there is such a ledger.
 * Thread-safe, and never blocks its caller.
 *
 * <p>The first signature is checked on the port's worker, at the cost of the client's address. For an absent ledger it is checked
 * against a random chain id, so the work and the charge are the same. For a client that has the real chain id, a thread
 * of the port then looks the account up in the ledger's state; {@link #REFUSAL_TIME} covers that. Only a client with a key of a known
 * account reaches the ledger's own threads and queues, whose delay would show it.
 */
public final class ReaderScreening {
    /** A statement that needed a check is refused this long after it came, or later if the port is busy. */
    static final Duration REFUSAL_TIME = Duration.ofMillis(200);

    private final NodeRuntime runtime;
    private final SignatureVerifier verifier;
    private final Duration patience;
    private final FairWorker worker;
    private final Executor lookUpThreads;
    private final WorkBudgets lookUpBudgets;
    private final Map<Hash, FairWorker> lookUps = new HashMap<>(); // by chain id, while they have work; guarded by this
    private final Hash chainIdOfAbsent = randomHash();

    /** A ledger that shows itself only to its readers. Only {@link #mayKnow} blocks. */
    public interface HiddenLedger {
        Hash chainId();

        /** Whether it has accepted the statement of a request before, and its account was known at the last check. */
        boolean remembers(GatewayRequest head);

        /** False if {@link #knows} would not be true. It waits for the disk, but not for the ledger's threads. */
        boolean mayKnow(GatewayRequest head, ReaderStatement statement);

        /** Whether the account of a request is a member, or may read what it asks for. Fails for a bad statement. */
        CompletableFuture<Boolean> knows(GatewayRequest head, RequestProgress progress);
    }

    /** @param patience after which a ledger that has not answered counts as absent */
    public ReaderScreening(NodeRuntime runtime, WorkBudgets budgets, SignatureVerifier verifier, Duration patience) {
        this.verifier = verifier;
        this.runtime = runtime;
        this.patience = patience;
        this.worker = new FairWorker("sign-ins", runtime, budgets, Readers.MAX_CHARGE_PER_CHECK);
        this.lookUpThreads = runtime.callbacks("look-ups");
        // A charge would show the ledger. Each look-up follows a signature check, which has been paid for.
        this.lookUpBudgets = new WorkBudgets(Integer.MAX_VALUE, runtime::nanoTime);
    }

    private static Hash randomHash() {
        byte[] seed = new byte[Hash.SIZE];
        JdkProvider.random().nextBytes(seed);
        return Sha256.hash(Bytes.wrap(seed));
    }

    /** The answer to a stranger. It depends on the request and the clock, and on no ledger. */
    public HttpProblem refusalOf(GatewayRequest head) {
        try {
            timelyStatementOf(head);
        } catch (HttpProblem problem) {
            return problem;
        }
        return HttpProblem.unauthorized(
                "UNKNOWN_READER",
                "no ledger at this address knows this reader; check the address, the chain id and the account");
    }

    private ReaderStatement timelyStatementOf(GatewayRequest head) {
        String header = head.headers().find("authorization").orElseThrow(Readers::noStatement);
        ReaderStatement statement = Readers.parse(header);
        StatementVerifier.requireInTime(statement, Instant.ofEpochMilli(runtime.wallClockMillis()));
        return statement;
    }

    /**
     * Whether a ledger knows the reader of a request. Never fails.
     *
     * @param ledger empty if the request names none that is here
     * @param isLastResort whether a refusal is the answer, and so must take its time; otherwise another process is asked next
     */
    public CompletableFuture<Boolean> screen(
            GatewayRequest head,
            RequestProgress progress,
            Optional<? extends HiddenLedger> ledger,
            boolean isLastResort) {
        if (ledger.isPresent() && ledger.get().remembers(head)) {
            return CompletableFuture.completedFuture(true);
        }
        ReaderStatement statement;
        try {
            statement = timelyStatementOf(head);
        } catch (HttpProblem needsNoCheck) {
            return CompletableFuture.completedFuture(false);
        }
        long refuseAtNanos = runtime.nanoTime() + (isLastResort ? REFUSAL_TIME.toNanos() : 0);
        Hash chainId = ledger.map(HiddenLedger::chainId).orElse(chainIdOfAbsent);
        return progress.queue(
                        worker,
                        head.address(),
                        () -> StatementVerifier.hasFirstSignatureFor(
                                verifier, chainId, statement, head.gatewayAddresses()))
                .thenCompose(isSigned -> isSigned && ledger.isPresent()
                        ? ask(ledger.get(), head, statement, progress)
                        : CompletableFuture.completedFuture(false))
                .exceptionally(fault -> false)
                .thenCompose(isKnown -> isKnown ? CompletableFuture.completedFuture(true) : refuseAt(refuseAtNanos));
    }

    private CompletableFuture<Boolean> ask(
            HiddenLedger ledger, GatewayRequest head, ReaderStatement statement, RequestProgress progress) {
        CompletableFuture<Boolean> answer = progress.queue(
                        lookUpsOf(ledger.chainId()), head.address(), () -> ledger.mayKnow(head, statement))
                .thenCompose(
                        mayKnow -> mayKnow ? ledger.knows(head, progress) : CompletableFuture.completedFuture(false));
        NodeRuntime.Scheduled giveUp = runtime.schedule(patience, () -> answer.complete(false));
        return answer.whenComplete((isKnown, fault) -> giveUp.cancel());
    }

    /** A ledger has one look-up at a time, so a disk that hangs holds one thread, and no other ledger. */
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

    private CompletableFuture<Boolean> refuseAt(long nanos) {
        CompletableFuture<Boolean> refusal = new CompletableFuture<>();
        runtime.schedule(Duration.ofNanos(Math.max(0, nanos - runtime.nanoTime())), () -> refusal.complete(false));
        return refusal;
    }
}
