package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.Comparison;
import org.tallystick.api.Projection.Filter;
import org.tallystick.api.Projection.Row;
import org.tallystick.api.Projection.RowPage;
import org.tallystick.api.Projection.Selection;
import org.tallystick.codec.MalformedException;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.projection.Shelter.Cat;
import org.tallystick.projection.Shelter.Chart;
import org.tallystick.projection.Shelter.Dog;
import org.tallystick.projection.Shelter.Fed;
import org.tallystick.projection.Shelter.Food;
import org.tallystick.projection.Shelter.Meal;
import org.tallystick.projection.SqlTable.Source;

class SqlSelectTest extends ShelterTables {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private RowPage page(Source source, Optional<String> order, Optional<String> after, int limit, Filter... where)
            throws SQLException {
        rows.flush();
        Selection selection = new Selection(SHELTER.id(), source.name(), List.of(where), order, false, after, limit);
        return new SqlSelect(sql, table(source), selection).read(2, Hash.ZERO);
    }

    /** The last byte of each key, which is the id of a row here. */
    private static List<Integer> ids(RowPage page) {
        return page.rows().stream()
                .map(row -> (int) row.key().get(row.key().size() - 1))
                .toList();
    }

    private List<Integer> find(Source source, String field, Comparison comparison, String value) throws SQLException {
        Filter filter = new Filter(field, comparison, value);
        return ids(page(source, Optional.empty(), Optional.empty(), Projection.MAX_ROWS, filter));
    }

