package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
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

    @Test
    void aDevnetNeedsAPathThatTheCodePageCanHold() {
        Charset western = Charset.forName("windows-1252");

        DevnetJvm.requireEncodable("José de Vries", western);
        assertThatThrownBy(() -> DevnetJvm.requireEncodable("Łódź", western))
                .hasMessageContaining("name another directory with -d");
    }

    @Test
    void anArgumentFileKeepsBackslashesAndSpaces() {
        assertThat(DevnetJvm.argumentFileLine("-Da=\"C:\\my files\\new\""))
                .isEqualTo("\"-Da=\\\"C:\\\\my files\\\\new\\\"\"\n");
    }
}
