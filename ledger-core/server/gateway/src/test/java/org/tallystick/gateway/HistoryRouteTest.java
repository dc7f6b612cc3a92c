package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRef;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyChange.Origin;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Retention;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.Added;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.MorePets;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Receipt;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.testkit.ContractTestHarness;
import tools.jackson.databind.JsonNode;

/** The history of a key on a real node, in Java and over HTTP. */
@Tag("slow")
@SuppressWarnings("SameNameButDifferent") // versions of a contract share the names of their records
class HistoryRouteTest extends GatewayFixture {
    private static final String CARS = "/v1/contracts/garage/history/cars";

    /** The contract of the guide. */
    public static final class Garage extends RecordContract {
        public record Car(@MaxBytes(20) String colour) {}

        public record Paint(long number, @MaxBytes(20) String colour) implements Call<Void> {}

        public record Scrap(long number) implements Call<Void> {}

        public final StateMap<Long, Car> cars = table("cars", Long.class, Car.class);

        final StateValue<Long> scrapped = value("scrapped", Long.class);

        public Garage() {
            super("garage", 1);
            voidCall(Paint.class, (paint, context) -> cars.put(context, paint.number(), new Car(paint.colour())));
            voidCall(Scrap.class, (scrap, context) -> {
                cars.remove(context, scrap.number());
                scrapped.set(context, scrap.number());
            });
        }
    }

    /** Version 2 of {@link Garage}, whose cars have another field. */
    public static final class LaterGarage extends RecordContract {
        public record Car(
                @MaxBytes(20) String colour, @Added Optional<Integer> coats) {}

        public record Paint(long number, @MaxBytes(20) String colour) implements Call<Void> {}

        public record Scrap(long number) implements Call<Void> {}

        final StateMap<Long, Car> cars = table("cars", Long.class, Car.class);
        final StateValue<Long> scrapped = value("scrapped", Long.class);

        public LaterGarage() {
            super("garage", 2);
            voidCall(
                    Paint.class,
                    (paint, context) -> cars.put(context, paint.number(), new Car(paint.colour(), Optional.of(2))));
            voidCall(Scrap.class, (scrap, context) -> cars.remove(context, scrap.number()));
        }
    }

    /** Has the name of {@link Garage}, but other values. */
    public static final class OtherGarage extends RecordContract {
        final StateMap<Long, Long> cars = table("cars", Long.class, Long.class);

        public OtherGarage() {
            super("garage", 1);
        }
    }

    private List<Receipt> paintTwiceAndScrap() {
        open(new Garage());
        return Stream.of(new Garage.Paint(7, "red"), new Garage.Paint(7, "blue"), new Garage.Scrap(7))
                .map(call -> Town.call(ledger, call))
                .toList();
    }

    @Test
    void aHistoryThatReachesAGapFailsUnlessItMayBePartial() throws Exception {
        paintTwiceAndScrap();
        for (int i = 0; i < Retention.MIN_BLOCKS; i++) {
            Town.call(ledger, new Garage.Paint(8, "green"));
        }
        Town.call(ledger, new Garage.Paint(7, "black"));
        ledger.operations().prune(Retention.ofBlocks(Retention.MIN_BLOCKS)).join();

        assertThat(outcome(get(CARS + "?key=7"))).isEqualTo("410 PRUNED");
        assertThat(get(CARS + "?key=7").body()).contains("partial=true");
        JsonNode partial = json(get(CARS + "?key=7&partial=true"));
        assertThat(partial.get("changes")).hasSize(1);
        assertThat(partial.get("truncated").asBoolean()).isTrue();
        assertThat(json(get(CARS + "?key=8&limit=3")).get("changes")).hasSize(3);
        assertThat(outcome(get(CARS + "?key=7&partial=yes"))).isEqualTo("400 MALFORMED");
    }

