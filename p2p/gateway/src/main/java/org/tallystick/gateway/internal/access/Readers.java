package org.tallystick.gateway.internal.access;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.tallystick.api.Ledger;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.internal.access.ReaderSessions.DatedDecision;
import org.tallystick.gateway.internal.access.ReaderSessions.Session;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Authorizes requests: finds the reader and the payer of each, and refuses those that may not read their scope. Thread-safe,
 * and never blocks its caller.
 *
 * <p>A fresh decision in the {@link ReaderSessions} answers at once. Otherwise a worker asks the {@link StatementVerifier} and
 * the {@link ReaderRights}.
 */
public final class Readers implements RequestAuthorizer {
    /** The most that a check is charged. Longer ones have waited for the node, behind the queries of other payers. */
    static final Duration MAX_CHARGE_PER_CHECK = Duration.ofMillis(1);

    private final Ledger ledger;
    private final Set<AccessScope> publicScopes;
    private final LongSupplier nanoTime;
    private final StatementVerifier verifier;
    private final ReaderRights rights;
    private final ReaderSessions sessions;

    // Any client can send signatures. A flood of them must not delay the readers that are known, so each kind has a
    // thread.
    private final FairWorker strangersWorker;
    private final FairWorker knownReadersWorker;

    /** @param publicScopes what every client may read */
    public Readers(
            Ledger ledger,
            LocalReaders local,
            Set<AccessScope> publicScopes,
            NodeRuntime runtime,
            WorkBudgets budgets,
            CacheShares caches,
            SignatureVerifier signatures) {
        this.sessions = new ReaderSessions(caches);
        this.ledger = ledger;
        this.publicScopes = Set.copyOf(publicScopes);
        this.nanoTime = runtime::nanoTime;
        this.verifier = new StatementVerifier(ledger, signatures);
        this.rights = new ReaderRights(ledger, local);
        this.strangersWorker = new FairWorker("sign-ins", runtime, budgets, MAX_CHARGE_PER_CHECK);
        this.knownReadersWorker = new FairWorker("readers", runtime, budgets, MAX_CHARGE_PER_CHECK);
    }

    /** The problem for a client that must sign in and has sent no statement. */
    public static HttpProblem noStatement() {
        return HttpProblem.unauthorized("NO_STATEMENT", "sign in: send a signed statement as Authorization: Bearer");
    }

    /**
     * Completes when the request may read a scope, and otherwise fails with an {@link HttpProblem}. A statement that is sent
     * must be good even if the scope is public. The progress gets the payer also when that payer lacks the role.
     */
    @Override
    public CompletableFuture<AuthorizedRequest> authorize(
            GatewayRequest head, RequestProgress progress, AccessScope scope) {
        boolean isPublic = publicScopes.stream().anyMatch(open -> open.covers(scope));
        Optional<String> header = head.headers().find("authorization");
        if (header.isEmpty()) {
            return isPublic
                    ? CompletableFuture.completedFuture(AuthorizedRequest.anonymous(head, progress))
                    : CompletableFuture.failedFuture(noStatement());
        }
        return decision(header.get(), head, progress, scope).thenApply(decision -> {
            GatewayPayer payer = decision.payer().orElse(head.address());
            progress.setPayer(payer);
            if (!isPublic && !decision.mayRead()) {
                throw missingRole(decision.account(), scope);
            }
            return new AuthorizedRequest(head, Optional.of(decision.account()), payer, progress);
        });
    }

    /** Whether the statement of a request has been accepted before and has not ended, and its account pays for itself. */
    public boolean remembers(GatewayRequest head) {
        return sessionOf(head)
                .filter(session -> !session.payer().isAnonymous())
                .filter(session -> ledger.now().isBefore(session.statement().until()))
                .isPresent();
    }

    /** Whether the ledger has judged the statement of a request within the last second. */
    public boolean hasJustJudged(GatewayRequest head) {
        return sessionOf(head)
                .filter(session -> session.hasFreshDecision(nanoTime.getAsLong()))
                .isPresent();
    }

    private Optional<Session> sessionOf(GatewayRequest head) {
        return head.headers()
                .find("authorization")
                .flatMap(header -> sessions.find(ReaderSessions.keyOf(header, head.gatewayAddresses())));
    }

