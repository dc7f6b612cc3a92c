package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

@Timeout(30)
@Tag("slow")
class RetryingSignerTest {
    private final NodeLifecycle lifecycle = new NodeLifecycle("test");
    private final MockSigner key = MockSigner.numbered(1);
    private final AtomicInteger failures = new AtomicInteger();

    private final Signer signer = new RetryingSigner(
            new Signer() {
                @Override
                public PublicKey publicKey() {
                    return key.publicKey();
                }

                @Override
                public Bytes sign(byte[] message) {
                    if (failures.getAndDecrement() > 0) {
                        throw new IllegalStateException("the device is away");
                    }
                    return key.sign(message);
                }
            },
            lifecycle);

    @Test
    void aKeyThatIsAwayForATimeDoesNotEndTheNode() {
        failures.set(2);
        assertThat(signer.sign(new byte[1])).isEqualTo(key.sign(new byte[1]));
        assertThat(lifecycle.isAlive()).isTrue();
    }

    @Test
    void theEngineWaitsForThreeAttemptsAndNoLonger() {
        failures.set(3);
        assertThatThrownBy(() -> signer.sign(new byte[1])).hasMessage("the device is away");
        assertThat(lifecycle.failure()).contains(Findings.keyUnavailable(key.publicKey(), "the device is away"));
    }

    @Test
    void aNodeThatIsClosedWaitsForItNoLonger() {
        failures.set(Integer.MAX_VALUE);
        lifecycle.close();
        assertThatThrownBy(() -> signer.sign(new byte[1])).hasMessage("the device is away");
    }
}
