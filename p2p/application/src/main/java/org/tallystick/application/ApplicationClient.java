package org.tallystick.application;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.KitOperations.OrderCalls;
import org.tallystick.application.KitOperations.OrderStanding;
import org.tallystick.application.KitOperations.OrderView;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.KitOperations.SubmitApproval;
import org.tallystick.application.KitOperations.SubmitOrder;
import org.tallystick.application.KitOperations.SubmitRejection;
import org.tallystick.application.internal.OperationSender;
import org.tallystick.application.internal.TransactionSender;
import org.tallystick.application.internal.TypedJson;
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
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/**
 * Does over HTTP what a page does with one key. Safe for use by several threads; methods block, and leave nothing to close.
 *
 * <p>A request is repeated while the service is busy or away, for about three minutes; a write still acts once. Methods throw
 * {@link OperationRejectedException} for a refusal, {@link IllegalArgumentException} for a malformed request,
 * {@link LedgerBusyException} if no answer came, which leaves the outcome unknown, and {@link LedgerException} for all else.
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

    /**
     * Makes no connection yet.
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
                gateway, clock, until -> ReaderStatement.sign(chainId, gateway, account, until, key));
        this.transactions = new TransactionSender(sender, chainId, key);
    }

    /** The account of the key. */
    public AccountId account() {
        return account;
    }

    /** Sends a read, or signs and sends a write. */
    public <R> R call(Operation<R> operation) {
        return operation instanceof Operation.Write<R> write
                ? send(write, sign(write))
                : exchange(operation, operation);
    }

    /**
     * Makes a call in a transaction of the key's own account, and returns when that is final. Two clients of one key must not do
     * this at the same time. On a ledger with fees the account pays, at most the default limit of the genesis for each call.
     *
     * @return the call's answer as plain JSON: a map, list, text, number or boolean; empty if it has none
     * @throws OperationRejectedException also for a revert, with its code and fields
     * @throws LedgerBusyException also if a repetition is rejected, since another node may have taken an earlier attempt
     */
    public Optional<Object> transact(ContractCodec contract, Call<?> call) {
        return transactions.send(contract, call);
    }

    /** Signs a write without sending it, for a program that stores it first. It is valid for five minutes. */
    public SignedWrite sign(Operation.Write<?> write) {
        if (organisation == null) {
            organisation = call(new AboutKit()).organisation();
        }
        SignedWrite bare = new SignedWrite(TypedJson.write(write), Secrets.random(), number(), end(), List.of());
        Intent intent = bare.intent(organisation, write.getClass().getSimpleName());
        return new SignedWrite(
                bare.body(),
                bare.salt(),
                bare.number(),
                bare.validUntil(),
                INTENTS.sign(chainId, intent, account, key).signatures());
    }

    /**
     * Signs a statement of a contract, for a field of a write. The service relays it.
     *
     * @param statement makes the record from a random number and an end in five minutes
     * @throws IllegalArgumentException if no call of the contract takes such a statement
     */
    public <S extends Statement> Signed<S> signStatement(
            ContractCodec contract, BiFunction<Long, Instant, S> statement) {
        return contract.sign(chainId, statement.apply(number(), end()), account, key);
    }

    /** Sends what {@link #sign} has made of a write; harmless to repeat. */
    public <R> R send(Operation.Write<R> write, SignedWrite signed) {
        return exchange(write, signed);
    }

    @SuppressWarnings("unchecked")
    private <R> R exchange(Operation<R> operation, Object body) {
        String name = operation.getClass().getSimpleName();
        try {
            return (R) TypedJson.readAnswer(operation.getClass(), sender.post(name, TypedJson.write(body)));
        } catch (MalformedException e) {
            throw new LedgerException("the answer to " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Makes a write that drafts an order, and signs that. Returns the order's id. */
    public Hash prepare(Operation.Write<Orders.Draft> write) {
        return submit(call(write));
    }

    /** Signs a draft as its preparer, after checking its hash against its calls. Returns the order's id. */
    public Hash submit(Orders.Draft draft) {
        OrderView view = checked(draft.draftOrder());
        Orders.Summary order = view.summary();
        PrepareOrder statement = new PrepareOrder(
                order.office(),
                order.kind(),
                order.hash(),
                order.steps(),
                order.expiresAt(),
                view.number().orElseThrow(() -> Operation.refusal("NoDraft")),
                end(),
                Optional.empty());
        call(new SubmitOrder(APPROVALS.sign(chainId, statement, account, key)));
        return draft.draftOrder();
    }

    /** Approves an order after checking its hash against its calls, and returns when it has ended. Steps may have failed. */
    public Orders.Summary approve(Hash order) {
        Orders.Summary summary = checked(order).summary();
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

    /** Returns when an order has ended, or gives up after about three minutes. Its {@code onEnded} may still be running. */
    public Orders.Summary awaitEnd(Hash order) {
        return OperationSender.until(
                "the end of the order " + order,
                () -> Optional.of(call(new OrderStanding(order)))
                        .filter(summary -> summary.state().hasEnded()));
    }

    private OrderView checked(Hash order) {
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
            throw new LedgerException("the service shows other calls than those of the order " + order);
        }
        return view;
    }

    private static long number() {
        return Secrets.random().word(0) & Long.MAX_VALUE;
    }

    private Instant end() {
        return clock.instant().plus(VALIDITY).truncatedTo(ChronoUnit.MILLIS);
    }
}
