package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.model.LedgerException;

/** The exit codes and sentences for faults of the surroundings. */
class ExitTest {
    @ParameterizedTest
    @CsvSource({
        "No space left on device, DAMAGED",
        "Disk quota exceeded, DAMAGED",
        "Input/output error, DAMAGED",
        "Not a directory, USAGE",
        ", USAGE"
    })
    void aFileThatCannotBeMadeIsBlamedOnTheDiskOrOnItsName(String reason, Exit expected) {
        FileSystemException fault = new FileSystemException("backup", null, reason);

        assertThat(Exit.of(fault).exit).isEqualTo(expected);
        assertThat(Exit.of(new LedgerException("it cannot be written", fault)).exit).isEqualTo(expected);
    }

    @Test
    void aMissingModuleOfJavaIsNamed() {
        assertThat(Exit.of(new NoClassDefFoundError("javax/naming/Referenceable")))
                .hasMessageStartingWith("the Java runtime lacks the module java.naming");
    }
}