    private static String withKey(String path, String key) {
        return path + "?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    }

    @Test
    void theCodeOfTheGuideReadsWhatTheHarnessGives() throws ContractRevert {
        List<Receipt> receipts = paintTwiceAndScrap();

        KeyHistory<Garage.Car> history = ledger.history(new Garage().cars, 7L).join();
        for (KeyChange<Garage.Car> change : history.changes()) {
            System.out.println(
                    change.time() + " " + change.sender() + " " + change.transaction() + " " + change.value());
        }

        HistoryQuery<Garage.Car> query = HistoryQuery.of(new Garage().cars, 7L).limit(2);
        KeyHistory<Garage.Car> page = ledger.history(query).join();
        List<KeyChange<Garage.Car>> all = new ArrayList<>(page.changes());
        while (page.next().isPresent()) {
            page = ledger.history(query.after(page.next().get())).join();
            all.addAll(page.changes());
        }

        assertThat(all)
                .isEqualTo(history.changes())
                .allMatch(change -> change.sender().equals(Optional.of(Town.id(MUNICIPALITY))))
                .extracting(
                        change -> change.value().map(Garage.Car::colour),
                        change -> change.transaction().get())
                .containsExactly(
                        tuple(Optional.empty(), receipts.get(2).transactionId()),
                        tuple(Optional.of("blue"), receipts.get(1).transactionId()),
                        tuple(Optional.of("red"), receipts.get(0).transactionId()));
        assertThat(history.isTruncated()).isFalse();
        assertThat(ledger.history(HistoryQuery.of(new Garage().scrapped)).join().changes())
                .extracting(KeyChange::value)
                .containsExactly(Optional.of(7L));
        assertThatThrownBy(() -> ledger.history(new OtherGarage().cars, 7L).join())
                .cause()
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("differ from the ledger's");
        assertThatThrownBy(() -> ledger.history(HistoryQuery.encoded(new ContractId("garage"), "bikes", Bytes.EMPTY))
                        .join())
                .hasMessageContaining("it has [cars, scrapped]");

        ContractTestHarness harness = new ContractTestHarness(new Garage());
        AccountId painter = harness.account("painter");
        harness.call(painter, new Garage.Paint(7, "red"));
        harness.call(painter, new Garage.Paint(7, "blue"));
        harness.call(painter, new Garage.Scrap(7));
        KeyHistory<Garage.Car> newest = harness.history(query);
        assertThat(Stream.of(newest, harness.history(query.after(newest.next().orElseThrow())))
                        .flatMap(part -> part.changes().stream()))
                .allMatch(change -> change.sender().equals(Optional.of(painter)))
                .extracting(KeyChange::value)
                .isEqualTo(all.stream().map(KeyChange::value).toList());
    }

    @Test
    void pagesHaveValueTransactionSenderAndTimeAndBadInputIsExplained() {
        List<Receipt> receipts = paintTwiceAndScrap();

        JsonNode first = json(get(CARS + "?key=7&limit=2"));
        JsonNode last = json(get(CARS + "?key=7&after=" + first.get("next").asString()));

        assertThat(first.at("/changes/0/removed").asBoolean()).isTrue();
        assertThat(first.at("/changes/0").has("value")).isFalse();
        assertThat(first.at("/changes/1/value/colour").asString()).isEqualTo("blue");
        Receipt red = receipts.get(0);
        assertThat(last.toString()).isEqualTo("""
                    {"changes":[{"height":"%d","time":%s,"origin":"TRANSACTION","transaction":"%s","sender":"%s",\
                    "removed":false,"value":{"_type":"Car","colour":"red"}}],"recordedFrom":"0","gaps":[],"truncated":false}""".formatted(
                        red.height(),
                        json(get("/v1/blocks/" + red.height())).at("/block/time"),
                        red.transactionId(),
                        Town.id(MUNICIPALITY)));
        assertThat(json(get("/v1/contracts/garage/history/scrapped"))
                        .at("/changes/0/value")
                        .asString())
                .isEqualTo("7");
        String encodedKey = HistoryQuery.of(new Garage().cars, 7L).key().toHex();
        assertThat(json(get(CARS + "?encodedKey=" + encodedKey))
                        .at("/changes/1/value/colour")
                        .asString())
                .isEqualTo("blue");

        assertThat(Stream.of("", "?key=x", "?key=7&key=8", "?encodedKey=00", "?key=7&limit=0", "?key=7&after=3")
                        .map(query -> outcome(get(CARS + query))))
                .containsOnly("400 MALFORMED");
        assertThat(get("/v1/contracts/garage/history/bikes?key=7").body()).contains("NOT_FOUND", "[cars, scrapped]");
        assertThat(outcome(get(CARS + "?key=7&after=99.1." + Hash.ZERO))).isEqualTo("503 BEHIND");
        assertThat(outcome(get(CARS + "?key=7&after=1.1." + Hash.ZERO))).isEqualTo("409 LOST_HISTORY");
        assertThat(get("/v1/openapi.json").body()).contains(CARS, "GarageCarsHistory", "GarageCarsChange");
    }

    @Test
    void aValueIsReadAsOfAHeightOrATimeAndAnUnknownOneIsAnError() {
        List<Receipt> receipts = paintTwiceAndScrap();
        long height = receipts.get(0).height();
        Instant time = ledger.head().timestamp().minusMillis(1);

        Optional<Garage.Car> afterBlock =
                ledger.valueAsOf(new Garage().cars, 7L, AsOf.height(height)).join();
        Optional<Garage.Car> atTime =
                ledger.valueAsOf(new Garage().cars, 7L, AsOf.time(time)).join();

        assertThat(afterBlock).contains(new Garage.Car("red"));
        assertThat(atTime).contains(new Garage.Car("blue"));
        String car = CARS + "/value?key=7";
        assertThat(get(car + "&height=" + height).body())
                .isEqualTo("{\"exists\":true,\"value\":{\"_type\":\"Car\",\"colour\":\"red\"}}");
        assertThat(get(car + "&time=" + time).body()).contains("blue");
        assertThat(Stream.of(0L, receipts.get(2).height())
                        .map(at -> get(car + "&height=" + at).body()))
                .containsOnly("{\"exists\":false}");
        assertThat(Stream.of("&height=99", "&time=" + time.plusSeconds(3_600)).map(at -> outcome(get(car + at))))
                .containsOnly("404 NOT_FINAL_YET");
        assertThat(Stream.of(
                                "",
                                "&height=-1",
                                "&height=x",
                                "&height=1&height=2",
                                "&height=1&time=" + time,
                                "&time=noon",
                                "&time=%2B999999999-01-01T00:00:00Z",
                                "&height=1&limit=1")
                        .map(at -> outcome(get(car + at))))
                .containsOnly("400 MALFORMED");
        assertThat(get("/v1/openapi.json").body()).contains(CARS + "/value", "GarageCarsValueAsOf");
    }

    @Test
    void aPrunedNodeDecidesOnlyTheKeysWhoseValueItCanLinkToAWriteOrToItsState() {
        open(Town.node(directory, new Garage())
                .retention(Retention.ofBlocks(Retention.MIN_BLOCKS).withoutHistoricalState()));
        Town.call(ledger, new Garage.Paint(7, "red"));
        Town.call(ledger, new Garage.Paint(8, "red"));
        for (int i = 0; i < Retention.MIN_BLOCKS + 5; i++) {
            Town.call(ledger, new Garage.Scrap(9));
        }
        long height = Town.call(ledger, new Garage.Paint(8, "blue")).height() - 1;

        assertThat(get(CARS + "/value?key=7&height=" + height).body()).contains("red");
        assertThat(outcome(get(CARS + "/value?key=8&height=" + height))).isEqualTo("410 PRUNED");
        assertThat(outcome(get(CARS + "/value?key=7&height=1"))).isEqualTo("410 PRUNED");
    }

    @Test
    void theHarnessReadsAsOfItsOwnBlocksWhateverItsSetupHasWritten() throws ContractRevert, MalformedException {
        ContractTestHarness harness = new ContractTestHarness(new Garage());
        AccountId painter = harness.account("painter");
        Instant time = harness.now();
        harness.call(painter, new Garage.Paint(7, "red"));
        long height = harness.receipt().height();
        harness.call(painter, new Garage.Scrap(7));

        StateMap<Long, Garage.Car> cars = new Garage().cars;
        assertThat(Stream.of(AsOf.height(height), AsOf.time(time)).map(at -> harness.valueAsOf(cars, 7L, at)))
                .containsOnly(Optional.of(new Garage.Car("red")));
        assertThat(Stream.of(height - 1, height + 1).map(at -> harness.valueAsOf(cars, 7L, AsOf.height(at))))
                .containsOnly(Optional.empty());
        assertThatThrownBy(() -> harness.valueAsOf(cars, 7L, AsOf.height(height + 2)))
                .isInstanceOf(HistoryUnavailableException.class);

        harness.grant(painter, "painter", "");
        SchemaDecoder access = new SchemaDecoder(new AccessContract().codec().schema());
        JsonNode holder = JSON.createObjectNode()
                .put("role", "painter")
                .put("account", painter.toString())
                .put("scope", "");
        Object key = JsonValueReader.read(access.table("holders").key(), JsonText.parse(holder.toString()));
        HistoryQuery<Bytes> role = HistoryQuery.encoded(AccessContract.ID, "holders", access.encodeKey("holders", key));
        assertThat(harness.valueAsOf(role, AsOf.height(height))).isEmpty();
        assertThat(harness.valueAsOf(role, AsOf.height(height + 1))).isPresent();
    }

    @Test
    void aReaderOfATableNeedsAnotherScopeForItsHistory() {
        gateway.publicScope("contracts").publicScope("history/garage/scrapped");
        open(new Garage());
        AccessContract.Holder holder = new AccessContract.Holder(HttpGateway.ROLE, Town.id(FAMILY), "history/garage");
        token = null;
        assertThat(get(CARS + "?key=7").statusCode()).isEqualTo(401);
        assertThat(get(CARS + "?key=7&name=scrapped").statusCode()).isIn(400, 401);
        assertThat(outcome(get("/v1/contracts/garage/history/scrapped"))).isEqualTo("200");
        signIn(FAMILY);
        assertThat(outcome(get(CARS + "?key=7"))).isEqualTo("403 MissingRole");
        assertThat(outcome(get(CARS + "/value?key=7&height=0"))).isEqualTo("403 MissingRole");
        assertThat(outcome(get("/v1/contracts/garage/history/scrapped/value?height=0")))
                .isEqualTo("200");

        Town.decide(ledger, new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED));

        await().until(() -> outcome(get(CARS + "?key=7")).equals("200"));
        assertThat(outcome(get("/v1/contracts/grants/history/given?key=7"))).isEqualTo("403 MissingRole");
    }

