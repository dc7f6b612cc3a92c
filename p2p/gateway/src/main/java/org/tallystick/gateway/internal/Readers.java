package org.tallystick.gateway.internal;

import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.api.Ledger;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.internal.GatewayPayer.Tier;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Decides who may read what, and who pays. A decision holds for a second, so that is how long a revoked role or key lasts.
 * Thread-safe.
 */
final class Readers {
    /** The most that a check is charged. Longer ones have waited for the node, behind the queries of other payers. */
    private static final double MAX_CHECK_MILLIS = 1;

    /** A group that no organisation can be named after. */
    private static final String GUESTS_OF_GOVERNORS = "/";

    private static final int MAX_SESSIONS = 2_000;
    private static final int MAX_SCOPES_A_SESSION = 16;
    private static final int MAX_SCOPE = 64;
    private static final long DECISION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Ledger ledger;
    private final GatewaySettings settings;
    private final LongSupplier nanoTime;
    /** Checks signatures that anybody can send. A flood of them must not delay the readers that are known. */
    private final FairWorker ofStrangers;

    private final FairWorker ofSessions;
    private final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();
    private final Map<String, Session> sessions = new HashMap<>(); // guarded by this, as the next
    /** The keys of the sessions. When they are too many, the payer that has most loses one. */
    private final PayerTree<String> owners = new PayerTree<>();

    /**
     * A statement whose signatures are good.
     *
     * @param payer as of the last decision
     * @param decisions by scope
     */
    private record Session(ReaderStatement statement, GatewayPayer payer, Map<String, Decision> decisions) {}

    /** @param payer empty for an account that costs nothing to make, for which its address pays */
    private record Decision(long at, AccountId account, boolean entitled, Optional<GatewayPayer> payer) {}

    Readers(Ledger ledger, GatewaySettings settings, NodeRuntime runtime, WorkBudgets budgets) {
        this.ledger = ledger;
        this.settings = settings;
        this.nanoTime = runtime::nanoTime;
        this.ofStrangers = new FairWorker("sign-ins", runtime, budgets, MAX_CHECK_MILLIS);
        this.ofSessions = new FairWorker("readers", runtime, budgets, MAX_CHECK_MILLIS);
    }

    /** Completes when the request may go on, and notes its reader and payer in it. Throws or fails with an {@link HttpProblem}. */
    CompletableFuture<Void> authorize(GatewayRequest request) {
        String scope = request.scope;
        boolean open =
                settings.publicScopes().stream().anyMatch(one -> one.isEmpty() || (scope + "/").startsWith(one + "/"));
        String header = request.headers.get("authorization");
        if (header == null) {
            boolean needsCaller = request.path.startsWith(Route.APP);
            require(open && !needsCaller, "NO_STATEMENT", "sign in: send a signed statement as Authorization: Bearer");
            return CompletableFuture.completedFuture(null);
        }
        return decision(header, request).thenAccept(decision -> {
            request.reader = decision.account();
            request.payer = decision.payer().orElse(request.address);
            if (!open && !decision.entitled()) {
                throw new HttpProblem(
                        403,
                        "MissingRole",
                        "account " + decision.account() + " needs the role reader in the scope \"" + scope + "\"");
            }
        });
    }

