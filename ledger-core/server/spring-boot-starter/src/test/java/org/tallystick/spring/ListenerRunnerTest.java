package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;
import org.tallystick.node.SettingException;
import org.tallystick.spring.ListenerPositions.Cursor;

/** One runner without an application context, on a ledger where the bell has rung with the numbers 1, 2 and 3. */
@Timeout(240)
class ListenerRunnerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String NAME = "diary";
    private static final Cursor IN_A_LOST_BLOCK =
            new Cursor(ChainCursor.after(1, Hash.ZERO), Instant.EPOCH, Optional.empty());

    private static Ledger ledger;
    private static long heightOfFirstRing;

    private final Map<String, Cursor> cursors = new ConcurrentHashMap<>();
    private final AtomicLong nanoTime = new AtomicLong();
    private final ListenerWarnings warnings = new ListenerWarnings(nanoTime::get);
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Diary diary = new Diary();
    private Optional<Thread> running = Optional.empty();

    /** Each test takes one of these listeners. */
    static final class Diary {
        final List<String> lines = new CopyOnWriteArrayList<>();
        final CountDownLatch released = new CountDownLatch(1);

        @LedgerEventListener(NAME)
        void note(Bell.Rung rung) {
            lines.add("rung " + rung.number());
        }

        @LedgerEventListener(value = NAME, reset = "forget")
        void noteResettably(Bell.Rung rung) {
            note(rung);
        }

        void forget() {
            lines.add("forgotten");
        }

        @LedgerEventListener(NAME)
        void failAtTheSecond(Bell.Rung rung) throws IOException {
            if (rung.number() == 2) {
                throw new IOException("a secret");
            }
            note(rung);
        }

        @LedgerEventListener(NAME)
        void hang(Bell.Rung rung) throws InterruptedException {
            note(rung);
            released.await();
        }

        @LedgerEventListener(NAME)
        void takeACall(Bell.Ring ring) {}

        @LedgerEventListener(NAME)
        void takeNothing() {}

        @LedgerEventListener(value = NAME, reset = "missing")
        void nameAMissingReset(Bell.Rung rung) {}
    }

    @BeforeAll
    static void ringThreeTimes() {
        InMemoryLedger beans = new InMemoryLedger();
        ledger = beans.inMemoryLedgerBuilder(List.of(new Bell())).open();
        AccountClient account = beans.inMemoryLedgerAccount(ledger);
        heightOfFirstRing = account.call(new Bell.Ring(1)).join().receipt().height();
        account.callForOutcome(new Bell.Ring(2)).join().resultOrThrow();
        account.callForOutcome(new Bell.Ring(3)).join().resultOrThrow();
    }

    @AfterAll
    static void closeLedger() {
        ledger.close();
    }

    @AfterEach
    void stop() throws InterruptedException {
        stopping.countDown();
        diary.released.countDown();
        if (running.isPresent()) {
            running.get().join();
        }
    }

    private ListenerRunner runnerOf(String methodName) {
        Method method = Stream.of(Diary.class.getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(methodName))
                .findFirst()
                .orElseThrow();
        ListenerRunner.ListenerContext surroundings =
                new ListenerRunner.ListenerContext(new ListenerPositions.InMemory(cursors), warnings, stopping);
        return ListenerRunner.of(ledger, method.getAnnotation(LedgerEventListener.class), diary, method, surroundings);
    }

    private void start(String methodName) {
        running = Optional.of(new Thread(runnerOf(methodName)));
        running.get().start();
    }

    private void awaitLines(String... lines) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(diary.lines).containsExactly(lines));
    }

    private String awaitWarning() {
        return await().atMost(TIMEOUT).until(() -> warnings.byListener().get(NAME), Objects::nonNull);
    }

    @Test
    void aNewListenerGetsAllEventsInOrder() {
        start("note");

        awaitLines("rung 1", "rung 2", "rung 3");
    }

    @Test
    void aListenerIsAConsumerBeforeItRuns() {
        ledger.operations().releaseConsumer("listener:" + NAME);

        runnerOf("note");

        assertThat(ledger.operations().releaseConsumer("listener:" + NAME)).isTrue();
    }

    @Test
    void aListenerContinuesAfterItsStoredPosition() {
        Hash block = ledger.chain().blockHash(heightOfFirstRing).join().orElseThrow();
        cursors.put(NAME, new Cursor(ChainCursor.after(heightOfFirstRing, block), Instant.EPOCH, Optional.empty()));

        start("note");

        awaitLines("rung 2", "rung 3");
    }

    @Test
    void aFailingListenerStaysBeforeItsEventAndHealthDoesNotQuoteItsException() {
        start("failAtTheSecond");

        assertThat(awaitWarning()).isEqualTo("IOException; see the log");
        assertThat(diary.lines).containsExactly("rung 1");
        assertThat(cursors.get(NAME).handled().height()).isEqualTo(heightOfFirstRing);
    }

    @Test
    void aListenerThatHangsIsReportedAfterAMinuteUntilItContinues() {
        start("hang");
        awaitLines("rung 1");
        assertThat(warnings.warnings()).isEmpty();

        nanoTime.addAndGet(Duration.ofSeconds(61).toNanos());

        assertThat(warnings.warnings()).singleElement().asString().contains(NAME, "over a minute");
        diary.released.countDown();
        awaitLines("rung 1", "rung 2", "rung 3");
        assertThat(warnings.warnings()).isEmpty();
    }

    @Test
    void afterALostBlockAListenerIsResetAndGetsAllEventsAgain() {
        cursors.put(NAME, IN_A_LOST_BLOCK);

        start("noteResettably");

        awaitLines("forgotten", "rung 1", "rung 2", "rung 3");
    }

    @Test
    void afterALostBlockAListenerWithoutAResetMethodWaits() {
        cursors.put(NAME, IN_A_LOST_BLOCK);

        start("note");

        assertThat(awaitWarning()).contains("has lost block 1", "give it a reset method");
        assertThat(diary.lines).isEmpty();
        assertThat(cursors).containsEntry(NAME, IN_A_LOST_BLOCK);
    }

    @ParameterizedTest
    @CsvSource({"takeACall, one parameter", "takeNothing, one parameter", "nameAMissingReset, a method missing()"})
    void aMethodThatCannotListenIsRejectedWithTheRemedy(String methodName, String remedy) {
        assertThatThrownBy(() -> runnerOf(methodName))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll(NAME, remedy);
    }
}
