package org.tallystick.examples.market;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.model.AccountId;

/** Settles trades by delivery versus payment: the seller gets the buyer's tokens exactly if the buyer gets the item. */
public final class Escrow extends RecordContract {
    /** The buyer pays the price into escrow, within its allowance. Returns the number of the trade. */
    public record Buy(AccountId seller, long item, Price price, Instant deadline) implements Call<Long> {}

    /** The seller delivers the item before the deadline, and is paid. It must have approved this contract for the item. */
    public record Deliver(long trade) implements Call<Void> {}

    /** Returns the price to the buyer, from the deadline on. Any account may send it. */
    @AllowedWhilePaused
    public record Refund(long trade) implements Call<Void> {}

    /** Returns a trade, whose terms the seller checks before it delivers; empty unless it is open. */
    public record TradeOf(long trade) implements Query<Optional<Trade>> {}

    /** A trade that is paid, but neither delivered nor refunded. */
    public record Trade(AccountId buyer, AccountId seller, long item, Price price, Instant deadline) {}

    private final StateMap<Long, Trade> trades = table("trades", Long.class, Trade.class);
    private final StateValue<Long> lastNumber = value("lastNumber", Long.class);

    /** Registers the handlers. */
    public Escrow() {
        super("escrow", 1);
        MarketLabels.ESCROW.forEach(this::labels);
        call(Buy.class, this::buy);
        voidCall(Deliver.class, this::deliver);
        voidCall(Refund.class, this::refund);
        query(TradeOf.class, (query, state) -> trades.get(state, query.trade()));
    }

    private long buy(Buy call, CallContext context) throws ContractRevert {
        long number = lastNumber.get(context).orElse(0L) + 1;
        lastNumber.set(context, number);
        Price price = call.price();
        trades.put(context, number, new Trade(context.sender(), call.seller(), call.item(), price, call.deadline()));
        context.call(price.transferFrom(context.sender(), context.self()));
        return number;
    }

    private void deliver(Deliver call, CallContext context) throws ContractRevert {
        Trade trade = close(context, call.trade());
        require(context.sender().equals(trade.seller()), new NotSeller());
        require(context.timestamp().isBefore(trade.deadline()), new TooLate());
        context.call(new ItemRegistry.Transfer(trade.item(), trade.seller(), trade.buyer()));
        context.call(trade.price().transferTo(trade.seller()));
    }

    private void refund(Refund call, CallContext context) throws ContractRevert {
        Trade trade = close(context, call.trade());
        require(!context.timestamp().isBefore(trade.deadline()), new TooEarly());
        context.call(trade.price().transferTo(trade.buyer()));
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
    public record TooLate() implements Reason {}

    /** The seller can still deliver. */
    public record TooEarly() implements Reason {}
}
