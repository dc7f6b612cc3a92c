package org.tallystick.examples.market;

import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.model.AccountId;

/** A registry of unique assets, as in ERC-721: each item has one owner, who can approve one other account to transfer it. */
public final class ItemRegistry extends RecordContract {
    /** Creates an item that the sender owns, and returns its number. */
    public record Mint(String description) implements Call<Long> {}

    /** Allows an account or contract to transfer the sender's item once; empty revokes that. */
    public record Approve(long item, Optional<AccountId> spender) implements Call<Void> {}

    /** Transfers an item, if {@code from} owns it. For the owner, or the approved spender. */
    public record Transfer(long item, AccountId from, AccountId to) implements Call<Void> {}

    /** Returns an item; reverts if it does not exist. */
    public record ItemOf(long item) implements Query<Item> {}

    /** An item has a new owner. */
    public record Transferred(long item, AccountId from, AccountId to) implements Event {}

    /** The item does not exist. */
    public record UnknownItem(long item) implements Reason {}

    /** The account does not own the item. */
    public record NotOwner(long item, AccountId account) implements Reason {}

    /** The owner has not approved the account. */
    public record NotApproved(long item, AccountId account) implements Reason {}

    /** An item. Anybody can mint one, so a buyer should check its issuer. */
    public record Item(AccountId issuer, String description, AccountId owner, Optional<AccountId> spender) {}

    private final StateMap<Long, Item> items = table("items", Long.class, Item.class);
    private final StateValue<Long> lastNumber = value("lastNumber", Long.class);

    /** Registers the handlers. */
    public ItemRegistry() {
        super("items", 1);
        MarketLabels.ITEMS.forEach(this::labels);
        call(Mint.class, this::mint);
        voidCall(Approve.class, this::approve);
        voidCall(Transfer.class, this::transfer);
        query(ItemOf.class, (query, state) -> find(state, query.item()));
    }

    private long mint(Mint call, CallContext context) {
        long number = lastNumber.get(context).orElse(0L) + 1;
        lastNumber.set(context, number);
        items.put(context, number, new Item(context.sender(), call.description(), context.sender(), Optional.empty()));
        return number;
    }

    private void approve(Approve call, CallContext context) throws ContractRevert {
        Item item = find(context, call.item());
        require(item.owner().equals(context.sender()), new NotOwner(call.item(), context.sender()));
        items.put(context, call.item(), new Item(item.issuer(), item.description(), item.owner(), call.spender()));
    }

    private void transfer(Transfer call, CallContext context) throws ContractRevert {
        Item item = find(context, call.item());
        AccountId sender = context.sender();
        require(item.owner().equals(call.from()), new NotOwner(call.item(), call.from()));
        boolean isAllowed = sender.equals(item.owner()) || item.spender().equals(Optional.of(sender));
        require(isAllowed, new NotApproved(call.item(), sender));
        items.put(context, call.item(), new Item(item.issuer(), item.description(), call.to(), Optional.empty()));
        context.emit(new Transferred(call.item(), call.from(), call.to()));
    }

    private Item find(StateReader state, long item) throws ContractRevert {
        return items.get(state, item).orElseThrow(() -> new ContractRevert(new UnknownItem(item)));
    }
}
