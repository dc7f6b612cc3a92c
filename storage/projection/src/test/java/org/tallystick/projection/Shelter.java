package org.tallystick.projection;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** A contract whose rows tests write without a node. It has a variant, lists, and more fields than a table has columns. */
public final class Shelter extends RecordContract {
    public enum Food {
        MEAT,
        FISH
    }

    public record Meal(Optional<Food> food) {}

    public sealed interface Animal {}

    public record Dog(
            @MaxItems(2) List<Meal> meals, @MaxBytes(2_000) String story) implements Animal {}

    public record Cat(Instant born, @MaxBytes(8) Bytes chip) implements Animal {}

    public record Four(int a, int b, int c, int d) {}

    public record Sixteen(Four a, Four b, Four c, Four d) {}

    public record SixtyFour(Sixteen a, Sixteen b, Sixteen c, Sixteen d) {}

    public record Filler(SixtyFour a, SixtyFour b, SixtyFour c, SixtyFour d) {}

    /** The filler uses up all columns, so the fields after it have none. */
    public record Chart(
            Optional<Filler> filler,
            long grams,
            Optional<@MaxBytes(16) String> remark,
            @MaxBytes(8) Bytes chip) {}

    public sealed interface Bill {}

    public record BillV1(int price, int due) implements Bill {}

    public record BillV2(long price, Instant due) implements Bill {}

    public record BillV3(Optional<Decimal> price) implements Bill {}

    public record Feed(long animal) implements Call<Void> {}

    public record Fed(long animal) implements Event {}

    final StateMap<Long, Animal> animals = table("animals", Long.class, Animal.class);
    final StateMap<Long, Chart> charts = table("charts", Long.class, Chart.class);
    final StateMap<Long, Bill> bills = table("bills", Long.class, Bill.class);

    Shelter() {
        super("shelter", 1);
        voidCall(Feed.class, (feed, context) -> context.emit(new Fed(feed.animal())));
    }
}
