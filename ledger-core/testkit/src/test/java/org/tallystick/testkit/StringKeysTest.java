package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.StringKeysTest.Assets.Asset;
import org.tallystick.testkit.StringKeysTest.Assets.Scan;

/** A contract that declares no size limit, with strings in its keys and indexes. */
class StringKeysTest {
    static final class Assets extends RecordContract {
        record Asset(String id, String owner) {}

        record Holding(String owner, String id) {}

        record Put(Asset asset) implements Call<Void> {}

        record Delete(String id) implements Call<Void> {}

        record Import(List<String> lines) implements Call<Void> {}

        record OwnerOf(String id) implements Query<String> {}

        enum Scan {
            PREFIX,
            FROM,
            OWNER,
            OWNER_PREFIX,
            HOLDING,
            HOLDING_PREFIX
        }

        record Find(Scan scan, String first, String second) implements Query<List<String>> {}

        record Stored(Asset asset, long time) implements Event {}

        record NotFound(String id) implements Reason {}

        private final StateMap<String, Asset> assets = table("assets", String.class, Asset.class);
        private final StateMap.Index<String, Asset> byOwner = index(assets, "value.owner");
        private final StateMap<Holding, Boolean> holdings = table("holdings", Holding.class, Boolean.class);

        Assets() {
            super("assets", 1);
            voidCall(Put.class, (put, context) -> {
                Asset asset = put.asset();
                assets.put(context, asset.id(), asset);
                if (asset.owner().length() < 100) {
                    holdings.put(context, new Holding(asset.owner(), asset.id()), true);
                }
                context.emit(new Stored(asset, 0));
            });
            voidCall(Delete.class, (delete, context) -> assets.remove(context, delete.id()));
            voidCall(Import.class, (lines, context) -> {});
            query(OwnerOf.class, (of, state) -> {
                Optional<Asset> asset = assets.get(state, of.id());
                require(asset.isPresent(), new NotFound(of.id()));
                return asset.get().owner();
            });
            query(Find.class, (find, state) -> switch (find.scan()) {
                case PREFIX ->
                    ids(assets.entries(state).startingWith(find.first()).first(100));
                case FROM -> ids(assets.entries(state).from(find.first()).first(100));
                case OWNER -> ids(byOwner.entries(state).under(find.first()).first(100));
                case OWNER_PREFIX ->
                    ids(byOwner.entries(state).startingWith(find.first()).first(100));
                case HOLDING ->
                    held(holdings.entries(state)
                            .under(find.first())
                            .startingWith(find.second())
                            .first(100));
                case HOLDING_PREFIX ->
                    held(holdings.entries(state).startingWith(find.first()).first(100));
            });
        }

        private static List<String> ids(List<StateMap.Entry<String, Asset>> entries) {
            return entries.stream().map(StateMap.Entry::key).toList();
        }

        private static List<String> held(List<StateMap.Entry<Holding, Boolean>> entries) {
            return entries.stream().map(entry -> entry.key().id()).toList();
        }
    }

    private final ContractCodec codec = new Assets().codec();
    private final ContractTestHarness harness = new ContractTestHarness(new Assets());
    private final AccountId alice = harness.account("alice");

    private void put(String id, String owner) throws ContractRevert {
        harness.call(alice, new Assets.Put(new Asset(id, owner)));
    }

    private List<String> find(Scan scan, String first) throws ContractRevert {
        return harness.query(new Assets.Find(scan, first, ""));
    }