    @Test
    void theHistorySpansVersionsAndARestart() {
        open(new Pets());
        Town.call(ledger, new Pets.Dog(3));
        Town.release(ledger, new MorePets());
        await().until(() -> ledger.state().schemas().get("pets").schema().version() == 2);
        Town.call(ledger, new Pets.Dog(4));
        ledger.close();
        gateway = HttpGateway.listen("127.0.0.1", 0).limits(GENEROUS);
        open(new Pets());

        JsonNode page = json(get(withKey("/v1/contracts/pets/history/all", "{\"kennel\":\"NORTH\"}")));

        assertThat(page.get("changes").findValues("age"))
                .extracting(JsonNode::asInt)
                .containsExactly(4, 3);
        assertThat(json(get("/v1/contracts/registry/history/versions")).findValuesAsString("origin"))
                .contains("BLOCK", "TRANSACTION")
                .endsWith("GENESIS");
    }

    @Test
    void aFieldThatWasAddedIsEmptyInTheValuesFromBeforeItsRelease() {
        open(new Garage());
        Town.call(ledger, new Garage.Paint(7, "red"));
        Town.release(ledger, new LaterGarage());
        await().until(() -> ledger.state().schemas().get("garage").schema().version() == 2);
        Town.call(ledger, new Garage.Paint(7, "blue"));

        assertThat(ledger.history(new LaterGarage().cars, 7L).join().changes())
                .extracting(change -> change.value().orElseThrow())
                .containsExactly(
                        new LaterGarage.Car("blue", Optional.of(2)), new LaterGarage.Car("red", Optional.empty()));
        assertThat(json(get(CARS + "?key=7")).findValues("coats")).hasSize(1);
    }

