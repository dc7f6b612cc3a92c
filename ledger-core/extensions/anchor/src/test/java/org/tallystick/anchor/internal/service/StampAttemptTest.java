package org.tallystick.anchor.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.anchor.witness.Witness.Progress.Stamped;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class StampAttemptTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123Z");
    private static final StampAttempt RENEWAL = StampAttempt.ofRenewal("rfc3161", 7, Hash.ZERO, NOW);

    @Test
    void everyStageIsReadBack() throws MalformedException {
        for (StampAttempt attempt : List.of(
                RENEWAL,
                RENEWAL.withState(Bytes.wrap(new byte[Witness.MAX_STATE])),
                RENEWAL.withResult(new Stamped(NOW, Optional.empty(), Bytes.utf8("token"))),
                RENEWAL.withResult(new Stamped(NOW, Optional.of(NOW.plusSeconds(1)), Bytes.utf8("token"))))) {
            assertThat(StampAttempt.read(attempt.toBytes())).isEqualTo(attempt);
            assertThat(attempt.toBytes().size()).isLessThan(StampAttempt.MAX_BYTES);
        }
    }

    @Test
    void aChangedOrShortenedFileIsRejected() {
        Bytes file = RENEWAL.toBytes();
        for (int i = 0; i < file.size(); i++) {
            byte[] changed = file.toArray();
            changed[i] ^= 1;
            for (Bytes corrupted : List.of(Bytes.wrap(changed), file.slice(0, i))) {
                assertThatThrownBy(() -> StampAttempt.read(corrupted)).isInstanceOf(MalformedException.class);
            }
        }
    }
}
