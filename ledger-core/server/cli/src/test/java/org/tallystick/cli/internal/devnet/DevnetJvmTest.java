package org.tallystick.cli.internal.devnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class DevnetJvmTest {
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
