package org.tallystick.gateway.internal.access;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.TransactionStatus;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.access.ReaderSessionCache.DatedDecision;
import org.tallystick.gateway.internal.access.ReaderSessionCache.Session;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Authorizes requests: determines the reader and payer of each, and denies those that may not read their scope. Thread-safe and
 * non-blocking.
 *
 * <p>A fresh decision in the {@link ReaderSessionCache} is used immediately. Otherwise a worker consults the
 * {@link AccessTokenVerifier} and the {@link ReaderPermissions}.
 */
public final class ReaderAuthorizer implements RequestAuthorizer {
    /** The maximum charge per check. Longer checks have waited for the node, behind other payers' queries. */
    static final Duration MAX_CHARGE_PER_CHECK = Duration.ofMillis(1);

    private final Ledger ledger;
    private final LocalReaders local;
    private final Set<AccessScope> publicScopes;
    private final LongSupplier nanoTime;
    private final AccessTokenVerifier verifier;
    private final ReaderPermissions permissions;
    private final ReaderSessionCache sessions;

    // Any client can send signatures. A flood of them must not delay known readers, so the two have separate threads.
    private final FairWorker anonymousWorker;
    private final FairWorker knownReadersWorker;

    /** @param publicScopes what every client may read */
    public ReaderAuthorizer(
            Ledger ledger,
            LocalReaders local,
            Set<AccessScope> publicScopes,
            NodeRuntime runtime,
            WorkBudgets budgets,
            CacheShares caches,
            SignatureVerifier signatures) {
        this.sessions = new ReaderSessionCache(caches);
        this.ledger = ledger;
        this.local = local;
        this.publicScopes = Set.copyOf(publicScopes);
        this.nanoTime = runtime::nanoTime;
        this.verifier = new AccessTokenVerifier(ledger, signatures);
        this.permissions = new ReaderPermissions(ledger, local);
        this.anonymousWorker = new FairWorker("sign-ins", runtime, budgets, MAX_CHARGE_PER_CHECK);
        this.knownReadersWorker = new FairWorker("readers", runtime, budgets, MAX_CHARGE_PER_CHECK);
    }

    /** Returns the error for a request that needs an access token and has none. */
    public static HttpProblem missingToken() {
        return new HttpProblem(
                ProblemType.NO_STATEMENT, "authentication required: send an access token as Authorization: Bearer");
    }

