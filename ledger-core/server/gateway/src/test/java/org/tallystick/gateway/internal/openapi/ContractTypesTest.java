package org.tallystick.gateway.internal.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

class ContractTypesTest {
    private final SchemaComponents components = new SchemaComponents();
    private final ContractTypes types = new ContractTypes("car-park", components, GeneratedNames.ofTypes());

    public enum Zone {
        NORTH,
        North
    }

    public sealed interface Payment {}

    public record Cash(long cents) implements Payment {}

    public record Voucher(Optional<Hash> code) implements Payment {}

    public sealed interface Vehicle {}

    /** Generators confuse its field with {@code _type}. */
    public record Van(int type) implements Vehicle {}

    public record Moped() implements Vehicle {}

    public record Link(int url, int uRL) {}

    public record Park(
            Zone zone,
            Payment payment,
            Vehicle vehicle,
            Link link,
            Optional<@MaxItems(2) List<Integer>> floors,
            @MaxItems(2) List<Optional<Payment>> deposits,
            @MaxItems(2) List<@MaxItems(2) List<Cash>> tills,
            @MaxItems(2) List<Optional<Integer>> bays)
            implements Call<Void> {}

    public static final class Parking extends RecordContract {
        Parking() {
            super("car-park", 1);
            table("tills", Long.class, Cash.class);
            table("vans", Long.class, Van.class);
            voidCall(Park.class, (park, context) -> {});
        }
    }

    @BeforeEach
    void describeTheCall() {
        types.schemaOf(new Parking().codec().schema().calls().get(0).type());
    }

    private String schemaNamed(String name) {
        return JsonText.compact(components.byName().get(name)).replace('"', '\'');
    }

    @Test
    void aTypeIsNamedAfterItsContractAndItsKind() {
        assertThat(components.byName())
                .containsOnlyKeys(
                        "CarParkParkRecord",
                        "CarParkZoneChoice",
                        "CarParkCashOrVoucherVariant",
                        "CarParkCashOption",
                        "CarParkVoucherOption");
    }

    @Test
    void anOptionRequiresItsNameButNoOptionalField() {
        assertThat(schemaNamed("CarParkVoucherOption"))
                .contains("'_type':{'type':'string','enum':['Voucher'],'pattern':'^Voucher$'}", "'code':")
                .endsWith("'required':['_type']}");
    }

    @Test
    void theValueOfARowMayHaveItsNameAlsoIfItsTableHasOneRecord() {
        SchemaComponents ofTables = new SchemaComponents();
        ContractTypes rowTypes = new ContractTypes("car-park", ofTables, GeneratedNames.ofTypes());

        new Parking().codec().schema().tables().forEach(table -> rowTypes.schemaOf(table.value()));

        assertThat(ofTables.byName()).containsOnlyKeys("CarParkCashOption", "CarParkVanOption");
        assertThat(JsonText.compact(ofTables.byName()).replace('"', '\''))
                .contains("'_type':{'type':'string','enum':['Cash'],'pattern':'^Cash$'}")
                .contains("'required':['type'],'additionalProperties':true");
    }

    @Test
    void membersThatWouldClashInAClassMakeAPlainObject() {
        assertThat(schemaNamed("CarParkParkRecord"))
                .contains("'link':{'type':'object','description':'A plain object: Link with url, uRL'}")
                .contains("Van with _type, type");
    }

    public record Count(Set<UUID> cars, Optional<Map<Zone, Cash>> tills, Map<Cash, Long> coins) implements Call<Void> {}

    public static final class Census extends RecordContract {
        Census() {
            super("car-park", 1);
            voidCall(Count.class, (count, context) -> {});
        }
    }

    @Test
    void aSetIsAnArrayAndAMapAnObjectUnlessItsKeysAreRecords() {
        types.schemaOf(new Census().codec().schema().calls().get(0).type());

        assertThat(schemaNamed("CarParkCountRecord"))
                .contains("'cars':{'type':'array','maxItems':65535,'items':{'type':'string','pattern':'^[0-9a-f]{8}")
                .contains("'tills':{'type':['object','null'],'maxProperties':65535,'additionalProperties':{'$ref':")
                .contains("'coins':{'type':'array'");
    }

    @Test
    void constantsThatDifferOnlyInCaseGetDistinctNames() {
        assertThat(schemaNamed("CarParkZoneChoice")).contains("'x-enum-varnames':['NORTH','NORTH2']");
    }

    @Test
    void anAbsentListDiffersFromAnEmptyOne() {
        assertThat(schemaNamed("CarParkParkRecord")).contains("'floors':{'type':['array','null']");
    }

    @Test
    void itemsThatGeneratedClientsCannotConvertArePlainObjects() {
        assertThat(schemaNamed("CarParkParkRecord"))
                .contains("A plain object: Cash with _type, cents; or Voucher", "A plain object: Cash with cents");
    }

    @Test
    void anOptionalItemOfAListMayBeNull() {
        assertThat(schemaNamed("CarParkParkRecord"))
                .contains("'maxItems':2,'items':{'oneOf':[{'type':'integer','format':'int32'},{'type':'null'}]}");
    }
}
