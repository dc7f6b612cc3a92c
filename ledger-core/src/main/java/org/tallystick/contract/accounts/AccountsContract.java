package org.tallystick.contract.accounts;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;
import org.tallystick.support.Experimental;

/**
 * Built-in contract for key rotation and social recovery. An account changes its own keys; if they are lost, more than half of
 * its delegates can set new ones after {@link #RECOVERY_DELAY}, unless the account objects.
 */
public final class AccountsContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = new ContractId("accounts");

    /** The contract version. */
    public static final int VERSION = 1;

    /** The period during which an account can object to a recovery. */
    public static final Duration RECOVERY_DELAY = Duration.ofDays(7);

    /**
     * An account's key configuration.
     *
     * @param keys sorted ascending, without duplicates; empty if the account still has only its initial key
     * @param threshold the number of signatures required
     * @param delegates accounts that may jointly set new keys; sorted ascending, without duplicates
     */
    public record Keys(
            @MaxItems(16) List<PublicKey> keys,
            int threshold,
            @MaxItems(16) List<AccountId> delegates) {
        static final Keys FIRST = new Keys(List.of(), 1, List.of());

        static Keys of(Optional<AccountRecord> account) {
            return account.map(now -> new Keys(now.keys(), now.threshold(), now.delegates()))
                    .orElse(FIRST);
        }

        AccountRecord toAccount() throws ContractRevert {
            try {
                return new AccountRecord(keys, threshold, delegates);
            } catch (IllegalArgumentException e) {
                throw new ContractRevert(new ImpossibleKeys());
            }
        }
    }

    /** Replaces the sender's keys, which invalidates everything signed with the old keys that is not yet final. */
    public record ChangeKeys(Keys keys) implements Call<Void> {}

    /** Publishes the sender's public encryption key. */
    public record PublishEncryptionKey(@MaxBytes(200) Bytes key) implements Call<Void> {}

    /** A delegate requests new keys for an account. Returns the earliest time at which they can be set. */
    public record Recover(AccountId account, Keys keys) implements Call<Instant> {}

    /** Vetoes all recovery requests from the sender's delegates. */
    public record StopRecovery() implements Call<Void> {}

    /** Sets the keys that more than half of the delegates have requested, once the delay has passed. Any account may send it. */
    public record Complete(AccountId account, Keys keys) implements Call<Void> {}

    /** Returns an account's current keys. */
    @Experimental
    public record KeysOf(AccountId account) implements Query<Keys> {}

    /** Returns an account's keys at the start of a block. Its calls in that block were signed with these or the next block's keys. */
    public record KeysAt(AccountId account, long height) implements Query<Keys> {}

    /** Returns an account's public encryption key. */
    @Experimental
    public record EncryptionKeyOf(AccountId account) implements Query<Optional<Bytes>> {}

    /** Lists the recovery requests for an account. */
    @Experimental
    public record RequestsFor(AccountId account) implements Query<List<Request>> {}

    /** An account's keys were changed. */
    @Label(in = "en", value = "{account} has new keys.")
    @Label(in = "nl", value = "{account} heeft nieuwe sleutels.")
    @Experimental
    public record KeysChanged(AccountId account) implements Event {}

    /** A delegate has requested new keys; the account can object until the given time. */
    public record RecoveryRequested(AccountId account, AccountId delegate, Instant until) implements Event {}

    /** An account vetoed its recovery. */
    @Experimental
    public record RecoveryStopped(AccountId account) implements Event {}

    /** The keys, key order, threshold or delegates are invalid. */
    @Label(
            in = "en",
            value = "An account needs 1 to 16 keys in ascending order, and a threshold of at most that number.")
    @Label(
            in = "nl",
            value = "Een account heeft 1 tot 16 sleutels in oplopende volgorde, en hoogstens zoveel moeten tekenen.")
    record ImpossibleKeys() implements Reason {}

    /** The keys have already changed in this block. */
    @Label(in = "en", value = "The keys were changed a moment ago. Try again.")
    @Label(in = "nl", value = "De sleutels zijn zojuist gewijzigd. Probeer het opnieuw.")
    @Experimental
    public record JustChanged() implements Reason {}

    /** The sender is not a delegate of the account. */
    @Label(in = "en", value = "Only a delegate of the account can do this.")
    @Label(in = "nl", value = "Alleen een gevolmachtigde van het account kan dit doen.")
    @Experimental
    public record NotADelegate(AccountId account) implements Reason {}

    /** No recovery is ready to be completed. */
    @Label(in = "en", value = "No recovery has both enough approvals from delegates and an elapsed delay.")
    @Label(in = "nl", value = "Er is geen herstel dat genoeg gevolmachtigden steunen en waarvan de tijd gekomen is.")
    @Experimental
    public record NothingToComplete(AccountId account) implements Reason {}

    /**
     * The keys that a delegate has requested, and the earliest time at which they can be set.
     *
     * @param removals the delegate's removal count at the time of the request; a later removal invalidates the request
     */
    @Experimental
    public record Request(AccountId delegate, Keys keys, Instant from, long removals) {}

    /** Table key for a recovery request. */
    record Delegate(AccountId account, AccountId delegate) {}

    /** Key of the history table: an account, and the height until which its keys were valid. */
    record Until(AccountId account, long height) {}

    private final StateMap<Until, Keys> history = table("history", Until.class, Keys.class);
    private final StateMap<AccountId, Bytes> encryptionKeys =
            unorderedTable("encryptionKeys", AccountId.class, Bytes.class);
    private final StateMap<Delegate, Request> requests = unorderedTable("requests", Delegate.class, Request.class);

    /** Creates the contract. Instances are stateless. */
    public AccountsContract() {
        super(ID.name(), VERSION);
        labels("en", AccountsLabels.ENGLISH);
        labels("nl", AccountsLabels.DUTCH);
        voidCall(ChangeKeys.class, (change, context) -> setKeys(context, context.sender(), change.keys()));
        voidCall(
                PublishEncryptionKey.class,
                (publish, context) -> encryptionKeys.put(context, context.sender(), publish.key()));
        call(Recover.class, this::recover);
        voidCall(StopRecovery.class, (stop, context) -> {
            clearRequests(context, context.sender());
            context.emit(new RecoveryStopped(context.sender()));
        });
        voidCall(Complete.class, this::complete);
        query(KeysOf.class, (of, state) -> Keys.of(state.account(of.account())));
        query(
                KeysAt.class,
                (at, state) ->
                        history
                                .entries(state)
                                .under(at.account())
                                .after(new Until(at.account(), at.height() - 1))
                                .first(1)
                                .stream()
                                .map(StateMap.Entry::value)
                                .findFirst()
                                .orElseGet(() -> Keys.of(state.account(at.account()))));
        query(EncryptionKeyOf.class, (of, state) -> encryptionKeys.get(state, of.account()));
        query(RequestsFor.class, (of, state) -> requests(state, of.account()));
    }

    private void setKeys(CallContext context, AccountId account, Keys keys) throws ContractRevert {
        AccountRecord next = keys.toAccount();
        Until now = new Until(account, context.height());
        require(
                history.get(context, now).isEmpty(),
                new JustChanged()); // otherwise the history would omit the intermediate keys
        history.put(context, now, Keys.of(context.account(account)));
        clearRequests(context, account);
        ((SystemContext) context).setAccount(account, next);
        context.emit(new KeysChanged(account));
    }

    private Instant recover(Recover call, CallContext context) throws ContractRevert {
        call.keys().toAccount();
        AccountId account = call.account();
        if (!Keys.of(context.account(account)).delegates().contains(context.sender())) {
            throw new ContractRevert(new NotADelegate(account));
        }
        Instant from = context.timestamp().plus(RECOVERY_DELAY);
        long removals = context.membership(context.sender()).removals();
        Request request = new Request(context.sender(), call.keys(), from, removals);
        requests.put(context, new Delegate(account, context.sender()), request);
        context.emit(new RecoveryRequested(account, context.sender(), from));
        return from;
    }

    private void complete(Complete call, CallContext context) throws ContractRevert {
        long due = requests(context, call.account()).stream()
                .filter(request -> request.keys().equals(call.keys())
                        && !context.timestamp().isBefore(request.from())
                        && context.membership(request.delegate()).removals() == request.removals())
                .count();
        if (2 * due <= Keys.of(context.account(call.account())).delegates().size()) {
            throw new ContractRevert(new NothingToComplete(call.account()));
        }
        setKeys(context, call.account(), call.keys());
        encryptionKeys.remove(context, call.account()); // it may also have been lost or stolen
    }

    /** Returns whether a transaction objects to a pending recovery, which an account may do without being admitted. */
    public boolean isObjection(Transaction body, StateReader state) {
        return body.contract().equals(ID)
                && body.call().equals(codec().encode(new StopRecovery()))
                && !requests(state, body.sender()).isEmpty();
    }

    /** Returns the requests of the current delegates. */
    private List<Request> requests(StateReader state, AccountId account) {
        return Keys.of(state.account(account)).delegates().stream()
                .flatMap(delegate -> requests.get(state, new Delegate(account, delegate)).stream())
                .toList();
    }

    private void clearRequests(CallContext context, AccountId account) {
        requests(context, account)
                .forEach(request -> requests.remove(context, new Delegate(account, request.delegate())));
    }
}
