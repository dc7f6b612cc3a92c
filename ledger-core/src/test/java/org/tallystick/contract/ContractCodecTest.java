package org.tallystick.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalTime;
import java.time.MonthDay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Invalid values are rejected on encoding and decoding, with a message that names the field and its limit. */
class ContractCodecTest {
    record Misplaced(@MaxBytes(10) Optional<String> text) implements Call<Void> {}

    record Floating(double amount) implements Call<Void> {}

    record CutOff(LocalTime time) implements Call<Void> {}

    record Holiday(MonthDay day) implements Call<Void> {}

    record Mapping(TreeMap<String, Long> map) implements Call<Void> {}

    record Endless(Optional<Endless> next) implements Call<Void> {}

    record Huge(@MaxItems(1000) List<@MaxBytes(1000) String> texts) implements Call<Void> {}

    record Nothing() {}

    record ManyOfNothing(@MaxItems(60_000) List<@MaxItems(60_000) List<Nothing>> lists) implements Call<Void> {}

    record Box<T>(T content) {}

    record TwoBoxes(Box<Long> number, Box<Boolean> truth) implements Call<Void> {}

    record AddedRequired(@Added long number) implements Call<Void> {}

    record AddedFirst(@Added Optional<Long> first, Optional<Long> second) implements Call<Void> {}

    record OnlyAdded(@Added Optional<Long> number) {}

    record ManyOfAdded(Set<OnlyAdded> items) implements Call<Void> {}

    record GrownKey(long number, @Added Optional<Long> part) {}

    record LongKey(@MaxBytes(300) String key) {}

    /** A contract of one call. */
    private static final class One extends RecordContract {
        <C extends Call<Void>> One(Class<C> type) {
            super("one", 1);
            voidCall(type, (call, context) -> {});
        }
    }

