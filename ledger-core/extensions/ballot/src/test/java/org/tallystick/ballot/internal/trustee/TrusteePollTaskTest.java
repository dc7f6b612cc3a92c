package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.ballot.internal.trustee.HarnessTrustee.settle;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;

/** Four real trustees run a poll on the real contract, with faults. */
@Tag("slow")
class TrusteePollTaskTest {
    @TempDir
    private Path directory;

    private final PollFixture poll = new PollFixture();
    private List<HarnessTrustee> trustees;

    @BeforeEach
    void makeTrustees() {
        trustees = HarnessTrustee.allOf(poll, directory);
    }

    @Test
    void aCrashBeforeAndAfterEachCallChangesNothing() throws Exception {
        HarnessTrustee crashing = trustees.get(0);
        Set<Call<?>> seen = new HashSet<>();
        crashing.onTheWay = call -> seen.add(call) ? crash(crashing) : call;
        crashing.afterCall = () -> crash(crashing);
        open();
        String seed = Files.readString(crashing.seedFile());
        vote();

        poll.harness.advanceTo(poll.deadline());
        for (int crashes = 0; crashes < 4; crashes++) {
            crashing.step();
        }
        settle(trustees);

        assertThat(crashing.calls).hasSize(2 * seen.size()); // each twice, with the same bytes
        assertThat(seen).hasAtLeastOneElementOfType(Deal.class).hasAtLeastOneElementOfType(Decrypt.class);
        assertThat(poll.head().attempt()).isEqualTo(1);
        assertCountedBy(1, 2, 3);
        assertThat(poll.harness.state().values())
                .noneMatch(row -> row.toHex().contains(Bytes.utf8(seed).toHex()));
        assertThat(trustees)
                .allSatisfy(trustee -> assertThat(trustee.warnings()).isEmpty());
    }

    @Test
    void aFalseShareEndsTheAttemptAndTheNextHasNewSeeds() throws Exception {
        trustees.get(2).onTheWay =
                call -> call instanceof Deal deal && deal.attempt() == 1 ? withSwappedShares(deal) : call;
        poll.reach(Phase.CEREMONY);
        trustees.get(3).step();
        String firstSeed = Files.readString(trustees.get(3).seedFile());

        settle(trustees);

        assertThat(trustees.stream().flatMap(trustee -> trustee.calls.stream()))
                .filteredOn(Complain.class::isInstance)
                .containsExactly(new Complain(poll.id, 1, 1, 3));
        assertThat(poll.head().phase()).isEqualTo(Phase.KEYED);
        assertThat(poll.head().attempt()).isEqualTo(2);
        assertThat(Files.readString(trustees.get(3).seedFile())).isNotEqualTo(firstSeed);
    }

    @Test
    void silenceEndsAnAttemptAndSoDoesALostSeed() throws Exception {
        poll.reach(Phase.CEREMONY);
        trustees.get(3).step();
        settle(trustees.subList(0, 3));
        poll.harness.advanceTo(poll.deadline());
        settle(trustees.subList(0, 3));
        assertThat(poll.head().attempt()).isEqualTo(2);

        Files.delete(trustees.get(0).seedFile());
        settle(trustees);

        assertThat(trustees.get(0).calls).contains(new Complain(poll.id, 2, 1, 1));
        assertThat(poll.head().phase()).isEqualTo(Phase.KEYED);
        assertThat(trustees.get(0).warnings()).isEmpty();
    }

    @Test
    void twoOfFourGiveNoResultAndThreeDo() throws Exception {
        open();
        vote();
        Files.delete(trustees.get(0).seedFile());
        poll.harness.advanceTo(poll.deadline());

        settle(trustees.subList(0, 3));
        assertThat(poll.head().phase()).isEqualTo(Phase.CLOSED);
        assertThat(trustees.get(0).warnings()).contains("has lost its seed", poll.id);
        assertThat(trustees.get(0).metric("seeds_lost")).isEqualTo(1);

        settle(trustees);
        assertCountedBy(2, 3, 4);
        assertThat(trustees.get(0).warnings()).isEmpty();
    }

    @Test
    void belowTheMinimumTurnoutSeedsAreErasedUnused() throws Exception {
        open();
        poll.vote(0, 0);
        poll.harness.advanceTo(poll.deadline());

        settle(trustees);

        assertThat(poll.head().phase()).isEqualTo(Phase.VOID);
        assertThat(trustees).allSatisfy(trustee -> {
            assertThat(trustee.calls).noneMatch(Decrypt.class::isInstance);
            assertThat(trustee.seeds).isEmptyDirectory();
        });
    }

