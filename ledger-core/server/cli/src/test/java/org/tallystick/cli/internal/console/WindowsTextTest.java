package org.tallystick.cli.internal.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class WindowsTextTest {
    private static final Charset WESTERN = Charset.forName("windows-1252");

    @Test
    void charactersThatTheCodePageLacksAreTakenFromTheLaunchersVariable() {
        String[] decoded = {"init", "Lódz"};

        assertThat(WindowsText.arguments(decoded, Map.of(WindowsText.ARGUMENTS_VARIABLE, "init Łódź"), WESTERN))
                .containsExactly("init", "Łódź");
    }

    @Test
    void otherArgumentsKeepTheirExpandedWildcards() {
        String[] decoded = {"é1.proof", "é2.proof"};

        assertThat(WindowsText.arguments(decoded, Map.of(WindowsText.ARGUMENTS_VARIABLE, "é*.proof"), WESTERN))
                .isEqualTo(decoded);
        assertThat(WindowsText.arguments(decoded, Map.of(), WESTERN)).isEqualTo(decoded);
    }

    @Test
    void aCommandLineIsSplitAsByTheCRuntime() {
        assertThat(WindowsText.split(" a\t \"b & c\"  d=\"e f\" \"\" ")).containsExactly("a", "b & c", "d=e f", "");
        assertThat(WindowsText.split("\"{\\\"user\\\": 7}\" \"{\"\"user\"\": 7}\""))
                .containsExactly("{\"user\": 7}", "{\"user\": 7}");
        assertThat(WindowsText.split("\\\\host\\a\\ \"C:\\my files\\\\\" a\\\\\\\"b"))
                .containsExactly("\\\\host\\a\\", "C:\\my files\\", "a\\\"b");
    }

    @Test
    void onlyAConsoleGetsItsCodePage() {
        assertThat(charsetWith("sun.stdout.encoding", "cp437")).isEqualTo(Charset.forName("IBM437"));
        assertThat(charsetWith("stdout.encoding", "cp437")).isEqualTo(Charset.forName("IBM437"));
        assertThat(charsetWith("stdout.encoding", "Cp1252")).isEqualTo(UTF_8);
        assertThat(charsetWith("sun.stderr.encoding", "cp437")).isEqualTo(UTF_8);
        assertThat(charsetWith("sun.stdout.encoding", "cp0")).isEqualTo(UTF_8);
    }

    private static Charset charsetWith(String property, String value) {
        Properties system = new Properties();
        system.putAll(Map.of("native.encoding", "Cp1252", property, value));
        return WindowsText.outputCharset("stdout", system);
    }
}
