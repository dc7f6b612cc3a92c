package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Contract;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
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

        Contract<?> loaded = LoadedCode.load(CodePackager.of(released));

        assertThat(loaded.getClass()).isNotEqualTo(Agreement.class).hasToString(Agreement.class.toString());
        assertThat(loaded.asRecords().orElseThrow().codec().schema())
                .isEqualTo(released.codec().schema());
    }
}
