package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class WriterPacerTest {
    private static final Optional<List<BlockChanges>> LOAD = backlog(WriterPacer.MIN_ENTRIES, 100);

    private final WriterPacer pacer = new WriterPacer();

    private static Optional<List<BlockChanges>> backlog(int blocks, int valueBytes) {
        StateEntry entry = new StateEntry("shop", Bytes.utf8("key"), Optional.of(Bytes.wrap(new byte[valueBytes])));
        BlockRef block = new BlockRef(1, Hash.ZERO, Hash.ZERO, Instant.EPOCH);
        return Optional.of(Collections.nCopies(blocks, new BlockChanges(block, Hash.ZERO, List.of(entry))));
    }

    private int pollsWith(Optional<List<BlockChanges>> backlog, Runnable duringFirstPoll) {
        AtomicInteger polls = new AtomicInteger();
        boolean isClosing = pacer.awaitBatch(
                () -> {
                    if (polls.incrementAndGet() == 1) {
                        duringFirstPoll.run();
                    }
                    return false;
                },
                () -> backlog);
        assertThat(isClosing).isFalse();
        return polls.get();
    }

    @Test
    void underLoadBlocksAccumulateUnlessAReaderWaits() {
        assertThat(pollsWith(LOAD, pacer::onReader)).isOne();
        assertThat(pollsWith(LOAD, () -> {})).isEqualTo(WriterPacer.MAX_POLLS);
    }

    @Test
    void aFewChangesManyBytesOrLostChangesAreWrittenAfterOnePoll() {
        assertThat(pollsWith(backlog(WriterPacer.MIN_ENTRIES - 1, 100), () -> {}))
                .isOne();
        assertThat(pollsWith(
                        backlog(WriterPacer.MIN_ENTRIES, WriterPacer.MAX_BYTES / WriterPacer.MIN_ENTRIES), () -> {}))
                .isOne();
        assertThat(pollsWith(Optional.empty(), () -> {})).isOne();
    }

    @Test
    void closingEndsTheWait() {
        assertThat(pacer.awaitBatch(() -> true, () -> LOAD)).isTrue();
    }
}
