package org.tallystick.officefiles.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.officefiles.internal.SampleFiles.assertRejected;
import static org.tallystick.officefiles.internal.SampleFiles.fuzz;
import static org.tallystick.officefiles.internal.SampleFiles.zip;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.officefiles.UnreadableFileException.Problem;

class UploadedBytesTest {
    @Test
    void boundsAllMembersTogether() throws IOException {
        String half = " ".repeat(UploadedBytes.MAX_BYTES / 2 + 1);
        assertRejected(UploadedBytes::unzip, zip(Map.of("a", half, "b", half)), Problem.TOO_LARGE);
    }

    @Test
    void rejectsAnArchiveThatIsCutOff() throws IOException {
        assertRejected(UploadedBytes::unzip, Arrays.copyOf(zip(Map.of("a", "text")), 40), Problem.DAMAGED);
    }

    @Test
    void neverGivesOtherBytesThanWerePacked() throws IOException {
        fuzz(
                zip(Map.of("a", "250.90")),
                300,
                file -> assertThat(UploadedBytes.unzip(file).values())
                        .allMatch(content -> new String(content, UTF_8).equals("250.90")));
    }
}