    @Test
    void aKeyValueStoreHasTheHistoryOfItsKeys() {
        open(Town.node(directory, genesis -> genesis.contract(KeyValueContract.ID, KeyValueContract.VERSION)));
        KeyValueStore store = ledger.keyValueStore("settings").as(ledger.account(MUNICIPALITY));
        store.put("a b/ü", "first").join();
        store.delete("a b/ü").join();

        assertThat(ledger.history(new KeyValueContract().entries(), new KeyValueContract.Key("settings", "a b/ü"))
                        .join()
                        .changes())
                .extracting(change -> change.value().map(KeyValueContract.Entry::content))
                .containsExactly(Optional.empty(), Optional.of(Content.of("first")));
        assertThat(json(get(withKey("/v1/contracts/kv/history/entries", "{\"store\":\"settings\",\"key\":\"a b/ü\"}")))
                        .get("changes"))
                .hasSize(2);
    }

    @Test
    void aRecoveryKeepsTheHistoryAndIsTheOriginOfItsOwnWrites() {
        paintTwiceAndScrap();
        BlockRef head = ledger.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                ledger.config().next(ledger.config().validators().validators()));
        ledger.governance()
                .recover(RecoveryCertificate.of(
                        statement,
                        Stream.of(12, 13)
                                .map(key -> RecoveryCertificate.sign(statement, ledger.chainId(), Town.key(key)))
                                .toList()))
                .join()
                .resultOrThrow();

