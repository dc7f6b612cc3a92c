package org.tallystick.examples.market;

import java.time.Duration;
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
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** An English auction. The contract holds the item and the highest bid, and refunds a bid as soon as it is outbid. */
public final class Auction extends RecordContract {
    /** Offers the sender's item, for which it must have approved this contract. Returns the number of the lot. */
    public record Offer(long item, Price minimum, Instant endsAt) implements Call<Long> {}

    /** Bids at least the minimum, and more than the highest bid, within the sender's allowance. */
    public record Bid(long lot, Price price) implements Call<Void> {}

    /** Exchanges item and price after the end, or returns the item if there was no bid. Any account may send it. */
    public record Close(long lot) implements Call<Void> {}

    /** Returns the highest bid if the lot is still open a week after the end, as when the registry blocks its item. */
    @AllowedWhilePaused
    public record Refund(long lot) implements Call<Void> {}

    /** Returns an open lot. */
    public record LotOf(long lot) implements Query<Lot> {}

    /** The lot does not exist, or is closed. */
    public record UnknownLot(long lot) implements Reason {}

    /** The bid is in another asset, or below {@code minimum}. */
    public record BidTooLow(Price minimum) implements Reason {}

    /** Bidding has ended. */
    public record Ended(Instant endsAt) implements Reason {}

    /** The lot cannot be closed or refunded yet. */
    public record TooEarly(Instant earliest) implements Reason {}

    /** An open lot. */
    public record Lot(AccountId seller, Offer offer, Optional<HighestBid> highest) {}

    /** The bid that the contract holds. */
    public record HighestBid(AccountId bidder, Price price) {}

    private final StateMap<Long, Lot> lots = table("lots", Long.class, Lot.class);
    private final StateValue<Long> lastNumber = value("lastNumber", Long.class);

    /** Registers the handlers. */
    public Auction() {
        super("auction", 1);
        MarketLabels.AUCTION.forEach(this::labels);
        call(Offer.class, this::offer);
        voidCall(Bid.class, this::bid);
        voidCall(Close.class, this::close);
        voidCall(Refund.class, this::refund);
        query(LotOf.class, (query, state) -> find(state, query.lot()));
    }

    private long offer(Offer offer, CallContext context) throws ContractRevert {
        context.call(new ItemRegistry.Transfer(offer.item(), context.sender(), context.self()));
        long number = lastNumber.get(context).orElse(0L) + 1;
        lastNumber.set(context, number);
        lots.put(context, number, new Lot(context.sender(), offer, Optional.empty()));
        return number;
    }

    private void bid(Bid bid, CallContext context) throws ContractRevert {
        Lot lot = find(context, bid.lot());
        require(
                context.timestamp().isBefore(lot.offer().endsAt()),
                new Ended(lot.offer().endsAt()));
        Price price = bid.price();
        Price minimum = minimumBid(lot);
        boolean isEnough =
                price.asset().equals(minimum.asset()) && price.amount().compareTo(minimum.amount()) >= 0;
        require(isEnough, new BidTooLow(minimum));
        if (lot.highest().isPresent()) {
            HighestBid outbid = lot.highest().get();
            context.call(outbid.price().transferTo(outbid.bidder()));
        }
        context.call(price.transferFrom(context.sender(), context.self()));
        HighestBid highest = new HighestBid(context.sender(), price);
        lots.put(context, bid.lot(), new Lot(lot.seller(), lot.offer(), Optional.of(highest)));
    }

    private static Price minimumBid(Lot lot) {
        return lot.highest()
                .map(HighestBid::price)
                .map(price -> new Price(price.asset(), price.amount().plus(Amount.of(1))))
                .orElse(lot.offer().minimum());
    }

    private void close(Close call, CallContext context) throws ContractRevert {
        Lot lot = find(context, call.lot());
        Offer offer = lot.offer();
        require(!context.timestamp().isBefore(offer.endsAt()), new TooEarly(offer.endsAt()));
        lots.remove(context, call.lot());
        AccountId nextOwner = lot.highest().map(HighestBid::bidder).orElse(lot.seller());
        context.call(new ItemRegistry.Transfer(offer.item(), context.self(), nextOwner));
        if (lot.highest().isPresent()) {
            context.call(lot.highest().get().price().transferTo(lot.seller()));
        }
    }

    private void refund(Refund call, CallContext context) throws ContractRevert {
        Lot lot = find(context, call.lot());
        Instant earliest = lot.offer().endsAt().plus(Duration.ofDays(7));
        require(!context.timestamp().isBefore(earliest), new TooEarly(earliest));
        lots.put(context, call.lot(), new Lot(lot.seller(), lot.offer(), Optional.empty()));
        if (lot.highest().isPresent()) {
            context.call(
                    lot.highest().get().price().transferTo(lot.highest().get().bidder()));
        }
    }

    private Lot find(StateReader state, long lot) throws ContractRevert {
        return lots.get(state, lot).orElseThrow(() -> new ContractRevert(new UnknownLot(lot)));
    }
}
