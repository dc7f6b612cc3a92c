package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;

class DurableEffectQueueTest {
    private final List<String> log = new ArrayList<>();
    private final Deque<Runnable> thread = new ArrayDeque<>();
    private final NodeLifecycle lifecycle = new NodeLifecycle("test");
    private boolean broken;
    private boolean watermarkBroken;
    private long busyDuringSync;
    private long nanos;
    private long syncTakes;
    private final DurableEffectQueue outbox = new DurableEffectQueue(
            new RecordingJournal(),
            this::raise,
            thread::add,
            effect -> log.add("send " + ((Effect.Broadcast) effect).message().toUtf8()),
            lifecycle,
            () -> nanos);

    private final class RecordingJournal implements VoteJournal {
        @Override
        public List<Entry> replay() {
            return List.of();
        }

        @Override
        public void append(List<Entry> entries) {
            if (broken) {
                throw new StorageException(StorageException.Kind.IO, "the disk is full");
            }
            nanos += syncTakes;
            busyDuringSync = outbox.busyFor();
            log.add("sync "
                    + entries.stream()
                            .map(entry -> Bytes.copyOf(entry.data()).toUtf8())
                            .toList());
        }

        @Override
        public void discardBelow(long position) {
            log.add("discard " + position);
        }
    }

    private void raise(SigningPosition position) {
        if (watermarkBroken) {
            throw new StorageException(StorageException.Kind.IO, "the disk is read-only");
        }
        log.add("watermark " + position.view());
    }

    private static Effect signed(long view) {
        return new Effect.RaiseWatermark(new SigningPosition(0, view, 1));
    }

    @Test
    void theWatermarkIsRaisedBetweenTheSyncAndTheSend() {
        outbox.submit(List.of(signed(5), persist("a"), send("a"), persist("b"), signed(4)));
        runThread();
        assertThat(log).containsExactly("sync [a, b]", "watermark 5", "send a");
    }

    @Test
    void aVoteIsNotSentWithoutItsWatermark() {
        watermarkBroken = true;
        outbox.submit(List.of(persist("a"), signed(5), send("a")));
        runThread();
        assertThat(log).containsExactly("sync [a]");
        assertThat(lifecycle.failure()).map(Health.Finding::cause).contains(Health.Cause.DISK_FULL);
    }

    private static Effect persist(String data) {
        return new Effect.Persist(1, Bytes.utf8(data));
    }

    private static Effect send(String message) {
        return new Effect.Broadcast(Bytes.utf8(message));
    }

    private void runThread() {
        while (!thread.isEmpty()) {
            thread.poll().run();
        }
    }

    @Test
    void nothingIsVisibleBeforeWhatWasPersistedAheadOfIt() {
        outbox.submit(List.of(persist("vote"), send("vote")));
        assertThat(log).isEmpty();
        runThread();
        assertThat(log).containsExactly("sync [vote]", "send vote");
    }

    @Test
    void aHungSyncIsVisibleWhileItLasts() {
        nanos = 1;
        syncTakes = 5_000_000_000L;
        outbox.submit(List.of(persist("a"), send("a")));
        runThread();
        assertThat(busyDuringSync).isEqualTo(syncTakes);
        assertThat(outbox.busyFor()).isZero();
    }

    @Test
    void laterSendsDoNotOvertakeAnUnsyncedVote() {
        outbox.submit(List.of(persist("a"), send("a")));
        outbox.submit(List.of(send("b")));
        assertThat(log).isEmpty();
        runThread();
        assertThat(log).containsExactly("sync [a]", "send a", "send b");
    }

    @Test
    void whatPiledUpIsSyncedTogetherAndSentInOrder() {
        outbox.submit(List.of(persist("a"), send("a")));
        outbox.submit(List.of(persist("b"), send("b"), new Effect.Discard(3), new Effect.Discard(7)));
        runThread();
        assertThat(log).containsExactly("sync [a, b]", "discard 7", "send a", "send b");
    }

    @Test
    void effectsThatNeedNoDiskWriteRunImmediately() {
        outbox.submit(List.of(send("a")));
        assertThat(log).containsExactly("send a");
        assertThat(thread).isEmpty();
    }

    @Test
    void aFailedSyncSilencesTheNodeForGood() {
        broken = true;
        outbox.submit(List.of(persist("a"), send("a")));
        runThread();
        broken = false;
        outbox.submit(List.of(send("b")));
        runThread();
        assertThat(log).isEmpty();
        assertThat(lifecycle.failure()).map(Health.Finding::cause).contains(Health.Cause.DISK_FULL);
    }
}
