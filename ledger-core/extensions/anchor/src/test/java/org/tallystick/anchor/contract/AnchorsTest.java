package org.tallystick.anchor.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

class AnchorsTest {
    @Test
    void peopleCanReadAllOfItInEnglishAndDutch() {
        SchemaWording.check(new Anchors(), "en", "nl");
    }

    @Test
    void itsEncodingIsTheReleasedOne() throws Exception {
        ReleasedSchemas.check(new Anchors(), Path.of("src/test/resources/schemas"));
    }

    @Test
    void aNodeConstructsItFromItsCode() {
        assertThat(LoadedCode.load(CodePackager.of(new Anchors())).id()).isEqualTo(new Anchors().id());
    }

    @Test
    void aCheckpointHasItsRootInStandardBase64() {
        for (int i = 0; i < 200; i++) {
            Hash root = Sha256.hash(Bytes.utf8("root " + i));

            assertThat(Anchors.checkpointText(Hash.ZERO, i, root))
                    .isEqualTo("tallystick/" + "0".repeat(64) + "\n" + i + "\n"
                            + Base64.getEncoder().encodeToString(root.toArray()) + "\n");
        }
    }
}