    /**
     * Completes if the request may read the scope, and otherwise fails with an {@link HttpProblem}. A token, if sent, must be
     * valid even for a public scope. The payer is recorded in the progress even if it lacks the role.
     */
    @Override
    public CompletableFuture<AuthorizedRequest> authorize(
            GatewayRequest head, RequestProgress progress, AccessScope scope) {
        boolean isPublic = publicScopes.stream().anyMatch(open -> open.covers(scope));
        Optional<String> header = head.headers().find("authorization");
        if (header.isEmpty()) {
            return isPublic
                    ? CompletableFuture.completedFuture(AuthorizedRequest.anonymous(head, progress))
                    : CompletableFuture.failedFuture(missingToken());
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

    /** Whether the request's token was accepted before and has not expired, and its account is its own payer. */
    public boolean hasSession(GatewayRequest head) {
        return sessionOf(head)
                .filter(session -> !session.payer().isAnonymous())
                .filter(session -> ledger.now().isBefore(session.token().until()))
                .isPresent();
    }

    /** Whether the request's token was checked against the ledger within the last second. */
    public boolean wasRecentlyChecked(GatewayRequest head) {
        return sessionOf(head)
                .filter(session -> session.hasFreshDecision(nanoTime.getAsLong()))
                .isPresent();
    }

    private Optional<Session> sessionOf(GatewayRequest head) {
        return head.headers()
                .find("authorization")
                .flatMap(header -> sessions.find(ReaderSessionCache.keyOf(header, head.gatewayAddresses())));
    }

    /**
     * Whether the request's account is a member or may read the scope. Other accounts are free to generate, so their signatures
     * prove nothing. Fails with an {@link HttpProblem} for an invalid token.
     */
    public CompletableFuture<Boolean> knows(GatewayRequest head, RequestProgress progress, AccessScope scope) {
        String header = head.headers().find("authorization").orElse("");
        return decision(header, head, progress, scope)
                .thenApply(decision -> decision.payer().isPresent());
    }

    /**
     * Whether {@link #knows} can be true for a token. Reads on the calling thread and bypasses the ledger's queues; verifies no
     * signature and caches nothing.
     */
    public boolean mayKnow(AccessToken token, AccessScope scope) {
        return verifier.areKeysOf(token.account(), token.signatures())
                && permissions.decide(token.account(), scope).payer().isPresent();
    }

    /** Whether an authorized request may also read another scope. Reads on the calling thread. */
    public boolean mayRead(AuthorizedRequest request, AccessScope scope) {
        return publicScopes.stream().anyMatch(open -> open.covers(scope))
                || request.reader()
                        .filter(reader -> permissions.decide(reader, scope).mayRead())
                        .isPresent();
    }

    /** Throws an {@link HttpProblem} unless the request {@link #mayRead} the scope. */
    public void requireRead(AuthorizedRequest request, AccessScope scope) {
        if (!mayRead(request, scope)) {
            throw request.reader().map(reader -> missingRole(reader, scope)).orElseGet(ReaderAuthorizer::missingToken);
        }
    }

    /** Returns the filter for the transactions in a response. Reads on the calling thread. */
    public TransactionFilter transactionFilter(AuthorizedRequest request) {
        return new TransactionFilter(
                mayRead(request, AccessScope.ALL),
                local.auxiliaryContracts(),
                contract -> ledger.state().schemas().containsKey(contract)
                        && AccessScope.allOf(contract).stream().allMatch(scope -> mayRead(request, scope)));
    }

    /**
     * Throws an {@link HttpProblem} unless the request may read a transaction. An id can be computed from a guess, so a reader of
     * some contracts gets the same error for a transaction that is hidden, unknown or not final. Reads on the calling thread.
     */
    public void requireTransaction(AuthorizedRequest request, Hash id) {
        TransactionFilter filter = transactionFilter(request);
        boolean isAllowed = filter.isUnrestricted()
                || (ledger.chain().status(id).join() instanceof TransactionStatus.Final done
                        && ledger.chain()
                                .transaction(id)
                                .join()
                                .filter(signed -> filter.allows(signed.body(), done.receipt()))
                                .isPresent());
        if (!isAllowed) {
            throw new HttpProblem(
                    ProblemType.MISSING_ROLE, "the contracts that you may read have no final transaction " + id);
        }
    }

    /**
     * Sequence numbers reveal when an account sends transactions, and fee estimates what they would do. A gateway that limits
     * roles to contracts gives them only to the account itself, and to readers of the whole ledger.
     */
    private boolean isOtherSender(AuthorizedRequest request, AccountId sender) {
        return local.hasLimitedRoles() && !request.reader().equals(Optional.of(sender));
    }

    /** Throws an {@link HttpProblem} unless the request may draft transactions for a sender. Reads on the calling thread. */
    public void requireSender(AuthorizedRequest request, AccountId sender) {
        if (isOtherSender(request, sender)) {
            requireRead(request, AccessScope.ALL);
        }
    }

    /** Like {@link #requireSender}, but does not block. */
    public CompletableFuture<AuthorizedRequest> authorizeSender(AuthorizedRequest request, AccountId sender) {
        return isOtherSender(request, sender)
                ? authorize(request.head(), request.progress(), AccessScope.ALL)
                : CompletableFuture.completedFuture(request);
    }

    /**
     * Whether a transaction must be rejected before the node sees it. The node checks the sequence number before the signatures,
     * so its rejection of a forged transaction would reveal what {@link #requireSender} withholds. Reads on the calling thread.
     */
    public boolean isForged(EncodedTransaction signed, AuthorizedRequest request) {
        return isOtherSender(request, signed.transaction().body().sender()) && !verifier.isSignedBySender(signed);
    }

    /** Like {@link #isForged}, but does not block. */
    public CompletableFuture<Boolean> isForgedAsync(EncodedTransaction signed, AuthorizedRequest request) {
        return isOtherSender(request, signed.transaction().body().sender())
                ? request.queue(workerOf(request.payer()), () -> isForged(signed, request))
                : CompletableFuture.completedFuture(false);
    }

    /** Whether a transaction is signed with its sender's current keys. Verifies and reads on the calling thread. */
    public boolean isSignedBySender(EncodedTransaction signed) {
        return verifier.isSignedBySender(signed);
    }

    /** Evicts the sessions of expired tokens. */
    public void evictExpiredSessions() {
        sessions.evictExpired(ledger.now());
    }

    /** @throws HttpProblem if the {@code Authorization} header is not an access token */
    static AccessToken parse(String header) {
        return AccessTokenCodec.parse(header)
                .orElseThrow(() ->
                        new HttpProblem(ProblemType.MALFORMED_TOKEN, "expected Bearer ACCOUNT.UNTIL.KEY.SIGNATURE"));
    }

    private static HttpProblem missingRole(AccountId account, AccessScope scope) {
        String detail = "account " + account + " needs the role reader in the scope \"" + scope.path() + "\"";
        return new HttpProblem(ProblemType.MISSING_ROLE, detail);
    }

    /** An unverified token only claims an account, so the first check is charged to the address. */
    private CompletableFuture<AccessDecision> decision(
            String header, GatewayRequest head, RequestProgress progress, AccessScope scope) {
        Optional<Session> session = sessions.find(ReaderSessionCache.keyOf(header, head.gatewayAddresses()));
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
        String key = ReaderSessionCache.keyOf(header, head.gatewayAddresses());
        Optional<Session> known = sessions.find(key);
        Optional<AccessDecision> madeWhileQueued = freshDecision(known, scope);
        if (madeWhileQueued.isPresent()) {
            return madeWhileQueued.get();
        }
        try {
            Session session = known.isPresent() ? verifyAgain(known.get()) : signIn(header, head);
            long requestedAtNanos = nanoTime.getAsLong();
            AccessDecision decision = permissions.decide(session.token().account(), scope);
            GatewayPayer payer = decision.payer().orElse(head.address());
            sessions.put(key, session.with(scope, new DatedDecision(decision, requestedAtNanos), payer));
            return decision;
        } catch (HttpProblem invalid) {
            sessions.remove(key); // otherwise an old token could still cause work that is charged to its account
            throw invalid;
        }
    }

    private Session signIn(String header, GatewayRequest head) {
        AccessToken token = parse(header);
        verifier.verifyNew(token, head.gatewayAddresses());
        return new Session(token, head.address(), Map.of());
    }

    private Session verifyAgain(Session session) {
        verifier.verifyAgain(session.token());
        return session;
    }

    private Optional<AccessDecision> freshDecision(Optional<Session> session, AccessScope scope) {
        return session.flatMap(known -> known.freshDecision(scope, nanoTime.getAsLong()));
    }

    /**
     * Whether a transaction qualifies for reserved capacity, such as an emergency stop or a governor's vote, and is signed by
     * its sender. Such a transaction is submitted even if the client's budget is exhausted.
     */
    public CompletableFuture<Boolean> isUrgent(EncodedTransaction signed, AuthorizedRequest request) {
        if (!ledger.state().payerOf(signed.transaction().body()).isReserved()) {
            return CompletableFuture.completedFuture(false);
        }
        return request.queue(workerOf(request.payer()), () -> verifier.isSignedBySender(signed));
    }

    private FairWorker workerOf(GatewayPayer payer) {
        return payer.isAnonymous() ? anonymousWorker : knownReadersWorker;
    }
}