    @Test
    void stringsAreScannedInOrderAndByPrefix() throws Exception {
        for (String id : List.of("b", "é", "ab", "", "a", "abc", "B")) {
            put(id, id.length() == 1 ? "tom" : "tomoko");
        }

        assertThat(find(Scan.PREFIX, "")).containsExactly("", "B", "a", "ab", "abc", "b", "é");
        assertThat(find(Scan.PREFIX, "ab")).containsExactly("ab", "abc");
        assertThat(find(Scan.FROM, "ab")).containsExactly("ab", "abc", "b", "é");
        assertThat(find(Scan.FROM, "ac")).containsExactly("b", "é");
        assertThat(find(Scan.OWNER, "tom")).containsExactly("B", "a", "b", "é");
        assertThat(find(Scan.OWNER_PREFIX, "tomo")).containsExactly("", "ab", "abc");
        assertThat(find(Scan.HOLDING, "tom")).containsExactly("B", "a", "b", "é");
        assertThat(find(Scan.HOLDING_PREFIX, "tom")).hasSize(7);
        assertThat(harness.query(new Assets.Find(Scan.HOLDING, "tomoko", "a"))).containsExactly("ab", "abc");
    }

    @Test
    void anIndexFindsLongValuesExactly() throws Exception {
        String common = "x".repeat(3_000);
        for (int i = 10; i < 50; i++) {
            put(i + "y".repeat(252), common + i % 20);
        }
        harness.call(alice, new Assets.Delete("11" + "y".repeat(252)));

        assertThat(find(Scan.OWNER, common + 10))
                .extracting(id -> id.substring(0, 2))
                .containsExactly("10", "30");
        assertThat(find(Scan.OWNER, common + 11)).hasSize(1);
        assertThat(find(Scan.OWNER, common)).isEmpty();
        assertThat(find(Scan.OWNER_PREFIX, "x".repeat(128))).hasSize(39);
        assertThatThrownBy(() -> find(Scan.OWNER_PREFIX, common)).hasStackTraceContaining("by its first 128 bytes");
    }

    @Test
    void aKeyThatIsTooLongIsAbsentAndCannotBeWritten() throws Exception {
        String id = "x".repeat(255);

        harness.call(alice, new Assets.Delete(id));
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.query(new Assets.OwnerOf(id)))
                .satisfies(revert -> assertThat(revert.reason()).contains(new Assets.NotFound(id)));
        assertThatThrownBy(() -> put(id, "tom"))
                .hasStackTraceContaining(
                        "a key of table assets has 256 bytes, but an encoded key can have at most 255");
        assertThatThrownBy(() -> put(id.substring(1), "tom"))
                .hasStackTraceContaining("shorten Holding.owner or Holding.id");
    }

    @Test
    void anErrorAtALimitNamesTheFieldTheLimitAndTheAnnotation() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.encode(new Assets.Delete("é".repeat(40_000))))
                .withMessageStartingWith(
                        "Delete.id has 80000 bytes, at most 65535, the default and highest limit of @MaxBytes");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.encode(new Assets.Import(Collections.nCopies(65_536, ""))))
                .withMessageStartingWith(
                        "Import.lines has 65536 items, at most 65535, the default and highest limit of @MaxItems");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.encode(new Assets.Stored(new Asset("a", "x".repeat(5_000)), 0)))
                .withMessage(
                        "Stored has 5011 bytes, but an event can have at most 4096; shorten Stored.asset, for which no"
                                + " @MaxBytes or @MaxItems sets a limit");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.revert(new Assets.NotFound("x".repeat(512))))
                .withMessageStartingWith("NotFound has 513 bytes, but a reason can have at most 512");
    }

    @Test
    void aCallIsLimitedAsAWhole() throws Exception {
        String half = "x".repeat(61_438);
        Assets.Import largest = new Assets.Import(List.of(half, half));
        Bytes tooLarge = new CanonicalWriter(0)
                .raw(Bytes.utf8("Import\0"))
                .u16(2)
                .raw(Bytes.utf8(half + "\0" + half + "x\0"))
                .toBytes();

        assertThat(codec.call(codec.encode(largest))).isEqualTo(largest);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.encode(new Assets.Import(List.of(half, half + "x"))))
                .withMessageStartingWith("Import has 122881 bytes, but a call or query can have at most 122880");
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> codec.call(tooLarge))
                .withMessageContaining("at most 122880");
    }
}
