package org.tallystick.contract;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.testkit.ReleasedSchemas;

/** A released record of a built-in contract never changes. */
class BuiltInSchemasTest {
    private static final Path RELEASED = Path.of("src", "test", "resources", "schemas");

    @Test
    void theContractsOfTheLibraryAreAsReleased() {
        for (RecordContract contract : BuiltInContracts.with(new GovernanceContract())) {
            assertThatCode(() -> ReleasedSchemas.check(contract, RELEASED)).doesNotThrowAnyException();
        }
        assertThatCode(() -> ReleasedSchemas.check(new BatchContract(), RELEASED))
                .doesNotThrowAnyException();
    }
}