    /** Follows the cursors through pages of one row. */
    private List<Integer> ordered(Source source, String field) throws SQLException {
        List<Integer> ids = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            RowPage page = page(source, Optional.of(field), after, 1);
            assertThat(ids).doesNotContainAnyElementsOf(ids(page));
            ids.addAll(ids(page));
            after = page.next();
        } while (after.isPresent());
        return ids;
    }

    private void putChart(long id, long grams, Optional<String> remark, String chip) throws MalformedException {
        Chart chart = new Chart(Optional.empty(), grams, remark, Bytes.fromHex(chip));
        put(CHARTS, SHELTER.charts.stateKey(id), SHELTER.charts.encode(chart));
    }

    private void putEvent(int id, long height, Instant time) throws MalformedException {
        Row row = new Row(
                Bytes.wrap(new byte[] {(byte) id}),
                SHELTER.codec().encode(new Fed(id)).data(),
                height,
                Optional.of(Hash.ZERO),
                Optional.of(time),
                Optional.of(Town.id(Town.FAMILY)));
        rows.put(table(FED), FED, row);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPageOfEventsByTimeDoesNotReadTheWholeLog(boolean descending) throws Exception {
        for (int id = 0; id < 100; id++) {
            putEvent(id, 1, NOON.plusSeconds(id / 2));
        }
        rows.flush();
        Selection selection = new Selection(
                SHELTER.id(), FED.name(), List.of(), Optional.of("time"), descending, Optional.empty(), 5);

        String statement = new SqlSelect(sql, table(FED), selection).statement(2);
        String plan = sql.query("explain analyze " + statement, row -> row.getString(1))
                .get(0);

        assertThat(Pattern.compile("scanCount: (\\d+)").matcher(plan).results())
                .as(plan)
                .isNotEmpty()
                .allMatch(count -> Integer.parseInt(count.group(1)) <= 10);
    }

    @Test
    void aMisspeltRecordNameIsRejectedInsteadOfMatchingNothingOrEverything() throws Exception {
        put(1, DOG);
        put(2, new Cat(NOON, Bytes.EMPTY));

        assertThat(find(ANIMALS, "value._type", Comparison.EQ, "Cat")).containsExactly(2);
        assertThat(ordered(ANIMALS, "value._type")).containsExactly(2, 1);
        for (Comparison comparison : List.of(Comparison.EQ, Comparison.NE)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> find(ANIMALS, "value._type", comparison, "Kat"))
                    .withMessageContainingAll("expected one of", "Cat", "Dog");
        }
    }

    @Test
    void aListIsFoundByItsJsonWhichMustBeWellFormedAndHaveKnownConstants() throws Exception {
        put(1, DOG);
        put(2, new Dog(List.of(new Meal(Optional.of(Food.FISH))), ""));

        assertThat(find(ANIMALS, "value.meals", Comparison.EQ, "[ {\"food\": \"FISH\"} ]"))
                .containsExactly(2);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> find(ANIMALS, "value.meals", Comparison.EQ, "[{\"food\": \"FSH\"}]"))
                .withMessageContaining("[MEAT, FISH]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> find(ANIMALS, "value.meals", Comparison.EQ, "["))
                .withMessageContaining("a list in JSON");
    }

    @Test
    void textThatNoDatabaseCanStoreIsRejected() {
        for (String text : List.of("nul \0", "half a pair \ud83d")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> find(ANIMALS, "value.story", Comparison.EQ, text))
                    .withMessageContaining("U+0000");
        }
    }

    @Test
    void aFieldThatRecordVersionsShareIsComparedByValue() throws Exception {
        Source source = new Source("shelter", "bills");
        List<Shelter.Bill> bills = List.of(
                new Shelter.BillV1(500, 0),
                new Shelter.BillV1(700, 0),
                new Shelter.BillV2(100, NOON),
                new Shelter.BillV3(Optional.empty()),
                new Shelter.BillV2(Long.MAX_VALUE, NOON),
                new Shelter.BillV3(Optional.of(Decimal.parse("500.5"))),
                new Shelter.BillV2(500, NOON));
        for (int id = 0; id < bills.size(); id++) {
            put(source, SHELTER.bills.stateKey((long) id), SHELTER.bills.encode(bills.get(id)));
        }

        assertThat(ordered(source, "value.price")).containsExactly(2, 0, 6, 5, 1, 4, 3);
        assertThat(find(source, "value.price", Comparison.LT, "3000000000")).containsExactly(0, 1, 2, 5, 6);
        assertThat(find(source, "value.price", Comparison.GE, "500.25")).containsExactly(1, 4, 5);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ordered(source, "value.due"))
                .withMessageContaining("cannot be compared");
    }

    @Test
    void aTimeBetweenTwoMillisecondsIsNotRounded() throws Exception {
        put(1, new Cat(NOON, Bytes.EMPTY));
        put(2, new Cat(NOON.plusMillis(1), Bytes.EMPTY));
        String between = NOON.plusNanos(1).toString();

        assertThat(find(ANIMALS, "value.born", Comparison.EQ, between)).isEmpty();
        assertThat(find(ANIMALS, "value.born", Comparison.GE, between)).containsExactly(2);
    }

    @Test
    void bytesAreOrderedWithoutSignAndAbsentValuesComeLast() throws Exception {
        put(1, DOG);
        put(2, new Cat(NOON, Bytes.fromHex("ff")));
        put(3, new Cat(NOON, Bytes.fromHex("01")));

        assertThat(ordered(ANIMALS, "value.chip")).containsExactly(3, 2, 1);
    }

    @Test
    void rowsAreNotOrderedByAListALongTextOrAFieldWithoutAColumn() {
        assertThatIllegalArgumentException().isThrownBy(() -> ordered(ANIMALS, "value.meals"));
        assertThatIllegalArgumentException().isThrownBy(() -> ordered(ANIMALS, "value.story"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ordered(CHARTS, "value.grams"))
                .withMessageContaining("has no column");
    }

    @Test
    void fieldsWithoutAColumnAreFilteredAsADatabaseWould() throws Exception {
        putChart(1, 9, Optional.of("Zoë"), "01");
        putChart(2, 10, Optional.of("abel"), "ff");
        putChart(3, 11, Optional.empty(), "7f");
        Map<Comparison, List<Integer>> comparedWithTen = Map.of(
                Comparison.EQ, List.of(2),
                Comparison.NE, List.of(1, 3),
                Comparison.LT, List.of(1),
                Comparison.LE, List.of(1, 2),
                Comparison.GT, List.of(3),
                Comparison.GE, List.of(2, 3));

        for (Comparison comparison : Comparison.values()) {
            assertThat(find(CHARTS, "value.grams", comparison, "10"))
                    .as("%s", comparison)
                    .isEqualTo(comparedWithTen.get(comparison));
        }
        assertThat(find(CHARTS, "value.remark", Comparison.LT, "a")).containsExactly(1);
        assertThat(find(CHARTS, "value.remark", Comparison.NE, "abel")).containsExactly(1);
        assertThat(find(CHARTS, "value.chip", Comparison.GT, "7f")).containsExactly(2);
    }

    @Test
    void aPageEndsAfterOneMebibyteAndTheNextContinues() throws Exception {
        int dogs = 600;
        Dog famous = new Dog(List.of(), "x".repeat(2_000));
        for (int id = 0; id < dogs; id++) {
            put(id, famous);
        }

        RowPage first = page(ANIMALS, Optional.empty(), Optional.empty(), dogs);
        RowPage second = page(ANIMALS, Optional.empty(), first.next(), dogs);

        assertThat(first.next()).isPresent();
        assertThat(second.next()).isEmpty();
        assertThat(first.rows().size() + second.rows().size()).isEqualTo(dogs);
    }

    @Test
    void eventsAreListedUpToThePagesBlockWithTheirTransaction() throws Exception {
        putEvent(1, 1, NOON.plusSeconds(1));
        putEvent(2, 2, NOON);
        putEvent(3, 2, NOON);
        putEvent(4, 3, NOON);

        assertThat(ordered(FED, "time")).containsExactly(2, 3, 1);
        assertThat(page(FED, Optional.empty(), Optional.empty(), 1).rows())
                .singleElement()
                .returns(Optional.of(Hash.ZERO), Row::transaction)
                .returns(Optional.of(NOON.plusSeconds(1)), Row::time)
                .returns(Optional.of(Town.id(Town.FAMILY)), Row::sender);
    }
}