    /** Until a statement has been checked it only claims an account, so the first check is at the cost of the address. */
    private CompletableFuture<Decision> decision(String header, GatewayRequest request) {
        String key = request.addresses.stream().map(URI::toString).collect(Collectors.joining(" ", "", "\n")) + header;
        Optional<Session> session = session(key);
        GatewayPayer payer = session.map(Session::payer)
                .filter(known -> known.tier() != Tier.ANONYMOUS)
                .orElse(request.address);
        return fresh(session, request.scope)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> request.queue(workerOf(payer), payer, () -> decide(key, header, request)));
    }

    private FairWorker workerOf(GatewayPayer payer) {
        return payer.tier() == Tier.ANONYMOUS ? ofStrangers : ofSessions;
    }

    private synchronized Optional<Session> session(String key) {
        return Optional.ofNullable(sessions.get(key));
    }

    private Optional<Decision> fresh(Optional<Session> session, String scope) {
        return session.map(known -> known.decisions().get(scope))
                .filter(decision -> nanoTime.getAsLong() - decision.at() <= DECISION_NANOS);
    }

    private Decision decide(String key, String header, GatewayRequest request) {
        Optional<Session> session = session(key);
        Optional<Decision> meanwhile = fresh(session, request.scope);
        if (meanwhile.isPresent()) {
            return meanwhile.get();
        }
        ReaderStatement statement = session.map(Session::statement)
                .or(() -> StatementCodec.parse(header))
                .orElseThrow(() -> new HttpProblem(401, "MALFORMED", "expected Bearer ACCOUNT.UNTIL.KEY.SIGNATURE"));
        Decision decision;
        try {
            requireInTime(statement);
            List<TransactionSignature> signatures = statement.signatures();
            if (session.isEmpty()) { // only one, since a stranger can make any number of good signatures
                requireSigned(statement, signatures.subList(0, 1), request.addresses);
            }
            require(
                    areKeysOf(statement.account(), signatures),
                    "WRONG_SIGNERS",
                    "these are not the present keys of account " + statement.account() + ", once each, or too few");
            if (session.isEmpty() && signatures.size() > 1) {
                requireSigned(statement, signatures, request.addresses);
            }
            decision = judge(statement.account(), request.scope);
        } catch (HttpProblem ended) { // or an old statement could still cause work at the cost of its account
            forget(key);
            throw ended;
        }
        Map<String, Decision> decisions = new HashMap<>(session.map(Session::decisions)
                .filter(earlier -> earlier.size() < MAX_SCOPES_A_SESSION)
                .orElse(Map.of()));
        decisions.put(request.scope, decision);
        remember(key, new Session(statement, decision.payer().orElse(request.address), decisions));
        return decision;
    }

    private synchronized void remember(String key, Session session) {
        sessions.put(key, session);
        owners.put(key, session.payer(), 1);
        if (sessions.size() > MAX_SESSIONS) {
            forget(owners.oldestOfLargest());
        }
    }

    private synchronized void forget(String key) {
        sessions.remove(key);
        owners.remove(key);
    }

    private void requireInTime(ReaderStatement statement) {
        Instant now = ledger.now();
        require(now.isBefore(statement.until()), "EXPIRED", "the statement has ended; the time here is " + now);
        require(
                !statement.until().isAfter(now.plus(ReaderStatement.MAX_VALIDITY)),
                "VALID_TOO_LONG",
                "a statement ends within 10 minutes; the time here is " + now);
    }

    private void requireSigned(ReaderStatement statement, List<TransactionSignature> signatures, List<URI> addresses) {
        List<String> audiences =
                addresses.stream().map(Addresses::origin).distinct().toList();
        require(
                audiences.stream()
                        .anyMatch(audience -> areValid(
                                signatures,
                                StatementCodec.message(
                                        ledger.chainId(), audience, statement.account(), statement.until()))),
                "BAD_SIGNATURE",
                "the statement is not signed for this ledger and "
                        + (audiences.isEmpty() ? "an address of this gateway" : String.join(" or ", audiences)));
    }

    private boolean areValid(List<TransactionSignature> signatures, byte[] message) {
        return signatures.stream().allMatch(one -> verifier.verify(one.key(), message, one.signature()));
    }

    private boolean areKeysOf(AccountId account, List<TransactionSignature> signatures) {
        Set<PublicKey> keys = signatures.stream().map(TransactionSignature::key).collect(Collectors.toSet());
        return keys.size() == signatures.size()
                && AccountCodec.areKeysOf(account, ledger.state().keys(account).join(), keys);
    }

    private Decision judge(AccountId account, String scope) {
        long at = nanoTime.getAsLong();
        if (isGovernor(account)) {
            return new Decision(at, account, true, Optional.of(GatewayPayer.alone(Tier.RESERVED, account)));
        }
        boolean hasMembers = ledger.genesis().lists(MembersContract.ID);
        CompletableFuture<Optional<String>> admittedBy = hasMembers // asked now, to wait for two answers at once
                ? ledger.query(new MembersContract.OrganisationOf(account))
                : CompletableFuture.completedFuture(Optional.empty());
        boolean named = settings.readers().contains(account);
        boolean entitled = named || hasRole(account, HttpGateway.ROLE, scope);
        Optional<String> organisation = admittedBy.join();
        GatewayPayer payer = null;
        if (organisation.isPresent() && hasRole(account, AccessContract.STOPPER, organisation.get())) {
            payer = GatewayPayer.of(Tier.RESERVED, organisation.get(), account);
        } else if (named || (entitled && !hasMembers)) {
            payer = GatewayPayer.alone(Tier.MEMBER, account);
        } else if (organisation.isPresent()) {
            payer = GatewayPayer.of(Tier.MEMBER, organisation.get(), account);
        } else if (entitled) {
            payer = GatewayPayer.of(Tier.MEMBER, groupOfGuest(account, scope), account);
        }
        return new Decision(at, account, entitled, Optional.ofNullable(payer));
    }

    /** The organisation that let a guest read. It can make any number of guests, so they use its share. */
    private String groupOfGuest(AccountId guest, String scope) {
        return ledger.query(new AccessContract.SponsorOf(role(guest, HttpGateway.ROLE, scope)))
                .join()
                .flatMap(sponsor -> ledger.query(new MembersContract.OrganisationOf(sponsor))
                        .join())
                .orElse(GUESTS_OF_GOVERNORS);
    }

    /**
     * Whether the ledger has reserved room for a transaction, as for a stop or a governor's vote, and its sender has signed it.
     * Such a one is submitted also for a client without budget.
     */
    CompletableFuture<Boolean> isUrgent(EncodedTransaction signed, GatewayRequest request) {
        Transaction body = signed.transaction().body();
        List<TransactionSignature> signatures = signed.transaction().witnesses();
        if (!ledger.state().payerOf(body).isReserved()) {
            return CompletableFuture.completedFuture(false);
        }
        return request.queue(
                workerOf(request.payer),
                request.payer,
                () -> areKeysOf(body.sender(), signatures)
                        && areValid(signatures, TransactionCodec.signingMessage(ledger.chainId(), signed.id())));
    }

    private boolean isGovernor(AccountId account) {
        return ledger.config()
                .governance()
                .flatMap(governance -> governance.find(account))
                .isPresent();
    }

    /** A scope that is too long for a grant is covered by the same grants as its beginning. */
    private AccessContract.RequireRole role(AccountId account, String role, String scope) {
        return scope.length() > MAX_SCOPE
                ? role(account, role, scope.substring(0, scope.lastIndexOf('/')))
                : new AccessContract.RequireRole(account, role, scope, Amount.ZERO, ledger.now());
    }

    private boolean hasRole(AccountId account, String role, String scope) {
        Query<?> required = role(account, role, scope);
        return ledger.state()
                .codec(AccessContract.ID)
                .filter(access -> ledger.state()
                                .query(access.id(), access.encode(required))
                                .join()
                        instanceof QueryResult.Answer)
                .isPresent();
    }

    private static void require(boolean holds, String reason, String detail) {
        if (!holds) {
            throw new HttpProblem(401, reason, detail);
        }
    }
}
