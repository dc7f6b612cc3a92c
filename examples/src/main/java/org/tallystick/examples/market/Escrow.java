package org.tallystick.examples.market;

import java.time.Instant;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.Unit;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Settles trades by delivery versus payment: the seller gets the buyer's tokens exactly if the buyer gets the item. */
public final class Escrow extends RecordContract {
    /** The buyer pays the price into escrow, within its allowance. Returns the number of the trade. */
    public record Buy(AccountId seller, long item, Hash asset, @Unit("{asset}") Amount price, Instant deadline)
            implements Call<Long> {}

    /** The seller delivers the item before the deadline, and is paid. It must have approved this contract for the item. */
    public record Deliver(long trade) implements Call<Void> {}

    /** Returns the price to the buyer, from the deadline on. Any account may send it. */
    @AllowedWhilePaused
    public record Refund(long trade) implements Call<Void> {}

    /** A trade that is paid, but neither delivered nor refunded. */
    public record Trade(AccountId buyer, Buy terms) {}

    private final StateMap<Long, Trade> trades = table("trades", Long.class, Trade.class);
    private final StateValue<Long> lastNumber = value("lastNumber", Long.class);

    /** Registers the handlers. */
    public Escrow() {
        super("escrow", 1);
        call(Buy.class, this::buy);
        voidCall(Deliver.class, this::deliver);
        voidCall(Refund.class, this::refund);
    }

    private long buy(Buy terms, CallContext context) throws ContractRevert {
        context.call(new TokenContract.TransferFrom(terms.asset(), context.sender(), context.self(), terms.price()));
        long number = lastNumber.get(context).orElse(0L) + 1;
        lastNumber.set(context, number);
        trades.put(context, number, new Trade(context.sender(), terms));
        return number;
    }

    private void deliver(Deliver call, CallContext context) throws ContractRevert {
        Trade trade = close(context, call.trade());
        Buy terms = trade.terms();
        require(context.sender().equals(terms.seller()), new NotSeller());
        require(context.timestamp().isBefore(terms.deadline()), new TooLate(terms.deadline()));
        context.call(new ItemRegistry.Transfer(terms.item(), terms.seller(), trade.buyer()));
        context.call(new TokenContract.Transfer(terms.asset(), terms.seller(), terms.price()));
    }

    private void refund(Refund call, CallContext context) throws ContractRevert {
        Trade trade = close(context, call.trade());
        Buy terms = trade.terms();
        require(!context.timestamp().isBefore(terms.deadline()), new TooEarly(terms.deadline()));
        context.call(new TokenContract.Transfer(terms.asset(), trade.buyer(), terms.price()));
    }

    private Trade close(CallContext context, long number) throws ContractRevert {
        Trade trade = trades.get(context, number).orElseThrow(() -> new ContractRevert(new NotOpen(number)));
        trades.remove(context, number);
        return trade;
    }

    /** The trade does not exist, or has been delivered or refunded. */
    public record NotOpen(long trade) implements Reason {}

    /** Only the seller can deliver. */
    public record NotSeller() implements Reason {}

    /** The deadline for delivery has passed. */
    public record TooLate(Instant deadline) implements Reason {}

    /** The seller can still deliver. */
    public record TooEarly(Instant deadline) implements Reason {}
}
