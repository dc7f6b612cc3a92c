package org.tallystick.internal.execution.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.registry.Versions.ActiveVersion;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.proof.Claim;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;

class SchemaHistoryTest {
    private static final ContractId ID = new ContractId("notes");

    private final Map<HashedKey, Bytes> state = new HashMap<>();

    private ContractSchema activate(int version, String... events) {
        List<RecordType> types =
                Stream.of(events).map(name -> new RecordType(name, List.of())).toList();
        ContractSchema schema = new ContractSchema(
                ID, version, List.of(), List.of(), types, List.of(), List.of(), List.of(), new TreeMap<>());
        SchemaHistory.add(
                        state::get,
                        new ActiveVersion(ID.name(), version, Optional.empty(), version),
                        Bytes.utf8(schema.toJson()))
                .forEach((key, value) -> state.compute(key, (same, old) -> value.orElse(null)));
        return schema;
    }

    @Test
    void aSchemaIsSignificantWhileNoLaterOneCoversIt() {
        activate(1, "Added");
        ContractSchema second = activate(2, "Added", "Removed");
        activate(3, "Added");
        ContractSchema fourth = activate(4, "Added");
        assertThat(SchemaHistory.schemas(state::get, ID)).containsExactly(second, fourth);

        ContractSchema fifth = activate(5, "Added", "Removed");
        assertThat(SchemaHistory.schemas(state::get, ID)).containsExactly(fifth);
    }

    @Test
    void thousandsOfVersionsAreListedInBoundedValues() {
        List<Integer> versions = IntStream.rangeClosed(1, 2_001).boxed().toList();
        versions.forEach(this::activate);

        assertThat(SchemaHistory.versions(state::get, ID).stream()
                        .map(ActiveVersion::version)
                        .toList())
                .isEqualTo(versions);
        assertThat(SchemaHistory.texts(state::get, ID)).hasSize(1);
        assertThat(state.values()).allMatch(value -> value.size() <= Claim.Held.MAX_VALUE);
    }
}
