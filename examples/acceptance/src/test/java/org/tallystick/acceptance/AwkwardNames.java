package org.tallystick.acceptance;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Event;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Decimal;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Contracts whose names are keywords, belong to generators and their libraries, or are equal once a generator has changed them. */
public final class AwkwardNames {
    private AwkwardNames() {}

    static Contract<?>[] contracts() {
        return new Contract<?>[] {new Api(), new Block(), new CarPark(), new Car()};
    }

    /** With its records it spells the classes of every generated client. */
    public static final class Api extends RecordContract {
        public enum Kind {
            a,
            A,
            fooBar,
            FOO_BAR,
            FOO__BAR,
            NULL,
            value,
            values,
            delete,
            constructor,
            A_
        }

        public record Add(long number, @MaxBytes(20) String type) implements Call<Long> {}

        public record AddDraft(int draft) implements Query<Integer> {}

        public record Client(
                int function,
                int delete,
                int in,
                int var,
                int let,
                int typeof,
                int await,
                int export,
                int object,
                int list,
                int string,
                int file,
                int value,
                int json,
                int o,
                int sb,
                int prefix,
                int joiner,
                int instance,
                int builder,
                int configuration,
                int additionalProperties,
                int then,
                int xAxis,
                int toJSON,
                int prototype,
                int isOpen,
                boolean open,
                Optional<Integer> constructor,
                Optional<Integer> valueOf,
                Optional<Integer> hasOwnProperty)
                implements Query<Client> {}

        public record Response(
                Kind type,
                @MaxItems(20) List<Kind> kinds,
                @MaxItems(3) List<Optional<Integer>> gaps,
                @MaxItems(3) List<Optional<Circle>> circles,
                @MaxItems(3) List<@MaxItems(3) List<Circle>> grid)
                implements Query<Response> {}

        public record ResponseRaw() implements Query<Boolean> {}

        public record ResponseWithHttpInfo() implements Query<Boolean> {}

        public record Url(int url, int uRL) implements Query<Url> {}

        /** Apart from {@link Url}, as some file systems could not hold both class files. */
        public interface Capitals {
            record URL(int name, int setName) implements Query<Integer> {}
        }

        public record Link(@MaxBytes(9) String toUrlQueryString) implements Query<Integer> {}

        public sealed interface Shape {}

        public record Circle(int size) implements Shape {}

        public record Square(int size) implements Shape {}

        public record Dot() implements Shape {}

        public sealed interface Payment {}

        public record Card(@MaxBytes(9) String type) implements Payment {}

        public record Cash(int type) implements Payment {}

        public record Pay(@MaxItems(3) List<Shape> shapes, Shape shape, Payment payment) implements Query<Pay> {}

        public record Drawing(
                Optional<@MaxItems(3) List<Integer>> layers,
                @MaxItems(3) List<Optional<Shape>> slots,
                @MaxItems(3) List<@MaxItems(3) List<Shape>> rows)
                implements Query<Drawing> {}

        public record Inherited(int size, Optional<Circle> constructor, Optional<@MaxItems(3) List<Circle>> valueOf)
                implements Query<Inherited> {}

        public record Renamed(int cLASS, int propertyClass) implements Query<Renamed> {}

        public record Box<T>(T content) {}

        public record BoxCircle(Box<Circle> box) implements Query<Integer> {}

        /** Generators remove the prefix that all constants share. */
        public enum Step {
            STEP_,
            STEP_1,
            STEP_class,
            STEP_STEP_1
        }

        public enum Flag {
            flag_value,
            flag_Value1,
            flag_value_1,
            flag_true
        }

        /** Packages, local variables and methods of generated classes. */
        public record Scope(
                @MaxItems(3) List<Circle> org,
                @MaxItems(3) List<Integer> i,
                int jakarta,
                int suffix,
                int containerPrefix,
                int yield,
                int record,
                int arguments,
                int undefined,
                Step step,
                Flag flag)
                implements Query<Optional<Shape>> {}

        public record Language(boolean java) implements Query<Integer> {}

        public record Same(Url equals) implements Query<Integer> {}

        public record Indent(Url toIndentedString) implements Query<Integer> {}

        /** Generators turn some formats into types of their own, which lose digits or move the day. */
        public record Terms(LocalDate day, YearMonth month, Duration term, Decimal rate) implements Query<Terms> {}

        /** It has no file, and generated code for forms has variables of these names. */
        @Personal("benefits")
        public record Contact(String name, Optional<String> entity, Optional<String> headers, Optional<String> about) {}

        @Personal("benefits")
        public record Letter(String name, Blob scan) {}

        public record Enrol(Attachment<Contact> contact, Attachment<Letter> letter) implements Call<Void> {}

        public record Added(@MaxBytes(20) String type) implements Event {}

        Api() {
            super("api", 1);
            StateMap<Long, Add> added = table("addedEvents", Long.class, Add.class);
            table("constructor", Long.class, Client.class);
            call(Add.class, (add, context) -> {
                added.put(context, add.number(), add);
                context.emit(new Added(add.type()));
                return add.number();
            });
            voidCall(Enrol.class, (enrol, context) -> {});
            query(AddDraft.class, (query, state) -> 0);
            query(Client.class, (query, state) -> query);
            query(Response.class, (query, state) -> query);
            query(ResponseRaw.class, (query, state) -> true);
            query(ResponseWithHttpInfo.class, (query, state) -> true);
            query(Url.class, (query, state) -> query);
            query(Link.class, (query, state) -> 0);
            query(Capitals.URL.class, (query, state) -> 0);
            query(Terms.class, (query, state) -> query);
            query(Pay.class, (query, state) -> query);
            query(Drawing.class, (query, state) -> query);
            query(Inherited.class, (query, state) -> query);
            query(Renamed.class, (query, state) -> query);
            query(Scope.class, (query, state) -> Optional.empty());
            query(Language.class, (query, state) -> 0);
            query(Same.class, (query, state) -> 0);
            query(Indent.class, (query, state) -> 0);
            query(BoxCircle.class, (query, state) -> 0);
        }
    }

    /** With its record and table it spells a type and an operation of the gateway. */
    public static final class Block extends RecordContract {
        public record Line(int width) implements Query<Integer> {}

        Block() {
            super("block", 1);
            table("s", Long.class, Line.class);
            query(Line.class, (line, state) -> line.width());
        }
    }

    /** Its name and record join to the same word as those of {@link Car}. */
    public static final class CarPark extends RecordContract {
        public record Fee(int cents) implements Query<Integer> {}

        CarPark() {
            super("car-park.2", 1);
            query(Fee.class, (fee, state) -> fee.cents());
        }
    }

    /** See {@link CarPark}. */
    public static final class Car extends RecordContract {
        public record Park2Fee(boolean paid) implements Query<Boolean> {}

        Car() {
            super("car", 1);
            query(Park2Fee.class, (fee, state) -> fee.paid());
        }
    }
}
