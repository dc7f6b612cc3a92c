package org.tallystick.application.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

class TypedJsonTest {
    sealed interface Shape {}

    record Dot() implements Shape {}

    record Line(long length) implements Shape {}

    record Box<T>(T content) {}

    record Sample(
            Amount amount,
            Optional<LocalDate> day,
            @MaxItems(2) List<Shape> shapes,
            Box<Hash> box,
            Map<String, Integer> counts,
            String text) {}

    record Adult(int age) {
        Adult {
            Operation.require(age >= 18, "TooYoung");
            if (age > 200) {
                throw new IllegalArgumentException("nobody is " + age);
            }
        }
    }

    private static Sample sample(List<Shape> shapes) {
        return new Sample(
                Amount.of(5), Optional.empty(), shapes, new Box<>(Hash.ZERO), Map.of("a", 1), "ë \"\\\n\u202e😀");
    }

    @Test
    void readsWhatItWrites() throws MalformedException {
        Sample sample = sample(List.of(new Dot(), new Line(Long.MIN_VALUE)));
        assertThat(TypedJson.read(Sample.class, TypedJson.write(sample))).isEqualTo(sample);
    }

    @Test
    void writesANumberAsTextOnlyWhereJavaScriptWouldRoundIt() {
        assertThat(TypedJson.write(List.of((1L << 53) - 1, 1L << 53, Amount.of(3))))
                .isEqualTo("[9007199254740991,\"9007199254740992\",3]");
    }

    @Test
    void errorsNameTheFieldAndNoValue() {
        Map<String, String> errors = Map.of(
                "{\"age\":\"secret\"}", "Adult.age must be a valid int",
                "{\"age\":null}", "Adult.age is missing",
                "{\"age\":20,\"secret\":1}", "Adult may have only the members [age]",
                "{\"age\":201}", "Adult must be a valid Adult",
                "[\"secret\"]", "Adult must be an object",
                "{secret", "expected JSON of at most 4 MiB, with integer numbers only, and at most 50000 values");
        errors.forEach((json, message) -> assertThatThrownBy(() -> TypedJson.read(Adult.class, json))
                .hasMessage(message)
                .hasNoCause());
    }

    @Test
    void limitsAndNullsInListsAreRejected() {
        String three = TypedJson.write(sample(List.of(new Dot(), new Dot(), new Dot())));
        assertThatThrownBy(() -> TypedJson.read(Sample.class, three))
                .hasMessage("Sample.shapes must have at most 2 items");
        assertThatThrownBy(() -> TypedJson.read(Sample.class, three.replace("{\"_type\":\"Dot\"}", "null")))
                .hasMessage("Sample.shapes[] is missing");
    }

    @Test
    void aConstructorMayReject() {
        assertThatThrownBy(() -> TypedJson.read(Adult.class, "{\"age\":3}"))
                .isInstanceOf(OperationRejectedException.class);
    }

    @Test
    void whatIsStoredMayHaveMembersOfOtherVersions() throws MalformedException {
        assertThat(TypedJson.readStored(Adult.class, "{\"age\":\"20\",\"more\":1}"))
                .isEqualTo(new Adult(20));
    }
}
