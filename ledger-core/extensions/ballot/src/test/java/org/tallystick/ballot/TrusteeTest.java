package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrusteeTest {
    @TempDir
    private Path directory;

    @Test
    void beforeItsStartItIsSilentAndAfterItsCloseItStartsNoMore() {
        Trustee trustee = new Trustee(node -> null, directory.resolve("seeds"));

        assertThat(trustee.warnings()).isEmpty();
        assertThat(trustee.metrics()).isEmpty();
        trustee.close();
        trustee.close();

        assertThatIllegalStateException().isThrownBy(() -> trustee.start(null));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void itsPauseHasBounds() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Trustee(node -> null, directory, Duration.ZERO));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Trustee(node -> null, directory, Duration.ofHours(1)));
    }
}
