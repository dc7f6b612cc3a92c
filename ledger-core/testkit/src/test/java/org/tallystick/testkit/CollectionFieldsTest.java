package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.CollectionFieldsTest.Depot.Bin;
import org.tallystick.testkit.CollectionFieldsTest.Depot.Place;

/** Maps, sets and UUIDs in calls, results, tables and settings of loaded code. */
class CollectionFieldsTest {
    static final class Depot extends RecordContract {
        record Settings(Map<String, Long> fees) {}

        record Place(String name) {
            Place {
                name = name.trim();
            }
        }

        record Bin(Map<String, Long> counts, Set<Place> places) {}

        record Put(UUID id, Bin bin) implements Call<Void> {}

        record Count(UUID id, String item) implements Call<Map<String, Long>> {}

        record Search(Set<Place> places, Place wanted, int times) implements Call<Integer> {}

        record Get(UUID id) implements Query<Bin> {}

        record Items(UUID id) implements Query<Set<String>> {}

        private final StateMap<UUID, Bin> bins = table("bins", UUID.class, Bin.class);

        Depot(Settings settings) {
            super("depot", 1, settings);
            voidCall(Put.class, (put, context) -> bins.put(context, put.id(), put.bin()));
            call(Count.class, (count, context) -> {
                Map<String, Long> counts = new TreeMap<>(Comparator.reverseOrder());
                counts.putAll(bins.get(context, count.id()).orElseThrow().counts());
                counts.merge(count.item(), settings.fees().getOrDefault(count.item(), 1L), Long::sum);
                return counts;
            });
            call(Search.class, (search, context) -> {
                int found = 0;
                for (int i = 0; i < search.times(); i++) {
                    found += search.places().contains(search.wanted()) ? 1 : 0;
                }
                return found;
            });
            query(Get.class, (get, state) -> {
                Bin bin = bins.get(state, get.id()).orElseThrow();
                return new Bin(Map.copyOf(bin.counts()), Set.copyOf(bin.places()));
            });
            query(
                    Items.class,
                    (items, state) -> new TreeSet<>(
                            bins.get(state, items.id()).orElseThrow().counts().keySet()));
        }
    }

    static final class Letters extends RecordContract {
        @Personal("files")
        record Letter(String text) {}

        record Send(Set<Attachment<Letter>> letters) implements Call<Void> {}

        Letters() {
            super("letters", 1);
            voidCall(Send.class, (send, context) -> {});
        }
    }

    private static final UUID ID = new UUID(-1, 1);
    private static final Bin BIN = new Bin(Map.of("nut", 2L, "bolt", 1L), Set.of(new Place("b"), new Place("a")));

    private final Depot depot = new Depot(new Depot.Settings(Map.of("nut", 10L)));
    private final ContractCodec codec = depot.codec();

    private Bin decoded(Bin bin) throws MalformedException {
        return ((Depot.Put) codec.call(codec.encode(new Depot.Put(ID, bin)))).bin();
    }

    @Test
    void aContractStoresReadsAndReturnsThem() throws Exception {
        ContractTestHarness harness = new ContractTestHarness(depot);
        AccountId alice = harness.account("alice");
        harness.call(alice, new Depot.Put(ID, BIN));

        assertThat(harness.query(new Depot.Get(ID))).isEqualTo(BIN);
        assertThat(harness.query(new Depot.Items(ID))).containsExactly("bolt", "nut");
        assertThat(harness.call(alice, new Depot.Count(ID, "nut")))
                .containsExactly(Map.entry("bolt", 1L), Map.entry("nut", 12L));
    }

    @Test
    void aLookupPaysForTheSizeOfItsArgument() throws Exception {
        ContractTestHarness harness = new ContractTestHarness(depot);
        AccountId alice = harness.account("alice");

        assertThat(harness.call(alice, new Depot.Search(BIN.places(), new Place("a"), 1_000)))
                .isEqualTo(1_000);
        long ofShort = harness.receipt().resourcesUsed();
        assertThat(harness.call(alice, new Depot.Search(BIN.places(), new Place("x".repeat(1_600)), 1_000)))
                .isZero();

        assertThat(harness.receipt().resourcesUsed() - ofShort).isGreaterThan(1_000 * 1_500 / 4 / 20);
    }

    @Test
    @SuppressWarnings("CollectionIncompatibleType")
    void decodedCollectionsAreImmutableAndEqualToThoseOfTheJdk() throws Exception {
        Bin bin = decoded(BIN);

        assertThat(bin).isEqualTo(BIN).hasSameHashCodeAs(BIN);
        assertThat(BIN).isEqualTo(bin);
        assertThat(bin.counts().entrySet()).isEqualTo(BIN.counts().entrySet());
        assertThat(bin.counts().get((Object) 7)).isNull();
        assertThat(bin.counts().containsKey(null)).isFalse();
        assertThat(bin.places().contains((Object) "a")).isFalse();
        for (Runnable change : List.<Runnable>of(
                bin.places()::clear,
                () -> bin.counts().remove("none"),
                () -> bin.counts().entrySet().iterator().next().setValue(0L))) {
            assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(change::run);
        }
    }

    @Test
    void keysWithOneHashCodeAreAllFound() throws Exception {
        Map<String, Long> counts = new HashMap<>();
        for (long bits = 1 << 11; bits < 1 << 12; bits++) {
            counts.put(Long.toBinaryString(bits).replace("0", "Aa").replace("1", "BB"), bits);
        }

        assertThat(counts).isEqualTo(decoded(new Bin(counts, Set.of())).counts());
    }

    @Test
    void aConstructorCannotMakeTwoItemsEqual() {
        String good = codec.encode(new Depot.Search(Set.of(new Place("a"), new Place("ab")), new Place(""), 0))
                .toHex();
        Bytes twice = Bytes.fromHex(good.replace("616200", "612000"));

        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> codec.call(twice))
                .withMessageContaining("Search.places: one item is changed by the constructor");
    }

    @Test
    void attachmentsBelongInAList() {
        assertThatIllegalArgumentException()
                .isThrownBy(Letters::new)
                .withMessageContaining("Send.letters has an attachment");
    }
}
