package org.tallystick.application;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.KitOperations.KitFacts;
import org.tallystick.application.KitOperations.OrderCalls;
import org.tallystick.application.KitOperations.OrderStanding;
import org.tallystick.application.KitOperations.OrderView;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.KitOperations.SubmitApproval;
import org.tallystick.application.KitOperations.SubmitOrder;
import org.tallystick.application.KitOperations.SubmitRejection;
import org.tallystick.application.internal.client.OperationSender;
import org.tallystick.application.internal.client.TransactionSender;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.RejectOrder;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/**
 * HTTP client that calls an application's operations with one key. Thread-safe; methods block, and there is nothing to close.
 *
 * <p>Requests are retried for about three minutes while the service is busy or unreachable; a write still takes effect only
 * once. Methods throw {@link OperationRejectedException} for a rejection, {@link IllegalArgumentException} for a malformed
 * request, {@link LedgerBusyException} if there was no response and the outcome is unknown, and {@link LedgerException}
 * otherwise.
 */
public final class ApplicationClient {
    private static final Duration VALIDITY = Duration.ofMinutes(5);
    private static final ContractCodec INTENTS = new DossierContract().codec();
    private static final ContractCodec APPROVALS = new ApprovalsContract().codec();

    private final Hash chainId;
    private final Signer key;
    private final AccountId account;
    private final Clock clock;
    private final OperationSender sender;
    private final TransactionSender transactions;
    private volatile String organisation;
    private volatile Instant ledgerTime = Instant.MIN; // as the service last reported it

    /**
     * Creates a client without connecting.
     *
     * @param gateway its address, such as {@code https://town.example.org}
     * @param clock within minutes of the node's
     */
    public ApplicationClient(URI gateway, Hash chainId, Signer key, Clock clock) {
        this.chainId = chainId;
        this.key = key;
        this.account = AccountCodec.idOf(key.publicKey());
        this.clock = clock;
        this.sender = new OperationSender(
                gateway,
                clock,
                until -> AccessToken.sign(chainId, AccessToken.fetchAudience(gateway), account, until, key));
        this.transactions = new TransactionSender(sender, chainId, key);
    }

    /** Returns the signing key's account. */
    public AccountId account() {
        return account;
    }

    /** Sends a read, or signs and sends a write. */
    public <R> R call(Operation<R> operation) {
        return operation instanceof Operation.Write<R> write ? signAndSend(write) : exchange(operation, operation);
    }

    /** Signs again if ledger time has overtaken the write. The number stays the same, so at most one of the two takes effect. */
    private <R> R signAndSend(Operation.Write<R> write) {
        SignedWrite first = sign(write);
        try {
            return send(write, first);
        } catch (OperationRejectedException rejected) {
            if (!isOutOfTime(rejected)) {
                throw rejected;
            }
            return send(write, sign(write, first.salt(), first.number()));
        }
    }

    /** A handler's rejection of a statement has the same reason, but no time. */
    private static boolean isOutOfTime(OperationRejectedException rejected) {
        return "RequestExpired".equals(rejected.getMessage())
                && rejected.values().containsKey("now");
    }

    /**
     * Submits a call in a transaction from the key's own account, and waits for finality. Two clients with the same key must
     * not do this concurrently. On a ledger with fees the account pays, up to the default limit in the genesis for each call.
     *
     * @return the result as plain JSON: a map, list, string, number or boolean; empty if there is none
     * @throws OperationRejectedException also for a revert, with its code and fields
     * @throws LedgerBusyException also if a retry is rejected, since another node may have accepted an earlier attempt
     */
    public Optional<Object> transact(ContractCodec contract, Call<?> call) {
        return transactions.send(contract, call);
    }

    /** Signs a write without sending it, for clients that persist it first. It is valid for five minutes. */
    public SignedWrite sign(Operation.Write<?> write) {
        if (organisation == null) {
            fetchFacts();
        }
        return sign(write, Secrets.random(), number());
    }

    private SignedWrite sign(Operation.Write<?> write, Hash salt, long number) {
        SignedWrite bare = new SignedWrite(TypedJson.write(write), salt, number, expiry(), List.of());
        Intent intent = bare.intent(organisation, write.getClass().getSimpleName());
        return new SignedWrite(
                bare.body(),
                bare.salt(),
                bare.number(),
                bare.validUntil(),
                INTENTS.sign(chainId, intent, account, key).signatures());
    }

