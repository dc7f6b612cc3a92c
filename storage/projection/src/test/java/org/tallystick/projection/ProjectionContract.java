package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.projection.Town.call;
import static org.tallystick.projection.Town.grant;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.Comparison;
import org.tallystick.api.Projection.Filter;
import org.tallystick.api.Projection.Selection;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.MaxBytes;

/** What holds in every database. */
@Timeout(120)
@SuppressWarnings("SameNameButDifferent") // two versions of a contract
abstract class ProjectionContract {
    @TempDir
    Path directory;

    abstract DataSource source();

    Ledger open() {
        return Town.node(directory).service(SqlProjection.into(source())).open();
    }

    List<String> sql(String sql) throws SQLException {
        return Town.sql(source(), sql);
    }

    static Projection inStep(Ledger ledger) {
        Projection projection = ledger.service(Projection.class).orElseThrow();
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(projection.lag())
                        .matches(lag -> lag.blocks() == 0 && lag.problem().isEmpty()));
        return projection;
    }

    private static Selection given(String order, boolean descending, Optional<String> after, Filter... where) {
        return new Selection(
                new ContractId("grants"), "given", List.of(where), Optional.ofNullable(order), descending, after, 3);
    }

    @Test
    void tablesFollowTheStateAndTheHostJoinsItsOwn() throws Exception {
        try (Ledger ledger = open()) {
            inStep(ledger);
            call(ledger, grant(1, 100, "old"));
            call(ledger, grant(2, 200, "gone"));
            inStep(ledger);
            call(ledger, grant(1, Long.MAX_VALUE, Town.NASTY));
            call(ledger, new Grants.Withdraw(2));
            Projection lists = inStep(ledger);
            sql("create table families (account varchar(64), name varchar)");
            sql("insert into families values ('" + Town.id(Town.FAMILY) + "', 'Jansen')");
            assertThat(
                            sql(
                                    "select name, id, order_, amount - 1, purpose, end_, ages, note from ledger_grants_given join families on account = to_"))
                    .containsExactly("Jansen 1 1 9223372036854775806 SPORT null [7,9] " + Town.NASTY);
            assertThat(sql("select note from ledger_grants_given_events order by row_key"))
                    .containsExactly("old", "gone", Town.NASTY);
            assertThat(sql("select block_hash from ledger_position"))
                    .containsExactly(ledger.head().hash().toHex());
            assertThat(lists.list(given(
                                    null, false, Optional.empty(), new Filter("value.note", Comparison.EQ, Town.NASTY)))
                            .rows())
                    .hasSize(1);
            assertThatThrownBy(() -> lists.list(given(Town.NASTY, false, Optional.empty())))
                    .hasMessageContaining("there is no field");
        }
    }

    @Test
    void pagesHaveEachRowOnceWhateverIsEqualAbsentOrExtreme() {
        try (Ledger ledger = open()) {
            List<Instant> ends = Arrays.asList(
                    Instant.ofEpochMilli(Long.MIN_VALUE), Instant.EPOCH, Instant.ofEpochMilli(Long.MAX_VALUE), null);
            IntStream.range(0, 40)
                    .mapToObj(i -> new Grants.Give(
                            i,
                            Town.id(Town.FAMILY),
                            Amount.of(i),
                            Grants.Purpose.SCHOOL,
                            "",
                            Optional.ofNullable(ends.get(i % 4)),
                            List.of()))
                    .map(ledger.account(Town.FAMILY)::call)
                    .toList()
                    .forEach(CompletableFuture::join);
            Projection lists = inStep(ledger);
            Comparator<Integer> byEnd = Comparator.comparing(i -> i % 4 * 100 + i);
            for (boolean descending : List.of(false, true)) {
                List<Integer> seen = new ArrayList<>();
                Optional<String> after = Optional.empty();
                do {
                    Projection.RowPage page = lists.list(
                            given("value.end", descending, after, new Filter("value.amount", Comparison.LT, "20")));
                    page.rows().forEach(row -> seen.add((int) row.key().get(8)));
                    after = page.next();
                } while (after.isPresent() && seen.size() < 100);
                assertThat(seen)
                        .isEqualTo(IntStream.range(0, 20)
                                .boxed()
                                .sorted(descending ? byEnd.reversed() : byEnd)
                                .toList());
            }
        }
    }

    @Test
    void afterAGapTheStateIsReadAgainAndTheEventsAreCaughtUp() throws Exception {
        try (Ledger ledger = open()) {
            call(ledger, grant(1, 1, "stays"));
            call(ledger, grant(2, 1, "goes"));
            inStep(ledger);
            sql("create table remarks (grant_key bytea references ledger_grants_given)");
            sql("insert into remarks select row_key from ledger_grants_given where id = 1");
        }
        try (Ledger ledger = Town.node(directory).open()) {
            call(ledger, new Grants.Withdraw(2));
            call(ledger, grant(3, 1, "large".repeat(500)));
        }
        try (Ledger ledger = open()) {
            assertThat(inStep(ledger).lag().skippedBlocks()).isZero();
            assertThat(sql("select id, length(note) from ledger_grants_given order by id"))
                    .containsExactly("1 5", "3 2500");
            assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(3);
        }
    }

    @Test
    void aFailureBetweenRowsLeavesNoneOfThemAndDelaysNoBlock() throws Exception {
        try (Ledger ledger = open()) {
            inStep(ledger);
            sql("alter table ledger_grants_given add constraint small check (amount < 5)");
            call(ledger, grant(1, 9, "secret"));
            await().until(() -> ledger.health().describe().contains("a statement failed"));
            call(ledger, grant(2, 1, ""));
            assertThat(ledger.health().describe()).contains("2 blocks").doesNotContain("secret");
            assertThat(sql("select 1 from ledger_grants_given_events")).isEmpty();
            sql("alter table ledger_grants_given drop constraint small");
            inStep(ledger);
            assertThat(sql("select amount from ledger_grants_given_events order by row_key"))
                    .containsExactly("9", "1");
        }
    }

    public static final class Pets extends RecordContract {
        public record Dog(int age) implements Call<Void> {}

        Pets() {
            super("pets", 1);
            StateMap<Long, Dog> all = lookup("all", Long.class, Dog.class);
            act(Dog.class, (dog, context) -> all.put(context, 1L, dog));
        }
    }

    public static final class MorePets extends RecordContract {
        public sealed interface Pet {}

        public record Dog(int age) implements Call<Void>, Pet {}

        public record Cat(@MaxBytes(9) String age, int blockHeight) implements Call<Void>, Pet {}

        MorePets() {
            super("pets", 2);
            StateMap<Long, Pet> all = lookup("all", Long.class, Pet.class);
            act(Dog.class, (dog, context) -> all.put(context, 1L, dog));
            act(Cat.class, (cat, context) -> all.put(context, 2L, cat));
        }
    }

    @Test
    void aNewVersionAddsColumnsAndKeepsNamesAndRows() throws Exception {
        try (Ledger ledger = Town.node(directory, new Pets())
                .contract(new MorePets())
                .service(SqlProjection.into(source()))
                .open()) {
            call(ledger, new Pets.Dog(3));
            inStep(ledger);
            Town.decide(ledger, ledger.governance().release(new MorePets(), 0));
            await().until(() -> ledger.state().schemas().get("pets").schema().version() == 2);
            call(ledger, new MorePets.Cat("old", 4));
            inStep(ledger);
            assertThat(sql("select record_type, age, age_2, block_height_2 from ledger_pets_all order by id"))
                    .containsExactly("Dog 3 null null", "Cat null old 4");
        }
    }
}
