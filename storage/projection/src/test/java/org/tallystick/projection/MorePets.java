package org.tallystick.projection;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.MaxBytes;

/** Version 2 of {@link Pets}: another event and reason, a grown enum in the key, and another kind of value. */
public final class MorePets extends RecordContract {
    /** Where a pet lives. */
    public enum Kennel {
        NORTH,
        SOUTH
    }

    /** The key of a pet. */
    public record Place(Kennel kennel) {}

    /** What a kennel holds. */
    public sealed interface Pet {}

    /** Brings a dog. */
    public record Dog(int age) implements Call<Void>, Pet {}

    /** Brings a cat. Its name sorts before the dog's, and its fields want the names of other columns. */
    public record Cat(@MaxBytes(9) String age, int blockHeight) implements Call<Void>, Pet {}

    /** A dog has come. */
    public record Barked() implements Event {}

    /** The dog is rejected. */
    @Label(in = "en", value = "A dog of {age} is too old.")
    public record TooOld(int age) implements Reason {}

    public MorePets() {
        super("pets", 2);
        StateMap<Place, Pet> all = lookup("all", Place.class, Pet.class);
        act(Dog.class, (dog, context) -> {
            require(dog.age() < 30, new TooOld(dog.age()));
            all.put(context, new Place(Kennel.NORTH), dog);
            context.emit(new Barked());
        });
        act(Cat.class, (cat, context) -> all.put(context, new Place(Kennel.SOUTH), cat));
    }
}
