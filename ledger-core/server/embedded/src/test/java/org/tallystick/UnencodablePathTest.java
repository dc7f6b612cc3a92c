package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.internal.LocalPaths;

/** Under {@code LANG=C}, Java can neither decode nor encode a file name that is not ASCII. */
@Isolated
class UnencodablePathTest {
    private final String workingDirectory = System.getProperty("user.dir");

    @AfterEach
    void restoreWorkingDirectory() {
        System.setProperty("user.dir", workingDirectory);
    }

    /** Java would resolve it against a new directory, with question marks in its name. */
    @Test
    void aRelativePathIsRejectedIfJavaCouldNotDecodeTheWorkingDirectory(@TempDir Path absolute) {
        Path relative = Path.of("target/never-created");
        System.setProperty("user.dir", "/home/Jos\uFFFD\uFFFD");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Tallystick.open(relative).close())
                .withMessageContainingAll("the working directory /home/Jos", "set LC_ALL");
        assertThatIllegalArgumentException().isThrownBy(() -> RocksDbStorage.at(relative));
        assertThat(RocksDbStorage.at(absolute).directory()).isEqualTo(absolute);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its file names do not depend on the locale")
    void aNameThatCannotBeEncodedGetsARemedy() {
        String unpairedSurrogate = "📒".substring(1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalPaths.parse(unpairedSurrogate))
                .withMessageContaining("set LC_ALL");
    }
}
