package org.tallystick.gateway;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.api.Ledger;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Decides who may read what. A decision holds for a second, so that is how long a revoked role or key lasts. Thread-safe. */
final class Readers {
    private static final int MAX_DECISIONS = 2_000;
    private static final int MAX_SCOPE = 64;

    private final Ledger ledger;
    private final HttpGateway.GatewaySettings settings;
    private final LongSupplier nanoTime;
    private final WorkBudgets budgets;
    private final Executor thread;
    private final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();
    private final Map<List<?>, Decision> decisions = new LinkedHashMap<>(16, 0.75f, true);

    /** A reader that has shown who it is, and whether it has the role. */
    private record Known(AccountId account, boolean entitled) {}

    private record Decision(long at, CompletableFuture<Known> reader) {
        boolean wasEntitled() {
            return reader.isDone()
                    && !reader.isCompletedExceptionally()
                    && reader.join().entitled();
        }
    }

    Readers(
            Ledger ledger,
            HttpGateway.GatewaySettings settings,
            LongSupplier nanoTime,
            WorkBudgets budgets,
            Executor thread) {
        this.ledger = ledger;
        this.settings = settings;
        this.nanoTime = nanoTime;
        this.budgets = budgets;
        this.thread = thread;
    }

    /** Completes when the request may go on, and notes its reader in it. Throws or fails with an {@link HttpProblem}. */
    CompletableFuture<Void> authorize(GatewayRequest request) {
        String scope = request.scope;
        boolean open =
                settings.publicScopes().stream().anyMatch(one -> one.isEmpty() || (scope + "/").startsWith(one + "/"));
        String header = request.headers.get("authorization");
        if (header == null) {
            require(open, "NO_STATEMENT", "sign in: send a signed statement as Authorization: Bearer");
            return CompletableFuture.completedFuture(null);
        }
        return decide(header, request).thenAccept(known -> {
            request.reader = known.account();
            request.payer = known.entitled() ? known.account() : request.address; // accounts cost nothing to make
            if (!open && !known.entitled()) {
                throw new HttpProblem(
                        403,
                        "MissingRole",
                        "account " + known.account() + " needs the role reader in the scope \"" + scope + "\"");
            }
        });
    }

    private synchronized CompletableFuture<Known> decide(String header, GatewayRequest request) {
        List<?> key = List.of(header, request.addresses, request.scope);
        Decision last = decisions.get(key);
        if (last == null || nanoTime.getAsLong() - last.at() > TimeUnit.SECONDS.toNanos(1)) {
            if (last == null || !last.wasEntitled()) {
                budgets.require(request.address);
                budgets.charge(request.address, header.length() / 300.0);
            }
            last = new Decision(
                    nanoTime.getAsLong(), CompletableFuture.supplyAsync(() -> check(header, request), thread));
            decisions.put(key, last);
            if (decisions.size() > MAX_DECISIONS) {
                decisions.remove(decisions.keySet().iterator().next());
            }
        }
        return last.reader();
    }

    private Known check(String header, GatewayRequest request) {
        ReaderStatement statement = ReaderStatement.parse(header)
                .orElseThrow(() -> new HttpProblem(401, "MALFORMED", "expected Bearer ACCOUNT.UNTIL.KEY.SIGNATURE"));
        Instant now = ledger.now();
        require(now.isBefore(statement.until()), "EXPIRED", "the statement has ended; the time here is " + now);
        require(
                !statement.until().isAfter(now.plus(ReaderStatement.MAX_VALIDITY)),
                "VALID_TOO_LONG",
                "a statement ends within 10 minutes; the time here is " + now);
        List<String> audiences =
                request.addresses.stream().map(Addresses::origin).distinct().toList();
        require(
                audiences.stream().anyMatch(audience -> isSignedFor(statement, audience)),
                "BAD_SIGNATURE",
                "the statement is not signed for this ledger and "
                        + (audiences.isEmpty() ? "an address of this gateway" : String.join(" or ", audiences)));
        AccountId account = statement.account();
        Set<PublicKey> keys =
                statement.signatures().stream().map(TransactionSignature::key).collect(Collectors.toSet());
        boolean own =
                AccountCodec.areKeysOf(account, ledger.state().keys(account).join(), keys);
        require(own, "WRONG_SIGNERS", "these are not the present keys of account " + account + ", or too few");
        return new Known(
                account,
                settings.readers().contains(account)
                        || hasRole(account, request.scope, now)
                        || ledger.governance()
                                .status()
                                .join()
                                .flatMap(status -> status.governance().find(account))
                                .isPresent());
    }

    private boolean isSignedFor(ReaderStatement statement, String audience) {
        byte[] message = statement.message(ledger.chainId(), audience);
        return statement.signatures().stream().allMatch(one -> verifier.verify(one.key(), message, one.signature()));
    }

    private boolean hasRole(AccountId account, String scope, Instant now) {
        if (scope.length() > MAX_SCOPE) {
            return hasRole(account, scope.substring(0, scope.lastIndexOf('/')), now);
        }
        Query<?> role = new AccessContract.RequireRole(account, HttpGateway.ROLE, scope, Amount.ZERO, now);
        return ledger.records(AccessContract.ID)
                .filter(access -> ledger.query(access.id(), access.encode(role)).join() instanceof QueryResult.Answer)
                .isPresent();
    }

    private static void require(boolean holds, String reason, String detail) {
        if (!holds) {
            throw new HttpProblem(401, reason, detail);
        }
    }
}
