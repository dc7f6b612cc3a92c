package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health.Finding;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

class TransientFailureTest {
    private final Signer key = MockSigner.numbered(1);
    private final Finding keyFailed = Findings.keyUnavailable(key.publicKey(), "unplugged");

    private record Away(PublicKey publicKey) implements Signer {
        @Override
        public Bytes sign(byte[] message) {
            throw new IllegalStateException("sealed");
        }
    }

    private static Optional<Finding> reportOf(Finding failure) {
        return TransientFailure.of(failure).map(trouble -> trouble.report(Optional.empty()));
    }

    @Test
    void onlyDiskMemoryAndKeyPass() {
        String noMemory = new OutOfMemoryError().toString();
        assertThat(reportOf(keyFailed)).contains(keyFailed);
        assertThat(reportOf(Findings.diskFull("full"))).contains(Findings.diskFull("full"));
        assertThat(reportOf(Findings.internalError(noMemory))).get().asString().contains("OUT_OF_MEMORY", noMemory);
        assertThat(reportOf(Findings.internalError("a bug"))).isEmpty();
    }

    @Test
    void onlyTheKeyThatFailedIsTried() {
        TransientFailure trouble = TransientFailure.of(keyFailed).orElseThrow();
        assertThat(trouble.probeKey(List.of(key, new Away(MockSigner.numbered(2).publicKey()))))
                .isEmpty();
        TransientFailure still =
                trouble.probeKey(List.of(new Away(key.publicKey()))).orElseThrow();
        assertThat(still.report(Optional.empty())).isEqualTo(Findings.keyUnavailable(key.publicKey(), "sealed"));
    }

    @Test
    void aFailureThatIsNotYetRecordedReplacesAnEarlierOne() {
        String noMemory = new OutOfMemoryError().toString();
        List<Finding> failures = List.of(keyFailed, Findings.outOfMemory(noMemory), Findings.diskFull("full"));
        for (Finding failure : failures) {
            assertThat(new TransientFailure("").report(Optional.of(failure))).isEqualTo(failure);
            assertThat(new TransientFailure(noMemory).report(Optional.of(failure)))
                    .isEqualTo(failure);
        }
    }
}
