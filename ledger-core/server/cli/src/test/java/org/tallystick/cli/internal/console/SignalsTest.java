package org.tallystick.cli.internal.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SignalsTest {
    @Test
    void aSignalThatThePlatformLacksIsSkipped() throws ReflectiveOperationException {
        assertThat(Signals.named("TERM")).isPresent();
        assertThat(Signals.named("UNKNOWN")).isEmpty();
    }
}
