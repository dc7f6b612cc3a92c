package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.BlockRef;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class ChainRollbackDetectorTest {
    /** One letter for each block. */
    private String history = "abc";

    private final ChainRollbackDetector anchor = new ChainRollbackDetector(this::head, this::hashAt);

    private BlockRef head() {
        int height = history.length() - 1;
        return new BlockRef(height, hashAt(height).orElseThrow(), Hash.ZERO, Instant.EPOCH);
    }

    private Optional<Hash> hashAt(long height) {
        return height < history.length()
                ? Optional.of(Sha256.hash(Bytes.utf8(history.substring(0, (int) height + 1))))
                : Optional.empty();
    }

    @Test
    void itHoldsWhileTheChainGrows() {
        assertThat(anchor.isIntact()).isTrue();
        history = "abcdef";
        assertThat(anchor.isIntact()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab", "abx", "abxyz"})
    void aShorterOrAnotherHistoryBreaksItForGood(String other) {
        history = other;
        assertThat(anchor.isIntact()).isFalse();
        history = "abcdef";
        assertThat(anchor.isIntact()).isFalse();
    }
}
