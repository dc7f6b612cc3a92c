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

class IdempotencyCacheTest {
    private static final IntentId ID = new IntentId(new AccountId(Hash.ZERO), 1);
    private static final Intent INTENT = intent("Pay");

    private final IdempotencyCache recent = new IdempotencyCache();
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
        CompletableFuture<Bytes> first = recent.runOnce(ID, INTENT, () -> {
            repeated.add(recent.runOnce(ID, INTENT, this::run));
            return run();
        });

        assertThat(repeated.get(0).join()).isEqualTo(first.join());
        assertThat(runs).hasValue(1);
    }

    @Test
    void aNumberCoversTheWholeRequest() {
        assertThat(recent.runOnce(ID, INTENT, this::run)).isCompleted();
        assertThatThrownBy(() -> recent.find(ID, intent("Refund"))).hasMessage("NumberUsed");
    }

    @Test
    void aRejectionIsCachedAndABusyWriteIsRetried() {
        assertThat(recent.runOnce(ID, INTENT, () -> {
                    throw new LedgerBusyException("later");
                }))
                .isCompletedExceptionally();
        assertThat(recent.runOnce(ID, INTENT, () -> {
                    throw Operation.rejection("WrongPin");
                }))
                .isCompletedExceptionally();
        assertThatThrownBy(recent.runOnce(ID, INTENT, this::run)::join).hasMessageEndingWith("WrongPin");
    }

    @Test
    void anErasureDiscardsResponsesAndReexecutesNothing() {
        assertThat(recent.runOnce(ID, INTENT, this::run)).isCompleted();
        recent.discardResponses();
        assertThatThrownBy(recent.runOnce(ID, INTENT, this::run)::join).hasMessageEndingWith("AlreadyReceived");
    }

    /** If each write searched all others, this would take minutes, under the lock that every write needs. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void numbersWithOneHashCodeSlowNoWrite() {
        for (long half = 0; half < IdempotencyCache.MAX_WRITES; half++) {
            IntentId id = new IntentId(ID.key(), half << Integer.SIZE | half);
            assertThat(recent.runOnce(id, INTENT, () -> Bytes.EMPTY).isDone()).isTrue();
        }
        IntentId first = new IntentId(ID.key(), 0);
        assertThat(recent.find(first, INTENT)).isPresent();

        recent.expire(Instant.EPOCH.plusMillis(1));

        assertThat(recent.find(first, INTENT)).isEmpty();
    }

    @Test
    void isBoundedInTimeAndBytes() {
        assertThat(recent.runOnce(ID, INTENT, this::run)).isCompleted();
        recent.expire(Instant.EPOCH);
        assertThat(recent.find(ID, INTENT)).isPresent();
        recent.expire(Instant.EPOCH.plusMillis(1));
        assertThat(recent.find(ID, INTENT)).isEmpty();

        assertThat(recent.runOnce(ID, INTENT, () -> Bytes.wrap(new byte[IdempotencyCache.MAX_RESPONSE_BYTES + 1])))
                .isCompleted();
        assertThat(recent.find(ID, INTENT)).isEmpty();
    }
}
