package org.tallystick.examples.municipality.paper;

import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;

/**
 * Smart contract that counts PIN attempts and records the printing of PIN letters. It never sees a PIN. The service responds
 * only once an attempt is final here, so neither a race nor a restart yields an extra attempt.
 */
public final class Pins extends RecordContract {
    /** Consecutive wrong attempts that permanently lock a PIN. */
    public static final int MAX_IN_A_ROW = 3;

    /** Total wrong attempts that lock a PIN; otherwise a thief could guess twice between any two genuine payments. */
    public static final int MAX_IN_ALL = 10;

    private static final String ENGLISH = """
            SendPin = Note that the PIN letter of a card is printed.
            TryPin = Count a try of a PIN at {shop}.
            TriesOf = The wrong tries of a PIN.
            PinSent = The PIN letter of a card was printed.
            PinMissed = A wrong PIN was typed at {shop}; tries left: {left}.
            PinAlreadySent = This PIN letter has been printed already.
            PinNotSent = The PIN letter of this card has not been printed yet.
            PinLocked = The PIN was wrong too often.
            """;

    private static final String DUTCH = """
            SendPin = Noteer dat de pinbrief van een pas is afgedrukt.
            TryPin = Tel een poging met een pincode bij {shop}.
            TriesOf = De foute pogingen met een pincode.
            PinSent = De pinbrief van een pas is afgedrukt.
            PinMissed = Bij {shop} is een foute pincode ingetoetst; pogingen over: {left}.
            PinAlreadySent = Deze pinbrief is al afgedrukt.
            PinNotSent = De pinbrief van deze pas is nog niet afgedrukt.
            PinLocked = De pincode was te vaak fout.
            sendPin = pinbrief noteren
            tryPin = poging tellen
            pinSent = pinbrief afgedrukt
            pinMissed = foute pincode
            tries = pogingen
            pin = pincode
            town = gemeente
            order = opdracht
            shop = winkel
            isRight = goed
            inARow = fout achter elkaar
            inAll = fout in totaal
            left = pogingen over
            """;

    /** A PIN is identified by the order that issued its card. */
    public record PinId(@MaxBytes(64) String town, Hash order) {}

    /** Failed attempt counters for a PIN whose letter has been printed. */
    public record WrongTries(int inARow, int inAll) {
        /** Returns the number of attempts left. */
        public int left() {
            return Math.min(MAX_IN_A_ROW - inARow, MAX_IN_ALL - inAll);
        }
    }

    /** Called by a clerk to record that a PIN was disclosed. Allowed only once. */
    public record SendPin(PinId pin) implements Call<Void> {}

    /** Called by a clerk to record a PIN attempt at a shop. Reverts if the PIN is locked, even for a correct attempt. */
    public record TryPin(PinId pin, AccountId shop, boolean isRight) implements Call<WrongTries> {}

    /** Returns a PIN's failed attempts, or empty if its letter has not been printed. */
    public record TriesOf(PinId pin) implements Query<Optional<WrongTries>> {}

    /** A PIN letter was printed. */
    public record PinSent(PinId pin) implements Event {}

    /** An incorrect PIN was entered. */
    public record PinMissed(PinId pin, AccountId shop, int left) implements Event {}

    /** The letter has already been printed. */
    public record PinAlreadySent() implements Reason {}

    /** The letter has not been printed, so nobody can know the PIN. */
    public record PinNotSent() implements Reason {}

    /** No attempts remain. */
    public record PinLocked() implements Reason {}

    private final StateMap<PinId, WrongTries> tries = unorderedTable("tries", PinId.class, WrongTries.class);

    /** Version 1. */
    public Pins() {
        super("pins", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        voidCall(SendPin.class, (call, context) -> {
            context.requireRole(Entitlement.CLERK, call.pin().town(), Amount.ZERO);
            require(tries.get(context, call.pin()).isEmpty(), new PinAlreadySent());
            tries.put(context, call.pin(), new WrongTries(0, 0));
            context.emit(new PinSent(call.pin()));
        });
        call(TryPin.class, this::count);
        query(TriesOf.class, (query, context) -> tries.get(context, query.pin()));
    }

    private WrongTries count(TryPin call, CallContext context) throws ContractRevert {
        context.requireRole(Entitlement.CLERK, call.pin().town(), Amount.ZERO);
        WrongTries before = tries.get(context, call.pin()).orElseThrow(() -> new ContractRevert(new PinNotSent()));
        require(before.left() > 0, new PinLocked());
        WrongTries after = call.isRight()
                ? new WrongTries(0, before.inAll())
                : new WrongTries(before.inARow() + 1, before.inAll() + 1);
        tries.put(context, call.pin(), after);
        if (!call.isRight()) {
            context.emit(new PinMissed(call.pin(), call.shop(), after.left()));
        }
        return after;
    }
}
