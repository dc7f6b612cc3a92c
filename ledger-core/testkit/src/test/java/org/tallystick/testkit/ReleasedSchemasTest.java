package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.Call;
import org.tallystick.contract.Label;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Amount;

@SuppressWarnings("SameNameButDifferent") // as those of two versions have
class ReleasedSchemasTest {
    @TempDir
    private Path directory;

    /** A contract in one of its versions. */
    private static final class Shop extends RecordContract {
        enum Size {
            SMALL,
            LARGE
        }

        record Order(Size size, long number) implements Call<Void> {}

        Shop() {
            super("shop", 1);
            act(Order.class, (order, context) -> {});
        }
    }

    /** The same with a label and another field. */
    private static final class Changed extends RecordContract {
        enum Size {
            SMALL,
            LARGE,
            HUGE
        }

        @Label(in = "en", value = "Order")
        record Order(Size size, int number) implements Call<Void> {}

        Changed(int version) {
            super("shop", version);
            act(Order.class, (order, context) -> {});
        }
    }

    /** A contract with one table. */
    private static final class Store extends RecordContract {
        Store(int version, Class<?> value, boolean listed) {
            super("store", version);
            if (listed) {
                table("goods", Long.class, value);
            } else {
                lookup("goods", Long.class, value);
            }
        }
    }

    @Test
    void aTableKeepsItsValuesAndItsIndex() throws Exception {
        assertThatThrownBy(() -> ReleasedSchemas.check(new Store(1, Amount.class, false), directory))
                .hasMessageContaining("written");
        for (Store next : List.of(new Store(2, Long.class, false), new Store(2, Amount.class, true))) {
            assertThatThrownBy(() -> ReleasedSchemas.check(next, directory)).hasMessageContaining("written");
            assertThatThrownBy(() -> ReleasedSchemas.check(next, directory))
                    .hasMessageContaining("table goods must stay number 1, with the same key and value");
            Files.delete(directory.resolve("store-2.json"));
        }
    }

    @Test
    void aReleasedRecordNeverChanges() {
        assertThatThrownBy(() -> ReleasedSchemas.check(new Shop(), directory)).hasMessageContaining("has been written");
        assertThatCode(() -> ReleasedSchemas.check(new Shop(), directory)).doesNotThrowAnyException();
        assertThatThrownBy(() -> ReleasedSchemas.check(new Changed(1), directory))
                .hasMessageContaining("- \"Order\": [{\"name\": \"size\", \"type\": \"Size\"}, {\"name\": \"number\","
                        + " \"type\": \"long\"}]")
                .hasMessageContaining("+ \"Size\": [\"SMALL\", \"LARGE\", \"HUGE\"]");
        assertThatThrownBy(() -> ReleasedSchemas.check(new Changed(2), directory))
                .hasMessageContaining("written");
        assertThatThrownBy(() -> ReleasedSchemas.check(new Changed(2), directory))
                .hasMessageContaining("cannot read what version 1 wrote: Order was")
                .hasMessageNotContaining("Size was");
    }
}