    private static void assertImpossible(Class<? extends Call<Void>> type, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new One(type).codec())
                .withMessageContaining(message);
    }

    @Test
    void anImpossibleContractNamesTheField() {
        assertImpossible(Misplaced.class, "Misplaced.text has @MaxBytes on a java.util.Optional; write it directly");
        assertImpossible(AddedRequired.class, "AddedRequired.number is @Added, so its type must be Optional<…>");
        assertImpossible(AddedFirst.class, "AddedFirst.second follows an @Added field");
        assertImpossible(ManyOfAdded.class, "the items of a set have at least one field");
        assertImpossible(
                Floating.class,
                "Floating.amount has the type double; use Decimal, or Amount for money; supported types are long,");
        assertImpossible(CutOff.class, "CutOff.time has the type java.time.LocalTime; use a Duration since midnight");
        assertImpossible(Holiday.class, "Holiday.day has the type java.time.MonthDay; use an int each for the month");
        assertImpossible(Mapping.class, "Mapping.map has the type java.util.TreeMap; use Map<K, V>");
        assertImpossible(Endless.class, "a record cannot contain itself");
        assertImpossible(ManyOfNothing.class, "the items of a list have at least one field");
        assertImpossible(TwoBoxes.class, "TwoBoxes.truth has a Box<Basic> whose fields differ from another use");
        assertImpossible(Huge.class, "Huge can have 1001002 bytes, at most 122880 are possible");
    }

    /** With a key that the state cannot hold. */
    private static final class Keys extends RecordContract {
        Keys() {
            super("keys", 1);
            table("entries", LongKey.class, Long.class);
        }
    }

    /** With an added field in a key, or in a record that is indexed as a whole. */
    private static final class Grown extends RecordContract {
        Grown(boolean inKey) {
            super("grown", 1);
            Class<?> key = inKey ? GrownKey.class : Long.class;
            index(table("rows", key, GrownKey.class), "value");
        }
    }

    /** A call without a rule. */
    @SuppressWarnings("UnusedNestedClass")
    private static final class Forgotten extends RecordContract {
        record Forget(long number) implements Call<Void> {}

        Forgotten() {
            super("forgotten", 1);
        }
    }

    @Test
    void tablesAndRulesAreCheckedToo() {
        assertThatIllegalArgumentException()
                .isThrownBy(Keys::new)
                .withMessage("the keys of table entries can have 301 bytes; at most 255 are possible");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Grown(true))
                .withMessageStartingWith("the key of table rows has an @Added field");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Grown(false))
                .withMessageStartingWith("an index of table rows contains all of value");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Forgotten().codec())
                .withMessage("Forget has no handler in the contract's constructor");
    }

    enum Size {
        SMALL,
        LARGE
    }

    /** A contract with one field of most kinds. */
    private static final class Shop extends RecordContract {
        record Order(
                @MaxBytes(5) String text,
                int number,
                Size size,
                Instant when,
                @MaxItems(2) List<Long> list) implements Call<Void> {}

        Shop() {
            super("shop", 1);
            voidCall(Order.class, (order, context) -> {});
        }
    }

    private final ContractCodec shop = new Shop().codec();

    private void assertUnfit(Shop.Order order, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> shop.encode(order))
                .withMessage(message);
    }

    @Test
    void aValueThatDoesNotFitIsNotEncoded() {
        Instant now = Instant.ofEpochMilli(1);
        assertUnfit(new Shop.Order("Zwölf", 1, Size.SMALL, now, List.of()), "Order.text has 6 bytes, at most 5");
        assertUnfit(new Shop.Order("a\0", 1, Size.SMALL, now, List.of()), "Order.text has the character U+0000");
        assertUnfit(
                new Shop.Order("\ud800", 1, Size.SMALL, now, List.of()),
                "Order.text: the text has an unpaired surrogate");
        assertUnfit(new Shop.Order(null, 1, Size.SMALL, now, List.of()), "Order.text is null");
        assertUnfit(new Shop.Order("a", 1, null, now, List.of()), "Order.size is null");
        assertUnfit(new Shop.Order("a", 1, Size.SMALL, now, List.of(1L, 2L, 3L)), "Order.list has 3 items, at most 2");
        assertUnfit(
                new Shop.Order("a", 1, Size.SMALL, now.plusNanos(1), List.of()),
                "Order.when has a part of a millisecond: 1970-01-01T00:00:00.001000001Z;"
                        + " use truncatedTo(ChronoUnit.MILLIS)");
    }

    record Renamed(Hash token, @Unit("{asset}") Amount amount) {}

    record NotAnId(long asset, @Unit("{asset}") Amount amount) {}

    record Terms(Optional<Hash> currency) {}

    record Nested(Terms terms, @Unit("{terms.currency}") Amount amount) {}

    private static RecordContract storing(Class<?> record) {
        return new RecordContract("till", 1) {
            {
                value("price", record);
            }
        };
    }

    @Test
    void theUnitOfATokenMustNameAFieldWithAnId() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> storing(Renamed.class))
                .withMessageContaining("Renamed.amount has @Unit(\"{asset}\"), but Renamed has no Hash field asset");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> storing(NotAnId.class))
                .withMessageContaining("NotAnId has no Hash field asset");
        assertThat(storing(Nested.class).codec().schema().toJson()).contains("{terms.currency}");
    }

    private void assertUnreadable(String hex, String message) {
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> shop.call(Bytes.fromHex(hex)))
                .withMessage(message);
    }

    @Test
    void bytesThatAreNoCallAreRejectedWithTheField() throws MalformedException {
        var order = new Shop.Order("abc", 1, Size.LARGE, Instant.ofEpochMilli(1), List.of(7L));
        String good = shop.encode(order).toHex();
        String name = Bytes.utf8("Order\0").toHex();
        assertThat(shop.call(Bytes.fromHex(good))).isEqualTo(order);
        assertUnreadable("", "call of shop begins with none of the names [Order]");
        assertUnreadable(Bytes.utf8("Order2\0").toHex(), "call of shop begins with none of the names [Order]");
        assertUnreadable(good + "00", "the call is followed by 1 unexpected trailing bytes");
        assertUnreadable(good.substring(0, good.length() - 2), "Order.list needs 8 bytes, but only 7 are left");
        assertUnreadable(name + "616263646566", "Order.text has more than 5 bytes");
        assertUnreadable(name + "6162", "Order.text has no zero byte at its end");
        assertUnreadable(name + "ff00", "Order.text is not UTF-8");
        assertUnreadable(
                name + "00" + "80000001" + "02", "Order.size is number 2 of [SMALL, LARGE], which end before it");
    }
}
