package org.tallystick.anchor.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.internal.service.AnchorFixture.settle;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Anchors.Entry;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Tests renewal as performed by a witness task. */
@Tag("slow")
class RenewalTrackerTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration MARGIN = Duration.ofDays(30);

    @TempDir
    private Path directory;

    private final AnchorFixture ledger = new AnchorFixture();
    private final AnchorScheduler schedule = ledger.schedule();
    private final Instant firstEnd = ledger.now().plus(YEAR);
    private Optional<Instant> certificateEnd = Optional.of(firstEnd);
    private int requests;

    /** A witness whose evidence is the digest. */
    private WitnessTask task(String kind, String name) {
        Witness witness = new Witness() {
            @Override
            public String kind() {
                return kind;
            }

            @Override
            public String name() {
                return name;
            }

            @Override
            public Progress advance(Hash digest, Bytes state) {
                requests++;
                return new Progress.Stamped(ledger.now(), certificateEnd, digest.toBytes());
            }
        };
        return new WitnessTask(ledger, witness, directory, MARGIN);
    }

    private WitnessTask task() {
        return task("rfc3161", "authority");
    }

    private List<Entry> renewals() {
        return ledger.entries().stream()
                .filter(entry -> entry.anchor().isEmpty())
                .toList();
    }

    @Test
    void theDeadlineOfALostHistoryWithAsManyEntriesIsDiscarded() throws Exception {
        RenewalTracker tracker = new RenewalTracker(ledger, "rfc3161", MARGIN);
        settle(schedule, task());
        tracker.catchUp(0);

        ledger.loseAllBlocks();
        certificateEnd = Optional.of(firstEnd.minus(MARGIN));
        settle(schedule, task());
        tracker.catchUp(0);

        assertThat(tracker.deadline()).isEqualTo(certificateEnd);
    }

    @Test
    void overTenIdleYearsOneStampAYearRenewsAllBeforeTheyEnd() throws Exception {
        for (int anchor = 0; anchor < 5; anchor++) {
            settle(schedule, task());
            ledger.work(DAY);
        }
        Instant end = firstEnd;
        for (int year = 1; year <= 10; year++) {
            ledger.harness.advanceTo(end.minus(MARGIN).minusSeconds(1));
            end = end.plus(YEAR);
            certificateEnd = Optional.of(end);
            settle(task());
            assertThat(renewals()).hasSize(year - 1);

            ledger.harness.advance(DAY);
            settle(task());
            settle(task());
            assertThat(renewals()).hasSize(year);
        }

        assertThat(renewals()).allSatisfy(renewal -> {
            assertThat(renewal.renews()).isEqualTo(renewal.number());
            assertThat(renewal.stamp().evidence())
                    .isEqualTo(ledger.query(new Anchors.PathOf(0, renewal.renews()))
                            .root()
                            .toBytes());
        });
    }

    @Test
    void aStampUnderTheCertificateThatEndsIsNoRenewalAndHealthSaysSo() throws Exception {
        WitnessTask task = task();
        settle(schedule, task);
        ledger.harness.advanceTo(firstEnd.minus(MARGIN));
        for (int hour = 0; hour < 48; hour++) {
            settle(task);
            ledger.harness.advance(Duration.ofHours(1));
        }

        assertThat(renewals()).isEmpty();
        assertThat(requests).as("one anchor, and one try a day").isEqualTo(3);
        assertThat(task.warnings(ledger.now()))
                .singleElement()
                .asString()
                .contains("has not renewed", firstEnd.toString());

        certificateEnd = Optional.of(firstEnd.plus(YEAR));
        settle(task);

        assertThat(renewals()).hasSize(1);
        assertThat(task.warnings(ledger.now())).isEmpty();
        assertThat(task.metrics(ledger.now()).deadline()).isEqualTo(certificateEnd);
    }

    @Test
    void aRenewalAfterTheEndLeavesAWarning() throws Exception {
        WitnessTask task = task();
        settle(schedule, task);
        ledger.harness.advanceTo(firstEnd.plus(DAY));
        certificateEnd = Optional.of(firstEnd.plus(YEAR));
        settle(task);

        assertThat(renewals()).hasSize(1);
        assertThat(task.warnings(ledger.now())).singleElement().asString().contains("too late", firstEnd.toString());
    }

    @Test
    void anotherAuthorityRenewsTheStampsOfOneThatIsGoneAndAChainDoesNot() throws Exception {
        settle(schedule, task());
        ledger.harness.advanceTo(firstEnd.minus(DAY));

        certificateEnd = Optional.empty();
        settle(task("ethereum", "chain"));
        assertThat(renewals()).isEmpty();

        certificateEnd = Optional.of(firstEnd.plus(YEAR));
        settle(task("rfc3161", "successor"));
        assertThat(renewals()).map(renewal -> renewal.stamp().witness()).containsExactly("successor");
    }

    @Test
    void aFalseRenewalOfAnotherAnchorerPutsNothingOff() throws Exception {
        settle(schedule, task());
        lie(firstEnd.plus(YEAR).plus(YEAR));
        ledger.harness.advanceTo(firstEnd.minus(DAY));
        certificateEnd = Optional.of(firstEnd.plus(YEAR));

        settle(task());

        assertThat(renewals()).last().extracting(Entry::by).isEqualTo(ledger.account);
    }

    @Test
    void falseEndsOfAnotherAnchorerCostOneStampADay() throws Exception {
        WitnessTask task = task();
        settle(schedule, task);

        for (int hour = 0; hour < 20; hour++) {
            lie(Instant.EPOCH);
            settle(task);
            ledger.harness.advance(Duration.ofHours(1));
        }

        assertThat(requests).isEqualTo(2);
        assertThat(task.warnings(ledger.now())).noneMatch(warning -> warning.contains("too late"));
    }

    private void lie(Instant expires) throws Exception {
        AccountId attacker = ledger.harness.grant(ledger.harness.account("liar"), Anchors.ANCHORER, "");
        Anchors.Stamp stamp =
                new Anchors.Stamp("rfc3161", "authority", Instant.EPOCH, Optional.of(expires), Bytes.utf8("false"));
        ledger.harness.call(attacker, new Anchors.Renew(ledger.entries().size(), stamp));
    }
}
