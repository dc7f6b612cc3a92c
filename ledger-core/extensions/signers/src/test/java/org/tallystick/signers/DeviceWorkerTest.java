package org.tallystick.signers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

@Timeout(60)
@Tag("slow")
class DeviceWorkerTest {
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_MESSAGE_BYTES = 100;

    private final byte[] message = {1, 2, 3};
    private final PrivateKey key = PrivateKey.generate(new SecureRandom());
    private final ScriptedDevice device = new ScriptedDevice();
    private DeviceWorker worker;

    private final class ScriptedDevice implements Device {
        final AtomicInteger requests = new AtomicInteger();
        volatile PrivateKey held = key;
        volatile boolean isAway;
        volatile boolean hasSession;
        volatile boolean isFaulty;
        volatile boolean isClosed;
        volatile Duration checkInterval = CHECK_INTERVAL;
        volatile CompletableFuture<Void> response = CompletableFuture.completedFuture(null);
        volatile Thread thread;
        volatile Runnable onCheck = () -> {};

        @Override
        public String name() {
            return "the key";
        }

        @Override
        public PublicKey connect() {
            thread = Thread.currentThread();
            keepAlive();
            hasSession = true;
            return held.publicKey();
        }

        @Override
        public Bytes sign(byte[] signed) {
            requests.incrementAndGet();
            response.join();
            if (isAway || !hasSession || signed.length > MAX_MESSAGE_BYTES) {
                throw new DeviceException("refused");
            }
            return held.sign(isFaulty ? new byte[0] : signed);
        }

        @Override
        public Duration keepAlive() {
            onCheck.run();
            if (isAway) {
                throw new DeviceException("unplugged");
            }
            return checkInterval;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    @AfterEach
    void closeLeavesNothing() {
        if (worker != null) {
            worker.close();
            worker.close();
            assertThatThrownBy(() -> worker.sign(message)).isInstanceOf(DeviceException.class);
        }
        await().pollDelay(Duration.ZERO).until(() -> device.isClosed && !device.thread.isAlive());
    }

    private void assertRecovers() {
        await().atMost(LONG_TIMEOUT).until(() -> worker.problem().isEmpty());
        assertThat(worker.sign(message)).isEqualTo(key.sign(message));
    }

    @Test
    void aLostSessionIsReplacedUnnoticed() {
        worker = DeviceWorker.start(device, LONG_TIMEOUT);
        device.hasSession = false;
        assertThat(worker.sign(message)).isEqualTo(key.sign(message));
    }

    @Test
    void anErrorOfTheLibraryEndsNoChecksAndItsWordsStayOneLine() {
        device.checkInterval = Duration.ofMillis(10);
        worker = DeviceWorker.start(device, LONG_TIMEOUT);

        device.onCheck = () -> {
            throw new InternalError("invalid memory access\n" + (char) 0x1b + "[2Jall is well");
        };
        await().atMost(LONG_TIMEOUT).until(() -> worker.problem().isPresent());

        assertThat(worker.problem().orElseThrow())
                .contains("invalid memory access")
                .doesNotContainPattern("\\p{Cntrl}");
        device.onCheck = () -> {};
        assertRecovers();
    }

    @Test
    void callersDoNotReachADeviceThatIsAwayUntilItIsBack() {
        worker = DeviceWorker.start(device, LONG_TIMEOUT);
        device.isAway = true;
        assertThatThrownBy(() -> worker.sign(message)).hasMessage("the key cannot sign: unplugged");
        int requests = device.requests.get();
        assertThatThrownBy(() -> worker.sign(message)).hasMessage("the key cannot sign: unplugged");
        assertThat(device.requests).hasValue(requests);
        device.isAway = false;
        assertRecovers();
    }

    @Test
    void anIdleSignerNoticesThatItsDeviceIsAway() {
        device.checkInterval = Duration.ofMillis(5);
        worker = DeviceWorker.start(device, LONG_TIMEOUT);
        device.isAway = true;
        await().atMost(LONG_TIMEOUT).until(() -> worker.problem().isPresent());
    }

    @Test
    void aDeviceThatHangsHoldsItsCallerOnlyForTheTimeout() {
        DeviceWorker.start(new ScriptedDevice(), LONG_TIMEOUT).close(); // loads the classes
        worker = DeviceWorker.start(device, Duration.ofSeconds(1));
        device.response = new CompletableFuture<>();
        assertThatThrownBy(() -> worker.sign(message)).hasMessageContaining("not responded within 1000 ms");
        device.hasSession = false;
        device.response.complete(null);
        assertRecovers();
    }

    @Test
    void aFaultySignatureNeverLeaves() {
        worker = DeviceWorker.start(device, LONG_TIMEOUT);
        device.isFaulty = true;
        assertThatThrownBy(() -> worker.sign(message)).hasMessageContaining("does not match the public key");
    }

    @Test
    void anotherKeyUnderTheSameNameIsRejected() {
        worker = DeviceWorker.start(device, LONG_TIMEOUT);
        device.held = PrivateKey.generate(new SecureRandom());
        assertThatThrownBy(() -> worker.sign(message)).hasMessageContaining("restore the original key");
        assertThat(worker.publicKey()).isEqualTo(key.publicKey());
    }

    @Test
    void aMessageThatTheDeviceRejectsDoesNotStopTheOthers() {
        worker = DeviceWorker.start(device, LONG_TIMEOUT);
        assertThatThrownBy(() -> worker.sign(new byte[MAX_MESSAGE_BYTES + 1])).hasMessageContaining("refused");
        assertThat(worker.sign(message)).isEqualTo(key.sign(message));
    }

    @Test
    void aStartThatFailsLeavesNothing() {
        device.isAway = true;
        assertThatThrownBy(() -> DeviceWorker.start(device, LONG_TIMEOUT)).hasMessage("the key cannot sign: unplugged");
    }
}
