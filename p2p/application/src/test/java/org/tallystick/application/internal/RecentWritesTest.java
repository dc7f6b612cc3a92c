package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.DossierContract.IntentId;
import org.tallystick.application.Operation;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class RecentWritesTest {
    private static final IntentId ID = new IntentId(new AccountId(Hash.ZERO), 1);
    private static final Intent INTENT = intent("Pay");

    private final RecentWrites recent = new RecentWrites();
    private final AtomicInteger runs = new AtomicInteger();

    private static Intent intent(String operation) {
        return new Intent("town", operation, Hash.ZERO, 1, Instant.EPOCH, Optional.empty());
    }

    private Bytes run() {
        return Bytes.utf8("run " + runs.incrementAndGet());
    }

    @Test
    void aRepetitionJoinsTheWriteThatRuns() {
        List<CompletableFuture<Bytes>> repeated = new ArrayList<>();
        CompletableFuture<Bytes> first = recent.once(ID, INTENT, () -> {
            repeated.add(recent.once(ID, INTENT, this::run));
            return run();
        });

        assertThat(repeated.get(0).join()).isEqualTo(first.join());
        assertThat(runs).hasValue(1);
    }

    @Test
    void aNumberCoversTheWholeRequest() {
        assertThat(recent.once(ID, INTENT, this::run)).isCompleted();
        assertThatThrownBy(() -> recent.find(ID, intent("Refund"))).hasMessage("NumberUsed");
    }

    @Test
    void aRefusalStandsAndABusyWriteIsTriedAgain() {
        assertThat(recent.once(ID, INTENT, () -> {
                    throw new LedgerBusyException("later");
                }))
                .isCompletedExceptionally();
        assertThat(recent.once(ID, INTENT, () -> {
                    throw Operation.refusal("WrongPin");
                }))
                .isCompletedExceptionally();
        assertThatThrownBy(recent.once(ID, INTENT, this::run)::join).hasMessageEndingWith("WrongPin");
    }

    @Test
    void anErasureDropsAnswersAndStartsNothingAgain() {
        assertThat(recent.once(ID, INTENT, this::run)).isCompleted();
        recent.forgetAnswers();
        assertThatThrownBy(recent.once(ID, INTENT, this::run)::join).hasMessageEndingWith("AlreadyReceived");
    }

    /** If each write searched all others, this would take minutes, under the lock that every write needs. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void numbersWithOneHashCodeSlowNoWrite() {
        for (long half = 0; half < RecentWrites.MAX_WRITES; half++) {
            IntentId id = new IntentId(ID.key(), half << Integer.SIZE | half);
            assertThat(recent.once(id, INTENT, () -> Bytes.EMPTY).isDone()).isTrue();
        }
        IntentId first = new IntentId(ID.key(), 0);
        assertThat(recent.find(first, INTENT)).isPresent();

        recent.expire(Instant.EPOCH.plusMillis(1));

        assertThat(recent.find(first, INTENT)).isEmpty();
    }

    @Test
    void isBoundedInTimeAndBytes() {
        assertThat(recent.once(ID, INTENT, this::run)).isCompleted();
        recent.expire(Instant.EPOCH);
        assertThat(recent.find(ID, INTENT)).isPresent();
        recent.expire(Instant.EPOCH.plusMillis(1));
        assertThat(recent.find(ID, INTENT)).isEmpty();

        assertThat(recent.once(ID, INTENT, () -> Bytes.wrap(new byte[RecentWrites.MAX_ANSWER_BYTES + 1])))
                .isCompleted();
        assertThat(recent.find(ID, INTENT)).isEmpty();
    }
}