    /**
     * Whether the account of a request is a member or may read a scope. Any other costs nothing to make, so its signature shows
     * nothing. Fails with an {@link HttpProblem} for a statement that does not count.
     */
    public CompletableFuture<Boolean> knows(GatewayRequest head, RequestProgress progress, AccessScope scope) {
        String header = head.headers().find("authorization").orElse("");
        return decision(header, head, progress, scope)
                .thenApply(decision -> decision.payer().isPresent());
    }

    /**
     * Whether {@link #knows} can be true for a statement. It reads on the calling thread, waits in no queue of the ledger, verifies no
     * signature, and remembers nothing.
     */
    public boolean mayKnow(ReaderStatement statement, AccessScope scope) {
        return verifier.areKeysOf(statement.account(), statement.signatures())
                && rights.decide(statement.account(), scope).payer().isPresent();
    }

    /** Frees the memory of statements that have ended. */
    public void forgetEndedSessions() {
        sessions.forgetEnded(ledger.now());
    }

    /** @throws HttpProblem when the value of a header {@code Authorization} is no statement */
    static ReaderStatement parse(String header) {
        return StatementCodec.parse(header)
                .orElseThrow(
                        () -> HttpProblem.unauthorized("MALFORMED", "expected Bearer ACCOUNT.UNTIL.KEY.SIGNATURE"));
    }

    private static HttpProblem missingRole(AccountId account, AccessScope scope) {
        String detail = "account " + account + " needs the role reader in the scope \"" + scope.path() + "\"";
        return new HttpProblem(HttpStatus.FORBIDDEN, "MissingRole", detail);
    }

    /** Until a statement has been checked it only claims an account, so the first check is at the cost of the address. */
    private CompletableFuture<AccessDecision> decision(
            String header, GatewayRequest head, RequestProgress progress, AccessScope scope) {
        Optional<Session> session = sessions.find(ReaderSessions.keyOf(header, head.gatewayAddresses()));
        Optional<AccessDecision> fresh = freshDecision(session, scope);
        if (fresh.isPresent()) {
            return CompletableFuture.completedFuture(fresh.get());
        }
        GatewayPayer payer = session.map(Session::payer)
                .filter(known -> !known.isAnonymous())
                .orElse(head.address());
        return progress.queue(workerOf(payer), payer, () -> decide(header, head, scope));
    }

    /** On a worker. */
    private AccessDecision decide(String header, GatewayRequest head, AccessScope scope) {
        String key = ReaderSessions.keyOf(header, head.gatewayAddresses());
        Optional<Session> known = sessions.find(key);
        Optional<AccessDecision> madeWhileQueued = freshDecision(known, scope);
        if (madeWhileQueued.isPresent()) {
            return madeWhileQueued.get();
        }
        try {
            Session session = known.isPresent() ? verifyAgain(known.get()) : signIn(header, head);
            long askedAtNanos = nanoTime.getAsLong();
            AccessDecision decision = rights.decide(session.statement().account(), scope);
            GatewayPayer payer = decision.payer().orElse(head.address());
            sessions.put(key, session.with(scope, new DatedDecision(decision, askedAtNanos), payer));
            return decision;
        } catch (HttpProblem invalid) {
            sessions.remove(key); // or an old statement could still cause work at the cost of its account
            throw invalid;
        }
    }

    private Session signIn(String header, GatewayRequest head) {
        ReaderStatement statement = parse(header);
        verifier.verifyNew(statement, head.gatewayAddresses());
        return new Session(statement, head.address(), Map.of());
    }

    private Session verifyAgain(Session session) {
        verifier.verifyAgain(session.statement());
        return session;
    }

    private Optional<AccessDecision> freshDecision(Optional<Session> session, AccessScope scope) {
        return session.flatMap(known -> known.freshDecision(scope, nanoTime.getAsLong()));
    }

    /**
     * Whether the ledger has reserved room for a transaction, as for a stop or a governor's vote, and its sender has signed it.
     * Such a transaction is submitted even for a client without budget.
     */
    public CompletableFuture<Boolean> isUrgent(EncodedTransaction signed, AuthorizedRequest request) {
        if (!ledger.state().payerOf(signed.transaction().body()).isReserved()) {
            return CompletableFuture.completedFuture(false);
        }
        return request.queue(workerOf(request.payer()), () -> verifier.isSignedBySender(signed));
    }

    private FairWorker workerOf(GatewayPayer payer) {
        return payer.isAnonymous() ? strangersWorker : knownReadersWorker;
    }
}
