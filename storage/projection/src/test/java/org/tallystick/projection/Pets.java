package org.tallystick.projection;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;

/** Version 1 of a contract; {@link MorePets} is version 2. */
public final class Pets extends RecordContract {
    /** Where a pet lives. */
    public enum Kennel {
        NORTH
    }

    /** The key of a pet. */
    public record Place(Kennel kennel) {}

    /** Brings a dog. */
    public record Dog(int age) implements Call<Void> {}

    /** Version 2 drops it. */
    @Label(in = "en", value = "Paid {cents} with a fee of {fee}.")
    public record Paid(long cents, long fee) implements Event {}

    /** Version 2 drops it. */
    @Label(in = "en", value = "No dog is {age} years old.")
    public record NoSuchAge(int age) implements Reason {}

    public Pets() {
        super("pets", 1);
        StateMap<Place, Dog> all = lookup("all", Place.class, Dog.class);
        act(Dog.class, (dog, context) -> {
            require(dog.age() >= 0, new NoSuchAge(dog.age()));
            all.put(context, new Place(Kennel.NORTH), dog);
            context.emit(new Paid(30_000, 5));
        });
    }
}
