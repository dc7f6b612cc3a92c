package org.tallystick.anchor.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.internal.service.AnchorFixture.INTERVAL;
import static org.tallystick.anchor.internal.service.AnchorFixture.settle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.anchor.witness.FakeTimeStampAuthority.Behaviour;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.Metrics;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.runtime.ServiceTask;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Tests a witness task's persistence and retries. A restart is simulated by a new task on the same directory. */
class WitnessTaskTest {
    private static final Bytes SIGNED = Bytes.utf8("signed transaction");

    @TempDir
    private Path directory;

    private final AnchorFixture ledger = new AnchorFixture();
    private final AnchorScheduler schedule = ledger.schedule();
    private final List<Bytes> statesGiven = new ArrayList<>();
    private BiFunction<Hash, Bytes, Progress> script = (digest, state) -> fixedAt(ledger.now());

    private record Scripted(String kind, String name, BiFunction<Hash, Bytes, Progress> steps) implements Witness {
        @Override
        public Progress advance(Hash digest, Bytes state) {
            return steps.apply(digest, state);
        }
    }

    @BeforeEach
    void publishAnAnchor() throws InterruptedException {
        settle(schedule);
    }

    private static Progress fixedAt(Instant time) {
        return new Progress.Stamped(time, Optional.empty(), Bytes.utf8("evidence"));
    }

    private Witness scripted(String kind) {
        return new Scripted(kind, "chain", (digest, state) -> {
            statesGiven.add(state);
            return script.apply(digest, state);
        });
    }

    private WitnessTask task(Witness witness) {
        return new WitnessTask(ledger, witness, directory, Duration.ofDays(30));
    }

    private WitnessTask task() {
        return task(scripted("demo"));
    }

    private String warnings(WitnessTask task) {
        return String.join("\n", task.warnings(ledger.now()));
    }

