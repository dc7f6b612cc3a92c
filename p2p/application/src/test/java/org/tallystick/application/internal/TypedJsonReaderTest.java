package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

class TypedJsonReaderTest {
    private static final TypedJsonReader STRICT = new TypedJsonReader(true);

    enum Size {
        SMALL
    }

    sealed interface Payment {}

    record Cash() implements Payment {}

    record Unrelated() {}

    record Box<T>(T content) {}

    record Nested(Box<Box<Size>> box) {}

    record Scalars(Optional<Integer> count, Optional<String> text, Optional<Size> size, Optional<Bytes> bytes) {}

    record Bounded(
            Optional<@MaxBytes(2) String> name,
            Optional<@MaxItems(2) List<@MaxBytes(1) Bytes>> codes,
            Optional<Map<@MaxBytes(1) String, @MaxBytes(2) String>> notes) {}

    private static void assertRefused(Class<?> type, String json, String message) {
        assertThatThrownBy(() -> STRICT.read(type, json.replace('\'', '"')))
                .isInstanceOf(MalformedException.class)
                .hasMessage(message);
    }

    @Test
    void aLimitAlsoHoldsInsideAnOptionalAListOrAMap() throws MalformedException {
        STRICT.read(Bounded.class, "{\"name\":\"ë\",\"codes\":[\"00\",\"01\"],\"notes\":{\"a\":\"bc\"}}");

        assertRefused(Bounded.class, "{'name':'ëe'}", "Bounded.name has at most 2 bytes");
        assertRefused(Bounded.class, "{'codes':['00','01','02']}", "Bounded.codes has at most 2 items");
        assertRefused(Bounded.class, "{'codes':['0001']}", "Bounded.codes[] has at most 1 bytes");
        assertRefused(Bounded.class, "{'notes':{'ab':''}}", "Bounded.notes{} has at most 1 bytes");
        assertRefused(Bounded.class, "{'notes':{'a':'bcd'}}", "Bounded.notes{} has at most 2 bytes");
    }

    @Test
    void whatWasStoredIsReadThoughItsLimitHasShrunk() throws MalformedException {
        assertThat(new TypedJsonReader(false).read(Bounded.class, "{\"name\":\"long\"}"))
                .isEqualTo(new Bounded(Optional.of("long"), Optional.empty(), Optional.empty()));
    }

    @Test
    void noValueIsCutOrConvertedToFit() {
        assertRefused(Scalars.class, "{'count':2147483648}", "Scalars.count must be a valid Integer");
        assertRefused(Scalars.class, "{'count':true}", "Scalars.count must be a valid Integer");
        assertRefused(Scalars.class, "{'text':7}", "Scalars.text must be a valid String");
        assertRefused(Scalars.class, "{'size':'small'}", "Scalars.size must be a valid Size");
        assertRefused(Scalars.class, "{'bytes':'abc'}", "Scalars.bytes must be a valid Bytes");
    }

    @Test
    void aTypeMemberChoosesOnlyAmongThePermittedRecords() throws MalformedException {
        assertThat(STRICT.read(Payment.class, "{\"_type\":\"Cash\"}")).isEqualTo(new Cash());
        for (String json : List.of("{}", "{'_type':'Unrelated'}", "{'_type':'" + Unrelated.class.getName() + "'}")) {
            assertRefused(Payment.class, json, "Payment needs a _type that is a Payment");
        }
    }

    @Test
    void typeVariablesAreFollowedThroughNestedRecords() throws MalformedException {
        assertThat(STRICT.read(Nested.class, "{\"box\":{\"content\":{\"content\":\"SMALL\"}}}"))
                .isEqualTo(new Nested(new Box<>(new Box<>(Size.SMALL))));
    }

    @Test
    void duplicateMembersAndEndlessNestingAreRejected() {
        String notJson = "this is not JSON of at most 4 MiB, with whole numbers only, and at most 50000 values";
        assertRefused(Scalars.class, "{'count':1,'count':2}", notJson);
        assertRefused(Scalars.class, "[".repeat(50_000) + "]".repeat(50_000), notJson);
    }
}
