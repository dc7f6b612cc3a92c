package org.tallystick.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.model.LedgerException;

class HostEnvironmentExplainedTest {
    @Test
    void aMissingClassIsReportedWithTheVersionFoundAndTheOneToSelect() {
        Error missing = new NoClassDefFoundError("org/bouncycastle/Newer");
        missing.initCause(new ClassNotFoundException("org.bouncycastle.Newer"));
        assertThatThrownBy(() -> HostEnvironment.open(() -> {
                    throw new IllegalStateException("on the way", missing);
                }))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("Bouncy Castle")
                .hasMessageContaining("bcprov-jdk18on-1.86.jar")
                .hasMessageContaining("import org.bouncycastle:bc-jdk18on-bom:1.86");
    }

    @Test
    void whatTheEnvironmentDidNotCauseIsThrownAsItIs() {
        RuntimeException other = new IllegalStateException("another fault");
        assertThatThrownBy(() -> HostEnvironment.open(() -> {
                    throw other;
                }))
                .isSameAs(other);
    }

    @Test
    void aNodeThatMissesAClassLaterFailsWithTheSameSentence() {
        NodeLifecycle lifecycle = new NodeLifecycle("node");
        lifecycle.fail(new NoSuchMethodError("'void io.netty.channel.Channel.newer()'"));
        assertThat(lifecycle.failure())
                .get()
                .matches(failure -> failure.cause() == Cause.INTERNAL_ERROR)
                .extracting(Finding::text)
                .asString()
                .contains("Netty", "needs 4.1.108 or later");
    }
}