    /**
     * Creates a signed statement for a contract, to use as a field of a write. Asks the service for ledger time.
     *
     * @param statement builds the record from a random number and an expiry five minutes ahead
     * @throws IllegalArgumentException if no call of the contract takes such a statement
     */
    public <S extends Statement> Signed<S> signStatement(
            ContractCodec contract, BiFunction<Long, Instant, S> statement) {
        fetchFacts();
        return contract.sign(chainId, statement.apply(number(), expiry()), account, key);
    }

    /** Sends a write signed with {@link #sign}. Idempotent. */
    public <R> R send(Operation.Write<R> write, SignedWrite signed) {
        try {
            return exchange(write, signed);
        } catch (OperationRejectedException rejected) {
            if (isOutOfTime(rejected)) {
                fetchFacts();
            }
            throw rejected;
        }
    }

    private void fetchFacts() {
        KitFacts facts = call(new AboutKit());
        ledgerTime = facts.now();
        organisation = facts.organisation();
    }

    @SuppressWarnings("unchecked")
    private <R> R exchange(Operation<R> operation, Object body) {
        String name = operation.getClass().getSimpleName();
        try {
            return (R) TypedJson.readResponse(
                    responseTypeOf(operation.getClass()), sender.post(name, TypedJson.write(body)));
        } catch (MalformedException e) {
            throw new LedgerException("the response to " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Sends a write that drafts an order, and signs the draft. Returns the order id. */
    public Hash prepare(Operation.Write<Orders.Draft> write) {
        return submit(call(write));
    }

    /** Signs a draft as its preparer, after checking its hash against its calls. Returns the order's id. */
    public Hash submit(Orders.Draft draft) {
        OrderView view = fetchVerified(draft.draftOrder());
        Orders.Summary order = view.summary();
        fetchFacts();
        PrepareOrder statement = new PrepareOrder(
                order.office(),
                order.kind(),
                order.hash(),
                order.steps(),
                order.expiresAt(),
                view.number().orElseThrow(() -> Operation.rejection("NoDraft")),
                expiry(),
                Optional.empty());
        call(new SubmitOrder(APPROVALS.sign(chainId, statement, account, key)));
        return draft.draftOrder();
    }

    /** Approves an order after checking its hash against its calls, and returns when it has ended. Steps may have failed. */
    public Orders.Summary approve(Hash order) {
        Orders.Summary summary = fetchVerified(order).summary();
        call(new SubmitApproval(signStatement(
                APPROVALS,
                (number, end) ->
                        new ApproveOrder(summary.office(), order, summary.hash(), number, end, Optional.empty()))));
        return awaitEnd(order);
    }

    /** Rejects an order. */
    public void reject(Hash order) {
        call(new SubmitRejection(
                signStatement(APPROVALS, (number, end) -> new RejectOrder(order, number, end, Optional.empty()))));
    }

    /** Waits until an order has finished, with a timeout of about three minutes. Its {@code onEnded} may still be running. */
    public Orders.Summary awaitEnd(Hash order) {
        return OperationSender.until(
                "the end of the order " + order,
                () -> Optional.of(call(new OrderStanding(order)))
                        .filter(summary -> summary.state().hasEnded()));
    }

    private OrderView fetchVerified(Hash order) {
        OrderView view = call(new ShowOrder(order));
        List<ApprovalsContract.Step> steps = new ArrayList<>();
        while (steps.size() < view.summary().steps()) {
            List<ApprovalsContract.Step> page =
                    call(new OrderCalls(order, steps.size())).steps();
            if (!steps.addAll(page)) {
                break;
            }
        }
        if (steps.isEmpty()
                || !ApprovalsContract.hashOf(steps).equals(view.summary().hash())) {
            throw new LedgerException("the calls returned by the service do not match order " + order);
        }
        return view;
    }

    private static long number() {
        return Secrets.random().word(0) & Long.MAX_VALUE;
    }

    /** Ledger time is ahead of the clock after a block that is dated in the future. */
    private Instant expiry() {
        return Collections.max(List.of(clock.instant(), ledgerTime))
                .plus(VALIDITY)
                .truncatedTo(ChronoUnit.MILLIS);
    }

    private static Type responseTypeOf(Class<?> operation) {
        for (Type parent : operation.getGenericInterfaces()) {
            if (parent instanceof ParameterizedType generic
                    && (generic.getRawType() == Operation.Read.class
                            || generic.getRawType() == Operation.Write.class)) {
                return generic.getActualTypeArguments()[0];
            }
        }
        throw new IllegalArgumentException(
                operation.getName() + " must itself implement Operation.Read<…> or Operation.Write<…>");
    }
}
