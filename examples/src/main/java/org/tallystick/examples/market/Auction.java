package org.tallystick.examples.market;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.Unit;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** An English auction. The contract holds the item and the highest bid, and refunds a bid as soon as it is outbid. */
public final class Auction extends RecordContract {
    /** Offers the sender's item, for which it must have approved this contract. Returns the number of the lot. */
    public record Offer(long item, Hash asset, @Unit("{asset}") Amount minimum, Instant endsAt) implements Call<Long> {}

    /** Bids at least the minimum, and more than the highest bid, within the sender's allowance. */
    public record Bid(long lot, Hash asset, @Unit("{asset}") Amount amount) implements Call<Void> {}

    /** Exchanges item and price after the end, or returns the item if there was no bid. Any account may send it. */
    public record Close(long lot) implements Call<Void> {}

    /** Returns an open lot. */
    public record LotOf(long lot) implements Query<Lot> {}

    /** The lot does not exist, or is closed. */
    public record UnknownLot(long lot) implements Reason {}

    /** The bid is in another asset, or below {@code minimum}. */
    public record BidTooLow(Hash asset, @Unit("{asset}") Amount minimum) implements Reason {}

    /** Bidding has ended. */
    public record Ended(Instant endsAt) implements Reason {}

    /** Bidding has not ended. */
    public record NotEnded(Instant endsAt) implements Reason {}

    /** An open lot. */
    public record Lot(AccountId seller, Offer offer, Optional<HighestBid> highest) {}

    /** The bid that the contract holds. */
    public record HighestBid(AccountId bidder, Bid bid) {}

    private final StateMap<Long, Lot> lots = table("lots", Long.class, Lot.class);
    private final StateValue<Long> lastNumber = value("lastNumber", Long.class);

    /** Registers the handlers. */
    public Auction() {
        super("auction", 1);
        call(Offer.class, this::offer);
        voidCall(Bid.class, this::bid);
        voidCall(Close.class, this::close);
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
        Offer offer = lot.offer();
        require(context.timestamp().isBefore(offer.endsAt()), new Ended(offer.endsAt()));
        Amount minimum = lot.highest().map(highest -> highest.bid().amount().plus(Amount.of(1))).orElse(offer.minimum());
        boolean isEnough = bid.asset().equals(offer.asset()) && bid.amount().compareTo(minimum) >= 0;
        require(isEnough, new BidTooLow(offer.asset(), minimum));
        if (lot.highest().isPresent()) {
            HighestBid outbid = lot.highest().get();
            context.call(new TokenContract.Transfer(offer.asset(), outbid.bidder(), outbid.bid().amount()));
        }
        context.call(new TokenContract.TransferFrom(offer.asset(), context.sender(), context.self(), bid.amount()));
        lots.put(context, bid.lot(), new Lot(lot.seller(), offer, Optional.of(new HighestBid(context.sender(), bid))));
    }

    private void close(Close call, CallContext context) throws ContractRevert {
        Lot lot = find(context, call.lot());
        Offer offer = lot.offer();
        require(!context.timestamp().isBefore(offer.endsAt()), new NotEnded(offer.endsAt()));
        lots.remove(context, call.lot());
        AccountId nextOwner = lot.highest().map(HighestBid::bidder).orElse(lot.seller());
        context.call(new ItemRegistry.Transfer(offer.item(), context.self(), nextOwner));
        if (lot.highest().isPresent()) {
            context.call(new TokenContract.Transfer(offer.asset(), lot.seller(), lot.highest().get().bid().amount()));
        }
    }

    private Lot find(StateReader state, long lot) throws ContractRevert {
        return lots.get(state, lot).orElseThrow(() -> new ContractRevert(new UnknownLot(lot)));
    }
}