    @Test
    void anAnchorThatIsDatedInTheFutureGetsItsStamp() throws Exception {
        ledger.ledgerLead = Duration.ofDays(30);

        settle(task());

        assertThat(ledger.last().receipts()).isOne();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"HONEST", "SLOW"})
    @Tag("slow")
    void anAuthorityThatFailsOrLiesShowsInHealthAndLosesNoAnchorOverARestart(Behaviour fault) throws Exception {
        FakeTimeStampAuthority authority =
                new FakeTimeStampAuthority("Stamps", "seed", ledger::now, Duration.ofDays(730));
        Anchors.Anchor anchor = ledger.last();
        WitnessTask task = task(authority.witness());
        authority.setBehaviour(fault);
        ledger.work(Duration.ofDays(2));
        settle(task, schedule);

        assertThat(ledger.entries()).isEmpty();
        assertThat(warnings(task)).contains("witness Stamps fails", "retained and retried");

        authority.setBehaviour(Behaviour.HONEST);
        WitnessTask restarted = task(authority.witness());
        settle(restarted, schedule);

        assertThat(ledger.entries())
                .map(Anchors.Entry::anchor)
                .containsExactly(
                        Optional.of(anchor.size()), Optional.of(ledger.last().size()));
        Anchors.Stamp stamp = ledger.entries().get(0).stamp();
        assertThat(authority.trust().check(stamp.kind(), stamp.evidence(), Sha256.hash(anchor.note())))
                .isInstanceOf(WitnessTrust.Confirmed.class);
        assertThat(warnings(restarted)).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aStateSurvivesARestartAndAFailure() throws Exception {
        script = (digest, state) -> state.size() == 0
                ? new Progress.Pending(SIGNED, Duration.ZERO)
                : new Progress.Failed("the answer was lost");
        settle(task());
        script = (digest, state) -> fixedAt(ledger.now());
        settle(task());

        assertThat(statesGiven).containsExactly(Bytes.EMPTY, SIGNED, SIGNED);
        assertThat(ledger.entries()).hasSize(1);
    }

    @Test
    void aStateThatCannotBeStoredIsNeverGivenBack() throws Exception {
        WitnessTask task = task();
        task.attempt();
        Files.createDirectories(directory.resolve("chain.draft/in the way"));
        script = (digest, state) -> new Progress.Pending(SIGNED, Duration.ZERO);

        settle(task);
        ledger.harness.advance(ServiceTask.MAX_BACKOFF);
        settle(task);

        assertThat(statesGiven).containsExactly(Bytes.EMPTY, Bytes.EMPTY);
        assertThat(warnings(task)).contains("chain.attempt cannot be written");
    }

    @Test
    void aWitnessGetsItsPauseAndIsNamedWhenItIsSlow() throws Exception {
        script = (digest, state) -> new Progress.Pending(SIGNED, Duration.ofMinutes(1));
        WitnessTask task = task();
        settle(task);
        settle(task);
        assertThat(statesGiven).hasSize(1);
        assertThat(warnings(task)).isEmpty();

        ledger.harness.advance(WitnessTask.SLOW_THRESHOLD.plusMinutes(1));
        settle(task);

        assertThat(statesGiven).hasSize(2);
        assertThat(warnings(task)).contains("chain is slow", "31 minutes");
        task.skipBackoff();
        settle(task);
        assertThat(statesGiven).hasSize(3);
    }

    @Test
    void retriesComeAfterPausesThatDoubleUpToABound() throws Exception {
        script = (digest, state) -> {
            throw new IllegalStateException("line\n\u001b[31m" + "x".repeat(10_000));
        };
        WitnessTask task = task();
        List<Integer> seconds = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            settle(task);
            if (statesGiven.size() > seconds.size()) {
                seconds.add(second);
            }
            ledger.harness.advance(Duration.ofSeconds(1));
        }

        assertThat(seconds).containsExactly(0, 1, 3, 7, 15, 31, 63, 123, 183);
        assertThat(warnings(task)).doesNotContain("\n", "\u001b").hasSizeLessThan(600);
        task.skipBackoff();
        settle(task);
        assertThat(statesGiven).hasSize(10);
    }

    @Test
    void aStampOfAnImpossibleTimeIsRejectedAndRequestedAgainFromTheStart() throws Exception {
        Instant now = ledger.now();
        Duration off = WitnessTask.CLOCK_TOLERANCE.plusMinutes(1);
        Progress expired = new Progress.Stamped(now, Optional.of(now.minusSeconds(1)), SIGNED);

        for (Progress lie : List.of(fixedAt(now.minus(off)), fixedAt(now.plus(off)), fixedAt(Instant.MAX), expired)) {
            script = (digest, state) -> state.size() == 0 ? new Progress.Pending(SIGNED, Duration.ZERO) : lie;
            statesGiven.clear();
            WitnessTask task = task();
            settle(task);

            assertThat(warnings(task)).contains("cannot be right");
            assertThat(statesGiven).containsExactly(Bytes.EMPTY, SIGNED);
        }
        assertThat(ledger.entries()).isEmpty();
    }

    @Test
    void aStampWaitsOnDiskWhileTheLedgerIsHalted() throws Exception {
        WitnessTask task = task();
        task.attempt();
        ledger.isRunning = false;
        settle(task);
        assertThat(ledger.entries()).isEmpty();

        ledger.isRunning = true;
        settle(task());

        assertThat(ledger.entries()).hasSize(1);
        assertThat(statesGiven).hasSize(1);
    }

    @Test
    void aReceiptWhoseResponseWasLostIsNotResent() throws Exception {
        ledger.dropsResponses = true;
        settle(task());
        settle(task());

        assertThat(ledger.calls)
                .filteredOn(Anchors.AddReceipt.class::isInstance)
                .hasSize(1);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anUnavailableWitnessBlocksNoOtherAndThenStampsTheLastAnchor() throws Exception {
        long first = ledger.last().size();
        WitnessTask away = task();
        WitnessTask other = task(new Scripted("demo", "other", (digest, state) -> fixedAt(ledger.now())));
        script = (digest, state) -> new Progress.Failed("away");
        for (int hour = 0; hour < 4; hour++) {
            settle(away, other, schedule);
            ledger.work(INTERVAL);
        }
        assertThat(ledger.entries()).hasSize(4);

        script = (digest, state) -> fixedAt(ledger.now());
        settle(away);

        assertThat(ledger.entries().subList(4, 6))
                .map(Anchors.Entry::anchor)
                .containsExactly(Optional.of(first), Optional.of(ledger.last().size()));
        assertThat(WitnessMetrics.series(List.of(away.metrics(ledger.now()), other.metrics(ledger.now()))))
                .filteredOn(series -> series.type() == Metrics.MetricType.COUNTER && series.value() > 0)
                .map(series -> series.family() + " " + series.labels().get("witness"))
                .containsExactly(
                        "tallystick_anchor_stamps_total chain",
                        "tallystick_anchor_stamps_total other",
                        "tallystick_anchor_failures_total chain");
    }

    @Test
    void aStampOfAnotherHistoryIsKeptAsEvidenceAndStopsNothing() throws Exception {
        Anchors.Anchor present = ledger.last();
        Anchors.Anchor lost = new Anchors.Anchor(present.size(), Hash.ZERO, present.at(), present.by(), SIGNED, 0);
        StampAttempt attempt = StampAttempt.ofAnchor("demo", lost).withResult((Progress.Stamped) fixedAt(present.at()));
        new AttemptFile(directory, "chain").write(attempt);

        assertQuarantines(task());
    }

    @Test
    void aStateIsNotGivenToAWitnessOfAnotherKind() throws Exception {
        new AttemptFile(directory, "chain")
                .write(StampAttempt.ofAnchor("other", ledger.last()).withState(SIGNED));

        assertQuarantines(task());
    }

    @Test
    void aCorruptFileStopsNothing() throws Exception {
        Files.writeString(directory.resolve("chain.attempt"), "tallystick/stamp");

        assertQuarantines(task());
    }

    private void assertQuarantines(WitnessTask task) throws IOException, InterruptedException {
        settle(task);

        assertThat(statesGiven).containsExactly(Bytes.EMPTY);
        assertThat(ledger.entries()).hasSize(1);
        assertThat(warnings(task)).contains("chain.quarantined");
        Files.delete(directory.resolve("chain.quarantined"));
        settle(task);
        assertThat(warnings(task)).isEmpty();
    }
}
