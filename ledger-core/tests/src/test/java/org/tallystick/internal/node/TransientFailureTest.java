package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

class TransientFailureTest {
    private final Signer key = MockSigner.numbered(1);
    private final Failure keyFailed = new Failure.KeyFailed(key.publicKey(), "unplugged");

    private record Away(PublicKey publicKey) implements Signer {
        @Override
        public Bytes sign(byte[] message) {
            throw new IllegalStateException("sealed");
        }
    }

    private static Optional<StallReport> reportOf(Failure failure) {
        return TransientFailure.of(failure).map(trouble -> trouble.report(Optional.empty()));
    }

    @Test
    void onlyDiskMemoryAndKeyPass() {
        String noMemory = new OutOfMemoryError().toString();
        assertThat(reportOf(keyFailed)).contains(new StallReport.KeyUnavailable("unplugged"));
        assertThat(reportOf(new Failure.StorageFailed("full"))).contains(new StallReport.StorageUnavailable("full"));
        assertThat(reportOf(new Failure.Internal(noMemory))).contains(new StallReport.OutOfMemory(noMemory));
        assertThat(reportOf(new Failure.Internal("a bug"))).isEmpty();
    }

    @Test
    void onlyTheKeyThatFailedIsTried() {
        TransientFailure trouble = TransientFailure.of(keyFailed).orElseThrow();
        assertThat(trouble.probeKey(List.of(key, new Away(MockSigner.numbered(2).publicKey()))))
                .isEmpty();
        TransientFailure still =
                trouble.probeKey(List.of(new Away(key.publicKey()))).orElseThrow();
        assertThat(still.report(Optional.of(keyFailed))).isEqualTo(new StallReport.KeyUnavailable("sealed"));
    }

    @Test
    void aKeyThatHasJustFailedIsNotReportedAsADisk() {
        assertThat(new TransientFailure("").report(Optional.of(keyFailed)))
                .isInstanceOf(StallReport.KeyUnavailable.class);
    }
}
