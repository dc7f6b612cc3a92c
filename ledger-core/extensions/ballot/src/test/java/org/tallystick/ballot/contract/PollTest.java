package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

class PollTest {
    @Test
    void peopleCanReadAllOfItInEnglishAndDutch() {
        SchemaWording.check(new Poll(), "en", "nl");
    }

    @Test
    void itsEncodingIsTheReleasedOne() throws Exception {
        ReleasedSchemas.check(new Poll(), Path.of("src/test/resources/schemas"));
    }

    @Test
    @Tag("slow")
    void aNodeAcceptsItsCode() {
        assertThat(LoadedCode.load(CodePackager.of(new Poll())).id()).isEqualTo(new Poll().id());
    }
}