        assertThat(ledger.history(new Garage().cars, 7L).join().changes()).hasSize(3);
        assertThat(json(get("/v1/contracts/governance/history/scheduled"))
                        .at("/changes/0/origin")
                        .asString())
                .isEqualTo("RECOVERY");
    }

    @Test
    void theGenesisFeesAndTheEndOfABlockAreAttributedAsWhatTheyAre() {
        AccountId rich = Town.id(MUNICIPALITY);
        open(GatewayFeesTest.nodeWithFees(directory));
        Hash asset = FeesContract.asset(ledger.genesis().economy().orElseThrow());
        Receipt reverted = ledger.account(MUNICIPALITY)
                .callForOutcome(new TokenContract.Transfer(asset, Town.id(FAMILY), Amount.of(2_000_000)))
                .join()
                .receiptOrThrow();
        StateMap<TokenContract.Holding, Amount> balances = new TokenContract().balances();
        Amount fee = reverted.fee().orElseThrow().amount();

        assertThat(reverted.succeeded()).isFalse();
        assertThat(ledger.history(balances, new TokenContract.Holding(asset, rich))
                        .join()
                        .changes())
                .extracting(
                        KeyChange::origin,
                        KeyChange::transaction,
                        change -> change.value().get())
                .containsExactly(
                        tuple(
                                Origin.TRANSACTION,
                                Optional.of(reverted.transactionId()),
                                Amount.of(1_000_000).minus(fee)),
                        tuple(Origin.GENESIS, Optional.empty(), Amount.of(1_000_000)));
        assertThat(ledger.history(balances, new TokenContract.Holding(asset, FeesContract.ACCOUNT))
                        .join()
                        .changes())
                .extracting(
                        KeyChange::origin,
                        KeyChange::sender,
                        change -> change.value().get())
                .containsExactly(tuple(Origin.BLOCK, Optional.empty(), fee));
    }
}
