package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.model.ContractCode;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

class CertificatesTest {
    @Test
    void peopleCanReadAllOfItInEnglishAndDutch() {
        SchemaWording.check(new Certificates(), "en", "nl");
    }

    @Test
    void itsEncodingIsTheReleasedOne() throws Exception {
        ReleasedSchemas.check(new Certificates(), Path.of("src/test/resources/schemas"));
    }

    @Test
    void aNodeAcceptsItsCode() {
        ContractCode code = LedgerGovernance.codeOf(new Certificates());

        // The harness loads it as a node does, and rejects a contract whose id, version or schema is not the declared
        // one.
        assertThatNoException().isThrownBy(() -> new ContractTestHarness().startFrom(code));
        assertThat(code.id()).isEqualTo(new Certificates().id());
    }
}
