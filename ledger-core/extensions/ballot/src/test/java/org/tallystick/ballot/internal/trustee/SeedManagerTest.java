package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.BallotsOf;
import org.tallystick.ballot.contract.PollRecords.Deadline;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.LastEvent;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.EncryptedTally;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

/** Once a poll is open, its contract is replaced by one that says whatever suits an attacker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SeedManagerTest {
    private final Group group = Group.unmetered();
    private final PollFixture poll = new PollFixture();
    private final List<Bytes> ballots = new ArrayList<>();
    private Path seedsAtOpening;
    private HarnessTrustee trustee;

    @BeforeAll
    void open(@TempDir Path directory) throws Exception {
        List<HarnessTrustee> trustees = HarnessTrustee.allOf(poll, directory);
        poll.reach(Phase.CEREMONY).list();
        HarnessTrustee.settle(trustees);
        seedsAtOpening = trustees.get(0).seeds;
        for (int voter = 0; voter < 3; voter++) {
            ballots.add(poll.ballot(voter, 0));
        }
    }

    @BeforeEach
    void startAfterTheEnd(@TempDir Path directory) throws Exception {
        trustee = new HarnessTrustee(poll, 1, directory);
        Files.createDirectories(trustee.seeds);
        for (String name : List.of(poll.id + ".seed", poll.id + ".notes")) {
            Files.copy(seedsAtOpening.resolve(name), trustee.seeds.resolve(name));
        }
        trustee.clockAhead = Duration.between(poll.harness.now(), poll.terms.closes());
    }

    @Test
    void itDecryptsOneTallyAndNeverAnother() throws Exception {
        showClosed(ballots.subList(0, 2), ballots.subList(0, 2));
        assertThat(trustee.calls).singleElement().isInstanceOf(Decrypt.class);

        showClosed(ballots, ballots);
        assertRefuses("ballots after the tally that it has decrypted", 1);

        showClosed(ballots.subList(1, 3), ballots.subList(1, 3));
        assertRefuses("not the sum of the ballots", 1);
    }

    @Test
    void itAuditsAllPagesBeforeItDecrypts() throws Exception {
        showClosed(ballots, ballots);

        assertThat(trustee.calls).singleElement().isInstanceOf(Decrypt.class);
    }

    @Test
    void itDecryptsNothingBeforeTheEnd() throws Exception {
        trustee.clockAhead = trustee.clockAhead.minusMillis(1);

        showClosed(ballots, ballots);

        assertThat(trustee.calls).isEmpty();
    }

    @Test
    void itDecryptsNoSingleBallot() throws Exception {
        showClosed(ballots.subList(0, 1), ballots.subList(0, 1));
        assertRefuses("below the minimum", 0);

        showClosed(ballots, ballots.subList(0, 1));
        assertRefuses("not the sum of the ballots", 0);
    }

    @Test
    void itNoticesThatABallotWhichItHasSeenIsGone() throws Exception {
        Duration atTheEnd = trustee.clockAhead;
        trustee.clockAhead = Duration.ZERO;
        showClosed(ballots.subList(0, 1), ballots.subList(0, 1));
        trustee.clockAhead = atTheEnd;

        showClosed(List.of(poll.ballot(3, 1), ballots.get(1)), List.of(poll.ballot(3, 1), ballots.get(1)));

        assertRefuses("not the sum of the ballots", 0);
    }

    @Test
    void itCountsNoSecondUnlistedOrFalseBallot() throws Exception {
        assertRejectsAsSecond(ballots.get(0), "ballot 2 is not the first of its credential");
        assertRejectsAsSecond(poll.ballot(0, 1), "ballot 2 is not the first of its credential");
        assertRejectsAsSecond(poll.ballot(99, 1), "ballot 2 has no listed credential");
        assertRejectsAsSecond(
                poll.maker().encrypt(PollDraft.code(1), List.of(List.of(0, 100, 0))), "ballot 2 is invalid");
    }

    @Test
    void itAcceptsNoOtherTermsThanThoseOfItsSeed() throws Exception {
        Terms real = poll.terms;
        Terms lower = new Terms(
                real.poll(),
                real.organiser(),
                real.name(),
                real.description(),
                real.questions(),
                real.options(),
                real.opens(),
                real.closes(),
                1,
                real.trustees(),
                real.threshold(),
                real.credentials());

        show(lower, ballots.subList(0, 1), ballots.subList(0, 1));

        assertRefuses("the terms are not those that were approved", 0);
    }

    @Test
    void aSeedWithoutItsNotesDecryptsNothing() throws Exception {
        Files.delete(trustee.seeds.resolve(poll.id + ".notes"));

        showClosed(ballots, ballots);

        assertRefuses("has lost its seed", 0);
    }

    private void assertRejectsAsSecond(Bytes ballot, String reason) throws Exception {
        showClosed(List.of(ballots.get(0), ballot), List.of(ballots.get(0), ballot));
        assertRefuses(reason, 0);
    }

    private void assertRefuses(String reason, int earlierCalls) {
        assertThat(trustee.warnings()).contains(reason);
        assertThat(trustee.calls).hasSize(earlierCalls);
    }

    private void showClosed(List<Bytes> cast, List<Bytes> summed) throws Exception {
        show(poll.terms, cast, summed);
    }

    /** Restarts the trustee, and lets it work on a closed poll with a consistent head. */
    private void show(Terms terms, List<Bytes> cast, List<Bytes> summed) throws Exception {
        EventChain chain = closedChain(cast, summed);
        Head head = new Head(
                poll.id,
                new Poll().hashOf(terms),
                Phase.CLOSED,
                new Deadline(terms.closes().plus(Duration.ofDays(30)), 0),
                1,
                poll.draft.voters,
                cast.size(),
                Optional.of(new LastEvent((int) chain.length() - 1, chain.last())),
                Optional.empty(),
                Interventions.none());
        trustee.lie = (query, truth) -> {
            if (query instanceof BallotsOf page) {
                return cast.stream().skip(page.after()).limit(2).toList();
            } else if (query instanceof HeadOf) {
                return Optional.of(head);
            }
            return query instanceof TermsOf ? terms : truth;
        };
        trustee.restart();
        if (trustee.step() && trustee.calls.isEmpty()) {
            trustee.step(); // for the second page
        }
    }

    private EventChain closedChain(List<Bytes> cast, List<Bytes> summed) throws ContractRevert {
        Election election = poll.election();
        EventChain chain = new EventChain(poll.head().lastEvent().orElseThrow().hash(), 1);
        for (Bytes ballot : cast) {
            chain = chain.ballot(election.write(group, ballot).orElseThrow().tracker())
                    .chain();
        }
        Bytes tally = EncryptedTally.empty(group, election.questions());
        for (Bytes ballot : summed) {
            tally = EncryptedTally.plus(
                    group,
                    tally,
                    Words.elements(group, election.ciphertexts(ballot)).orElseThrow());
        }
        return chain.endBallots()
                .chain()
                .tally(RecordJson.tally(election.questions(), tally), cast.size(), cast.size())
                .chain();
    }
}
