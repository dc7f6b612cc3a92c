package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

class AgreementTest {
    @Test
    void peopleCanReadAllOfItInEnglishAndDutch() {
        SchemaWording.check(new Agreement(), "en", "nl");
    }

    @Test
    void itsEncodingIsTheReleasedOne() throws Exception {
        ReleasedSchemas.check(new Agreement(), Path.of("src/test/resources/schemas"));
    }

    @Test
    void aNodeConstructsItFromCodeThatTheAllowListPasses() {
        Agreement released = new Agreement();

        ContractCode code = LedgerGovernance.codeOf(released);

        // The harness loads it as a node does, and rejects a contract whose id, version or schema is not the declared
        // one.
        assertThatNoException().isThrownBy(() -> new ContractTestHarness().startFrom(code));
        assertThat(code.mainClass()).isEqualTo(Agreement.class.getName());
        assertThat(code.schema()).isEqualTo(Bytes.utf8(released.codec().schema().toJson()));
    }
}
