package org.tallystick.cli.internal.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ShellTest {
    @Test
    void aWordIsQuotedOnlyIfItsShellWouldChangeIt() {
        assertThat(Shell.POSIX.quote("/tmp/devnet-1")).isEqualTo("/tmp/devnet-1");
        assertThat(Shell.POSIX.quote("it's C:\\")).isEqualTo("'it'\\''s C:\\'");
        assertThat(Shell.WINDOWS.quote("C:\\Temp\\devnet-1")).isEqualTo("C:\\Temp\\devnet-1");
        assertThat(Shell.WINDOWS.quote("C:\\R&D")).isEqualTo("\"C:\\R&D\"");
        assertThat(Shell.WINDOWS.quote("@query.json")).isEqualTo("\"@query.json\""); // an operator of PowerShell
    }

    @Test
    void theCommandsForWindowsSuitBothCmdAndPowerShell() {
        assertThat(Shell.WINDOWS.changeTo(Path.of("de Vries"))).isEqualTo("pushd \"de Vries\"");
        assertThat(Shell.WINDOWS.localScript("tallystick")).isEqualTo(".\\tallystick");
    }
}
