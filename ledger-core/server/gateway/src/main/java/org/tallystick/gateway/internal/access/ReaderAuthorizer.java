package org.tallystick.gateway.internal.access;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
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
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.contract.LocalReaderRole;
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

    private static final Rejection FORGED =
            new Rejection(Rejection.Reason.WRONG_SIGNERS, "it is not signed with the current keys of its sender");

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
        boolean isPublic = isPublic(scope);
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

    private boolean isPublic(AccessScope scope) {
        return publicScopes.stream().anyMatch(open -> open.covers(scope));
    }

    /** Whether the request's token was accepted before and has not expired, and its account is its own payer. */
    public boolean hasSession(GatewayRequest head) {
        return sessionOf(head)
                .filter(session -> !session.payer().isAnonymous())
                .filter(session -> ledger.hostTime().isBefore(session.token().until()))
                .isPresent();
    }

    /** Whether the request's token was checked against the ledger within the last second. */
    public boolean wasRecentlyChecked(GatewayRequest head) {
        return sessionOf(head)
                .filter(session -> session.hasRecentDecision(nanoTime.getAsLong()))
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
        return isPublic(scope)
                || request.reader()
                        .filter(reader -> permissions.decide(reader, scope).mayRead())
                        .isPresent();
    }

    /** Throws an {@link HttpProblem} unless the request may also read another scope. Caches like {@link #authorize}, but blocks. */
    public void requireRead(AuthorizedRequest request, AccessScope scope) {
        if (isPublic(scope)) {
            return;
        }
        AccountId reader = request.reader().orElseThrow(ReaderAuthorizer::missingToken);
        String header = request.head().headers().find("authorization").orElseThrow();
        if (!decide(header, request.head(), scope).mayRead()) {
            throw missingRole(reader, scope);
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
     * Returns why a transaction must be rejected before the node sees it: the request may not {@linkplain #relayRefusal relay}
     * it, or it is forged. The node checks the sequence number before the signatures, so its rejection of a forged transaction
     * would reveal what {@link #requireSender} withholds. Reads on the calling thread.
     */
    public Optional<Rejection> refusal(EncodedTransaction signed, AuthorizedRequest request) {
        AccountId sender = signed.transaction().body().sender();
        return relayRefusal(request, sender)
                .or(() -> isOtherSender(request, sender) && !verifier.isSignedBySender(signed)
                        ? Optional.of(FORGED)
                        : Optional.empty());
    }

    /** Like {@link #refusal}, but does not block. */
    public CompletableFuture<Optional<Rejection>> refusalAsync(EncodedTransaction signed, AuthorizedRequest request) {
        AccountId sender = signed.transaction().body().sender();
        return isOtherSender(request, sender) || needsRightToRelay(request, sender)
                ? request.queue(workerOf(request.payer()), () -> refusal(signed, request))
                : CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Returns why a request may not send a transaction of another account. A ledger without members accepts any key, so a listed
     * reader could otherwise store any amount under keys that nobody knows. Reads on the calling thread.
     */
    public Optional<Rejection> relayRefusal(AuthorizedRequest request, AccountId sender) {
        return request.reader()
                .filter(reader -> needsRightToRelay(request, sender) && !permissions.mayRelay(reader))
                .map(reader -> new Rejection(
                        Rejection.Reason.NOT_ADMITTED,
                        "a listed reader may send only its own transactions; sign in as the sender " + sender
                                + ", or have the role reader in the scope \"client\" granted to " + reader));
    }

    private boolean needsRightToRelay(AuthorizedRequest request, AccountId sender) {
        return request.reader()
                        .filter(reader ->
                                !reader.equals(sender) && local.accounts().contains(reader))
                        .isPresent()
                && !permissions.hasOrganisations()
                && !isPublic(AccessScope.CLIENT);
    }

    /** Throws an {@link HttpProblem} if the ledger has members, and an account is not one. Reads on the calling thread. */
    public void requireAdmitted(AccountId account) {
        if (permissions.hasOrganisations() && !permissions.isAdmitted(account)) {
            throw HttpProblem.rejected(new Rejection(
                    Rejection.Reason.NOT_ADMITTED,
                    "account " + account + " is not admitted to this ledger; ask a gatekeeper "
                            + LocalReaderRole.admissionAdvice(account)));
        }
    }

    /** Whether a transaction is signed with its sender's current keys. Verifies and reads on the calling thread. */
    public boolean isSignedBySender(EncodedTransaction signed) {
        return verifier.isSignedBySender(signed);
    }

    /** Evicts the sessions of expired tokens. */
    public void evictExpiredSessions() {
        sessions.evictExpired(ledger.hostTime());
    }

    /** @throws HttpProblem if the {@code Authorization} header is not an access token */
    static AccessToken parse(String header) {
        return AccessTokenCodec.parse(header)
                .orElseThrow(() ->
                        new HttpProblem(ProblemType.MALFORMED_TOKEN, "expected Bearer ACCOUNT.UNTIL.KEY.SIGNATURE"));
    }

    private HttpProblem missingRole(AccountId account, AccessScope scope) {
        String detail = "account " + account + " needs the role reader in the scope \"" + scope.path() + "\"";
        if (local.accounts().contains(account)) {
            detail = "account " + account + " was removed from this ledger; ask a gatekeeper to admit it again"
                    + (permissions.hasLocalReaders() ? ", with tallystick admit " + account : "");
        } else if (permissions.hasLocalReaders()) {
            detail += "; ask this node's operator to run: tallystick admit " + account
                    + (scope.equals(AccessScope.CLIENT) ? " (add --read for read access)" : " --read");
        }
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
            long height = ledger.state().permissionsHeight();
            AccessDecision decision = permissions.decide(session.token().account(), scope);
            GatewayPayer payer = decision.payer().orElse(head.address());
            sessions.put(key, session.with(scope, new DatedDecision(decision, requestedAtNanos, height), payer));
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
        return session.flatMap(known ->
                known.freshDecision(scope, nanoTime.getAsLong(), ledger.state().permissionsHeight()));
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
