package org.tallystick.examples.towns;

import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/**
 * Settlement contract on a ledger shared by two towns. It forwards each town's tickets to the other, and tracks their debts. A
 * town can never claim more than the other has guaranteed, regardless of its own ledger.
 */
public final class Settlement extends RecordContract {
    /** The role that confirms payments, in the scope of the town that receives them. */
    public static final String TREASURER = "treasurer";

    /** The names under which the ledgers of the two towns are registered. */
    public record Towns(String first, String second) {}

    /** Accepts a town's reservation for a ticket. */
    public record Guarantee(Proven<CityPass.Reserved> reservation) implements Call<Void> {}

    /** Accepts a payment that a visitor has made in a town. */
    public record Charge(Proven<CityPass.Spent> payment) implements Call<Void> {}

    /** The other town's treasurer confirms that a town has paid off a part of its debt. */
    public record Settle(
            @MaxBytes(64) String debtor, @Unit("EUR/100") Amount amount) implements Call<Void> {}

    /** The position of a town towards the other. */
    public record PositionOf(@MaxBytes(64) String town) implements Query<Position> {}

    /** For the other town's ledger: it can honour a ticket. */
    public record Guaranteed(
            Hash destination,
            AccountId ticket,
            @Unit("EUR/100") Amount amount) implements Event {}

    /** The name is of neither town, or the other town's ledger is not registered. */
    public record NoSuchTown() implements Reason {}

    /**
     * A town's liabilities.
     *
     * @param guaranteed on its tickets, and not spent yet
     * @param owed for what its residents have spent in the other town
     */
    public record Position(
            @Unit("EUR/100") Amount guaranteed,
            @Unit("EUR/100") Amount owed) {}

    /** The key of a position. */
    public record TownKey(@MaxBytes(64) String town) {}

    private final Towns towns;
    private final StateMap<TownKey, Position> positions = table("positions", TownKey.class, Position.class);

    /** Between Delft and Gouda. */
    public Settlement() {
        this(new Towns("delft", "gouda"));
    }

    /** Between any two towns. */
    public Settlement(Towns towns) {
        super("settlement", 1, towns);
        this.towns = towns;
        labels("en", TownLabels.SETTLEMENT_ENGLISH);
        labels("nl", TownLabels.SETTLEMENT_DUTCH);
        voidCall(Guarantee.class, this::guarantee);
        voidCall(Charge.class, this::charge);
        voidCall(Settle.class, this::settle);
        query(PositionOf.class, (query, state) -> positionOf(query.town(), state));
    }

    private void guarantee(Guarantee call, CallContext context) throws ContractRevert {
        String home = call.reservation().ledger();
        Hash destination = context.query(new BridgeContract.ClientOf(otherThan(home)))
                .orElseThrow(() -> new ContractRevert(new NoSuchTown()))
                .chainId();
        CityPass.Reserved reserved = context.bridge().accept(call.reservation(), home, "citypass");
        Position before = positionOf(home, context);
        positions.put(
                context, new TownKey(home), new Position(before.guaranteed().plus(reserved.amount()), before.owed()));
        context.emit(new Guaranteed(destination, reserved.ticket(), reserved.amount()));
    }

    private void charge(Charge call, CallContext context) throws ContractRevert {
        String visited = call.payment().ledger();
        String home = otherThan(visited);
        Amount amount =
                context.bridge().accept(call.payment(), visited, "citypass").amount();
        Position before = positionOf(home, context);
        positions.put(
                context,
                new TownKey(home),
                new Position(before.guaranteed().minus(amount), before.owed().plus(amount)));
    }

    private void settle(Settle call, CallContext context) throws ContractRevert {
        context.requireRole(TREASURER, otherThan(call.debtor()), call.amount());
        Position before = positionOf(call.debtor(), context);
        positions.put(
                context,
                new TownKey(call.debtor()),
                new Position(before.guaranteed(), before.owed().minus(call.amount())));
    }

    /** Reverts for a third ledger, even one that the governors have registered. */
    private String otherThan(String town) throws ContractRevert {
        require(town.equals(towns.first()) || town.equals(towns.second()), new NoSuchTown());
        return town.equals(towns.first()) ? towns.second() : towns.first();
    }

    private Position positionOf(String town, StateReader state) {
        return positions.get(state, new TownKey(town)).orElse(new Position(Amount.ZERO, Amount.ZERO));
    }
}
