package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ReleasedSchemas;

/** Checks what {@code compatibility.md} says about the stable API. */
@Tag("architecture")
class PublicApiTest {
    private static final int MAX_LEDGER_METHODS = 26;
    private static final Path COMPATIBILITY = Path.of(System.getProperty("basedir", ""))
            .toAbsolutePath()
            .resolveSibling("ledger-core/docs/reference/compatibility.md");

    @Test
    void theDocumentNamesTheStableTypesOfTheTestKit() throws IOException {
        assertThat(Files.readString(COMPATIBILITY))
                .contains(ContractTestHarness.class.getSimpleName(), ReleasedSchemas.class.getSimpleName());
    }

    @Test
    void ledgerHasFewMethods() {
        assertThat(Ledger.class.getMethods())
                .as("with overloads and inherited ones; add to chain(), state(), governance() or operations() instead")
                .hasSizeLessThanOrEqualTo(MAX_LEDGER_METHODS);
    }
}
