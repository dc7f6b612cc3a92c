package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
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
        assertThat(LoadedCode.load(CodePackager.of(new Certificates())).id()).isEqualTo(new Certificates().id());
    }
}
