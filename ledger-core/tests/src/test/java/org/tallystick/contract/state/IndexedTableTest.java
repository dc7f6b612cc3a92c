package org.tallystick.contract.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.NativeHarness;

/** A table lists what it has, whatever its contract makes of errors. */
class IndexedTableTest {
    /** Continues executing after a string exceeds its size limit. */
    public static final class Diary extends RecordContract {
        /** What the table holds. */
        public record Page(@MaxBytes(5) String text) {}

        /** Writes a page, and returns whether its text fits. */
        public record Write(long number, @MaxBytes(20) String text) implements Call<Boolean> {}

        /** How many pages there are. */
        public record Count() implements Query<Integer> {}

        /** The last page after another. */
        public record LastAfter(long number) implements Query<Optional<Long>> {}

        private final StateMap<Long, Page> pages = table("pages", Long.class, Page.class);

        /** The rules. */
        public Diary() {
            super("diary", 1);
            call(Write.class, (write, context) -> {
                try {
                    pages.put(context, write.number(), new Page(write.text()));
                    return true;
                } catch (IllegalArgumentException e) {
                    return false;
                }
            });
            query(
                    Count.class,
                    (count, state) ->
                            pages.entries(state).first(StateMap.MAX_LIST).size());
            query(
                    LastAfter.class,
                    (last, state) ->
                            pages.entries(state).after(last.number()).last().map(StateMap.Entry::key));
        }
    }

    private final ContractTestHarness harness = NativeHarness.of(new Diary());
    private final AccountId sender = harness.account("sender");

    @Test
    void aValueThatDoesNotFitLeavesNoKey() throws Exception {
        assertThat(harness.call(sender, new Diary.Write(1, "much too long"))).isFalse();
        assertThat(harness.query(new Diary.Count())).isZero();
        assertThat(harness.call(sender, new Diary.Write(1, "short"))).isTrue();
        assertThat(harness.query(new Diary.Count())).isEqualTo(1);
    }

    @Test
    void theLastEntryAfterAKeyIsAboveIt() throws Exception {
        harness.call(sender, new Diary.Write(3, "three"));
        assertThat(harness.query(new Diary.LastAfter(2))).contains(3L);
        assertThat(harness.query(new Diary.LastAfter(3))).isEmpty();
    }
}
