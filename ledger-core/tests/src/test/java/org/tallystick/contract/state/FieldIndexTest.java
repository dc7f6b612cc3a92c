package org.tallystick.contract.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.example.invoices.Invoices;
import org.example.invoices.Invoices.Cursor;
import org.example.invoices.Invoices.Invoice;
import org.example.invoices.Invoices.InvoiceId;
import org.example.invoices.Invoices.Open;
import org.example.invoices.Invoices.Paid;
import org.example.invoices.Invoices.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.IndexBackfill;
import org.tallystick.contract.RecordContract;
import org.tallystick.fixtures.Parcels;
import org.tallystick.internal.common.schema.SchemaDifference;
import org.tallystick.internal.common.schema.SchemaEvolution;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.NativeHarness;

/** Indexes against a sorted map, also when one is added to a table that has entries. */
class FieldIndexTest {
    private static final List<String> DEBTORS = List.of("", "a", "ab", "b");
    private static final LocalDate FIRST_DAY = LocalDate.of(1969, 12, 25);

    private final ContractTestHarness harness = NativeHarness.of(new Invoices.First());
    private final AccountId clerk = harness.account("clerk");
    private final Map<InvoiceId, Invoice> model =
            new TreeMap<>(Comparator.comparing(InvoiceId::region).thenComparingLong(InvoiceId::number));

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Tag("slow")
    void listsAreThoseOfTheModelAfterEveryKindOfChange(long seed) throws ContractRevert {
        Random random = new Random(seed);
        for (int step = 1; step <= 300; step++) {
            changeAtRandom(random);
            if (step % 50 == 0) {
                assertDueLists(random);
            }
        }
        while (model.size() > IndexBackfill.MAX_UNINDEXED) { // or the harness would build the new index
            InvoiceId id = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
            harness.call(clerk, new Invoices.Remove(id));
            model.remove(id);
        }
        harness.upgrade(new Invoices.Second());
        for (int step = 0; step < 60; step++) { // the new index covers the table after about 25
            assertListOf(DEBTORS.get(random.nextInt(DEBTORS.size())));
            changeAtRandom(random);
        }
        assertThat(harness.call(clerk, new Invoices.Second.Fill(1)))
                .as("filled by the changes alone")
                .isTrue();
        assertDueLists(random);
        for (String debtor : DEBTORS) {
            assertListOf(debtor);
        }

        for (InvoiceId id : model.keySet()) {
            harness.call(clerk, new Invoices.Remove(id));
        }
        assertThat(harness.state()).as("at most three counters and two marks").hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void anAddedIndexIsFilledInSteps() throws ContractRevert {
        for (int number = 0; number < 10; number++) {
            put(new InvoiceId(Region.NORTH, number), new Paid("a"));
        }
        harness.upgrade(new Invoices.Second());
        assertThat(harness.call(clerk, new Invoices.Second.Fill(6))).isFalse();
        assertListOf("a");
        assertThat(harness.call(clerk, new Invoices.Second.Fill(6))).isTrue();
        assertListOf("a");
    }

    @Test
    void theHarnessBuildsAnIndexThatWouldBeUnusableAfterAnUpgrade() throws ContractRevert {
        ContractTestHarness parcels = new ContractTestHarness(new Parcels.First());
        parcels.call(clerk, new Parcels.Load(0, 1_000, 0));
        parcels.call(clerk, new Parcels.Load(1_000, 100, 0));
        Instant before = parcels.now();

        parcels.upgrade(new Parcels.Second());

        assertThat(parcels.query(new Parcels.Second.OnDay(7))).hasSize(11);
        assertThat(parcels.now()).isEqualTo(before);
    }

    @Test
    void keepingAnIndexCostsResourcesOnlyWhenItsFieldsChange() throws ContractRevert {
        InvoiceId id = new InvoiceId(Region.NORTH, 1);
        put(id, new Open("a", Optional.of(FIRST_DAY)));
        put(id, new Open("b", Optional.of(FIRST_DAY)));
        long withoutMove = harness.receipt().resourcesUsed();
        put(id, new Open("b", Optional.of(FIRST_DAY.plusDays(1))));
        assertThat(harness.receipt().resourcesUsed()).isGreaterThan(withoutMove);
    }

    private void put(InvoiceId id, Invoice invoice) throws ContractRevert {
        harness.call(clerk, new Invoices.Put(id, invoice));
        model.put(id, invoice);
    }

    private void changeAtRandom(Random random) throws ContractRevert {
        InvoiceId id = new InvoiceId(Region.values()[random.nextInt(2)], random.nextInt(120) - 20);
        String debtor = DEBTORS.get(random.nextInt(DEBTORS.size()));
        switch (random.nextInt(8)) {
            case 0 -> {
                harness.call(clerk, new Invoices.Remove(id));
                model.remove(id);
            }
            case 1 -> put(id, new Paid(debtor));
            case 2 -> put(id, new Open(debtor, Optional.empty()));
            default -> put(id, new Open(debtor, Optional.of(FIRST_DAY.plusDays(random.nextInt(14)))));
        }
    }

    private Optional<LocalDate> due(InvoiceId id) {
        return model.get(id) instanceof Open open ? open.due() : Optional.empty();
    }

    private void assertDueLists(Random random) throws ContractRevert {
        for (Region region : Region.values()) {
            List<InvoiceId> expected = model.keySet().stream()
                    .filter(id -> id.region() == region && due(id).isPresent())
                    .sorted(Comparator.comparing(id -> due(id).orElseThrow()))
                    .toList();
            assertThat(inPages(region, 1 + random.nextInt(20))).isEqualTo(expected);
            LocalDate day = FIRST_DAY.plusDays(random.nextInt(14));
            assertThat(harness.query(new Invoices.DueFrom(region, day)))
                    .isEqualTo(expected.stream()
                            .filter(id -> !due(id).orElseThrow().isBefore(day))
                            .toList());
        }
    }

    private List<InvoiceId> inPages(Region region, int pageSize) throws ContractRevert {
        List<InvoiceId> all = new ArrayList<>();
        List<InvoiceId> page = harness.query(new Invoices.DueIn(region, Optional.empty(), pageSize));
        while (!page.isEmpty()) {
            assertThat(page).hasSizeLessThanOrEqualTo(pageSize).noneMatch(all::contains);
            all.addAll(page);
            InvoiceId last = page.get(page.size() - 1);
            Cursor cursor = new Cursor(last, due(last).orElseThrow());
            page = harness.query(new Invoices.DueIn(region, Optional.of(cursor), pageSize));
        }
        return all;
    }

    private void assertListOf(String debtor) throws ContractRevert {
        List<InvoiceId> expected = model.keySet().stream()
                .filter(id -> debtor.equals(
                        model.get(id) instanceof Open open ? open.debtor() : ((Paid) model.get(id)).debtor()))
                .toList();
        assertThat(harness.query(new Invoices.Second.OfDebtor(debtor))).isEqualTo(expected);
        assertThat(harness.query(new Invoices.Second.LastOf(debtor)))
                .isEqualTo(expected.stream().reduce((earlier, later) -> later));
    }

    /** Has the indexes that it is given, each as its fields with spaces between them. */
    private static final class Shelf extends RecordContract {
        record Author(@MaxBytes(20) String name) {}

        record Book(Author author, int year, @MaxBytes(300) String text) {}

        Shelf(boolean listed, String... indexes) {
            super("shelf", 1);
            var books =
                    listed ? table("books", Long.class, Book.class) : unorderedTable("books", Long.class, Book.class);
            for (String fields : indexes) {
                index(books, fields.split(" "));
            }
        }
    }

    private static ContractSchema shelf(String... indexes) {
        return new Shelf(true, indexes).codec().schema();
    }

    @Test
    void anImpossibleIndexIsRejectedWithWhatWouldBeRight() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> shelf("year"))
                .withMessageEndingWith("it has [key, value.author.name, value.year, value.text]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> shelf("value.text"))
                .withMessageContaining("@MaxBytes");
        assertThatIllegalArgumentException().isThrownBy(() -> shelf("key key")).withMessageContaining("none twice");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> shelf("key", "key"))
                .withMessageContaining("none twice");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Shelf(false, "value.year"))
                .withMessageContaining("use table(…)");
    }

    @Test
    void aLaterVersionMayOnlyAddIndexesAtTheEnd() throws Exception {
        ContractSchema before = shelf("value.year");
        ContractSchema added = shelf("value.year", "value.author.name key");
        assertThat(ContractSchema.parse(added.toJson())).isEqualTo(added);
        assertThat(SchemaEvolution.problems(List.of(before), added)).isEmpty();
        assertThat(SchemaDifference.inWords(before, added, "en"))
                .singleElement()
                .asString()
                .contains("an index by value.author.name, key");
        for (ContractSchema next : List.of(shelf(), shelf("value.year key"), shelf("value.author", "value.year"))) {
            assertThat(SchemaEvolution.problems(List.of(before), next))
                    .singleElement()
                    .asString()
                    .contains("had the indexes [[value.year]]");
        }
    }
}
