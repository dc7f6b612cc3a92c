package org.tallystick.cli.internal.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.FileSystemException;
import java.security.UnrecoverableKeyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.storage.StorageException;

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
        assertThat(Exit.of(new LedgerException("it cannot be written", fault)).exit)
                .isEqualTo(expected);
    }

    @Test
    void aLossIsDeclaredWithTheSettingAlone() {
        StorageException lost = new StorageException(
                StorageException.Kind.LOST,
                "start it with the setting declare-loss=0a1b (in Java: LedgerBuilder.declareLoss)",
                null);

        assertThat(Exit.of(lost).getMessage()).isEqualTo("start it with the setting declare-loss=0a1b");
    }

    @Test
    void aHostThatIsAwayOrAWrongPasswordIsNotBlamedOnTheDisk() {
        assertThat(codeOfWrapped(new ConnectException())).isEqualTo(Exit.NOT_READY);
        assertThat(codeOfWrapped(new IOException(new SocketTimeoutException()))).isEqualTo(Exit.NOT_READY);
        assertThat(codeOfWrapped(new EOFException())).isEqualTo(Exit.NOT_READY);
        assertThat(codeOfWrapped(new UnrecoverableKeyException())).isEqualTo(Exit.USAGE);
        assertThat(codeOfWrapped(new IOException("No space left on device"))).isEqualTo(Exit.DAMAGED);
    }

    /** As the faults of a move and of a key store arrive. */
    private static Exit codeOfWrapped(Exception cause) {
        return Exit.of(new LedgerException("it has failed", new IOException(cause))).exit;
    }

    @Test
    void aMissingModuleOfJavaIsNamed() {
        assertThat(Exit.of(new NoClassDefFoundError("javax/naming/Referenceable")))
                .hasMessageStartingWith("the Java runtime lacks the module java.naming");
    }
}