    @Test
    void aForgedFactorWithAValidProofIsLeftOut() throws Exception {
        poll.reach(Phase.OPEN); // by trustees that can cheat; the real one has no seed, and announces all the same
        vote();
        poll.close();
        Decrypt forged = new Decrypt(poll.id, 2, poll.decryption(2, 1));
        assertThatThrownBy(() -> poll.send(2, forged)).isInstanceOf(ContractRevert.class);
        for (int trustee : List.of(1, 3, 4)) {
            assertThat(trustees.get(0).step()).isFalse();
            poll.take(trustee, Step.DECRYPTION);
        }

        trustees.get(0).step();

        assertThat(poll.head().result().orElseThrow().trustees()).containsExactly(1, 3, 4);
        assertThat(poll.head().result().orElseThrow().questions().get(0).votes())
                .containsExactly(2, 1);
    }

    @Test
    void itServesNoPollForWhichOnlyAnotherOrganisationHasNamedItsAccount() throws Exception {
        poll.reach(Phase.PROPOSED);
        trustees.get(0).step();
        assertThat(trustees.get(0).metric("polls_to_approve")).isEqualTo(1);
        for (int trustee = 1; trustee <= 4; trustee++) {
            poll.harness.order(
                    PollFixture.office(trustee),
                    new Consent(
                            poll.id,
                            poll.head().terms(),
                            PollDraft.organisation(trustee),
                            poll.service(trustee % 4 + 1)));
        }

        settle(trustees);

        assertThat(poll.head().phase()).isEqualTo(Phase.CEREMONY);
        assertThat(trustees).allSatisfy(trustee -> assertThat(trustee.calls).isEmpty());
        assertThat(trustees.get(0).metric("polls")).isZero();
    }

    @Test
    void itWarnsWhenItsSeatGoesToAnotherAccount() throws Exception {
        HarnessTrustee trustee = trustees.get(0);
        poll.reach(Phase.PROPOSED).harness.order(PollFixture.office(1), poll.consent(1));
        trustee.step();
        assertThat(trustee.warnings()).isEmpty();

        poll.harness.order(
                PollFixture.office(1),
                new Consent(poll.id, poll.head().terms(), PollDraft.organisation(1), poll.relay));
        trustee.step();

        assertThat(trustee.warnings()).contains("is not assigned", poll.id);
    }

    @Test
    void itWarnsWhenItHasASeedAndTheLedgerShowsNoSeat() throws Exception {
        HarnessTrustee trustee = trustees.get(0);
        poll.reach(Phase.CEREMONY);
        trustee.step();

        trustee.lie = (query, truth) -> query instanceof SeatsOf ? List.of() : truth;
        trustee.step();

        assertThat(trustee.warnings()).contains("is not assigned");
        assertThat(trustee.seedFile()).exists();
    }

    @Test
    void itWarnsWhileTheLimitsAreTooLowForItsPoll() throws Exception {
        HarnessTrustee trustee = trustees.get(0);
        poll.reach(Phase.CEREMONY);

        trustee.limits = Parameters.DEFAULT.toBuilder().maxResourceLimit(20_000).build();
        trustee.step();
        assertThat(trustee.warnings()).contains("limits are too low", poll.id);

        trustee.limits = Parameters.DEFAULT;
        trustee.step();
        assertThat(trustee.warnings()).isEmpty();
    }

    @Test
    void aFailingCallIsReportedInHealthUntilItSucceeds() throws Exception {
        HarnessTrustee trustee = trustees.get(0);
        poll.reach(Phase.CEREMONY);
        trustee.onTheWay = call -> {
            throw new LedgerException("the quota is used up");
        };
        trustee.step();
        assertThat(trustee.warnings()).contains(poll.id, "the quota is used up");

        trustee.onTheWay = call -> call;
        trustee.clockAhead = TrusteeScheduler.MAX_BACKOFF;

        assertThat(trustee.step()).isTrue();
        assertThat(trustee.warnings()).isEmpty();
    }

    private void open() throws Exception {
        poll.reach(Phase.CEREMONY).list();
        for (int turn = 0; turn < 20 && poll.head().phase() != Phase.OPEN; turn++) {
            trustees.get(0).step();
            trustees.get(0).step();
            settle(trustees.subList(1, poll.head().phase() == Phase.CEREMONY ? 4 : 3));
        }
        assertThat(poll.head().phase()).isEqualTo(Phase.OPEN);
    }

    private void vote() throws Exception {
        poll.vote(0, 0);
        poll.vote(1, 1);
        poll.vote(2, 0);
    }

    private void assertCountedBy(Integer... numbers) throws Exception {
        Result result = poll.head().result().orElseThrow();
        assertThat(result.questions().get(0).votes()).containsExactly(2, 1);
        assertThat(result.trustees()).containsExactly(numbers);
        assertThat(trustees).allSatisfy(trustee -> assertThat(trustee.seeds).isEmptyDirectory());
    }

    private static Call<?> crash(HarnessTrustee trustee) {
        trustee.restart();
        throw new LedgerException("the machine has stopped");
    }

    private static Deal withSwappedShares(Deal deal) {
        List<Bytes> shares = new ArrayList<>(deal.shares());
        Collections.swap(shares, 0, 1);
        return new Deal(deal.poll(), deal.attempt(), deal.trustee(), deal.commitments(), shares);
    }
}
