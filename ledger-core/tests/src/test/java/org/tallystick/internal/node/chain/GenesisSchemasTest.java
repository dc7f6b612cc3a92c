package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.testkit.Generators;

/** The first state of a ledger is the same with every version of the library. */
class GenesisSchemasTest {
    private static final Path RELEASED = Path.of("src", "test", "resources", "schemas");

    @Test
    void itContainsTheReleasedSchemaOfTheTokenContract() throws Exception {
        Genesis genesis = Genesis.builder("demo", "solo", Instant.EPOCH)
                .validator(new Generators(1).validators(0, 1).get(0))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
        HashedKey key = HashedKey.of(new StateKey(StateKeys.LEDGER, StateKeys.schema(TokenContract.ID)));
        assertThat(GenesisState.changes(genesis).get(key))
                .isEqualTo(Optional.of(Bytes.utf8(Files.readString(RELEASED.resolve("token-1.json")))));
    }
}
