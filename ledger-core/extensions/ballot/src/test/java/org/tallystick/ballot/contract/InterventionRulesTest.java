package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.ballot.contract.PollReverts.assertReverts;
import static org.tallystick.ballot.contract.PollReverts.revertOf;
import static org.tallystick.ballot.contract.PollReverts.stop;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.AlreadyAnnulled;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.Annul;
import org.tallystick.ballot.contract.PollRecords.Annulment;
import org.tallystick.ballot.contract.PollRecords.ApproveCancellation;
import org.tallystick.ballot.contract.PollRecords.CancelCredential;
import org.tallystick.ballot.contract.PollRecords.Cancellation;
import org.tallystick.ballot.contract.PollRecords.CancellationGround;
import org.tallystick.ballot.contract.PollRecords.CancellationOf;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.CredentialCancelled;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.NoSparesLeft;
import org.tallystick.ballot.contract.PollRecords.NotListed;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TermsFlaw;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.contract.PollRecords.WrongCancellation;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

@Tag("slow")
class InterventionRulesTest {
    private static final Cancellation STOLEN = new Cancellation(Hash.ZERO, CancellationGround.STOLEN);
    private static final int SPARE = 3;

    private PollFixture poll;
    private AccountId clerk;

    @BeforeEach
    void openAPollWithThreeVotersAndTwoSpares() throws ContractRevert {
        PollDraft draft = new PollDraft();
        draft.spares = 2;
        poll = new PollFixture(draft).reach(Phase.OPEN);
        clerk = poll.harness.account("clerk");
        poll.harness.grant(clerk, Poll.CLERK, PollFixture.ORGANISER.scope());
    }

    @Test
    void aCancelledCodeCannotVoteAndItsReplacementCan() throws Exception {
        assertThat(approve()).isEqualTo(1);
        assertThat(poll.harness.query(new CancellationOf(poll.id, 1))).contains(STOLEN);
        cancel(1, 0);

        assertReverts(new CredentialCancelled(), () -> poll.vote(0, 0));
        assertThat(poll.harness
                        .query(new VoterOf(poll.id, poll.draft.credential(0)))
                        .flatMap(Voter::cancelled))
                .isPresent();
        poll.vote(SPARE, 1);
        poll.vote(1, 1);
        poll.close();
        assertThat(poll.count(List.of(1, 2, 3)).questions().get(0).votes()).containsExactly(0, 2);
        assertThat(poll.head().interventions()).isEqualTo(new Interventions(1, 1, Optional.empty()));
    }

    @Test
    void eachCancellationNeedsItsOwnApprovalAndNeverRemovesABallot() throws Exception {
        assertReverts(new WrongCancellation(0, 0), () -> cancel(1, 0));
        poll.harness.grant(clerk, Poll.ORGANISER, PollFixture.ORGANISER.scope());
        revertOf(() -> poll.harness.call(clerk, new ApproveCancellation(poll.id, STOLEN)));
        revertOf(() -> poll.harness.call(clerk, new Annul(poll.id, "Alone")));
        revertOf(() -> poll.harness.order(PollFixture.office(2), new ApproveCancellation(poll.id, STOLEN)));
        revertOf(() -> poll.harness.order(PollFixture.office(2), new Annul(poll.id, "Another town")));
        approve();
        approve();
        assertReverts(new NoSparesLeft(2), this::approve);
        poll.vote(0, 0);

        revertOf(() -> poll.send(new CancelCredential(poll.id, 1, poll.draft.credential(1))));
        assertReverts(new AlreadyUsed(), () -> cancel(1, 0));
        assertReverts(new NotListed(), () -> cancel(1, 9));
        assertReverts(new WrongCancellation(2, 0), () -> cancel(2, 1));
        stop(poll.harness, Duration.ofMinutes(1));
        cancel(1, 1);
        assertReverts(new WrongCancellation(2, 1), () -> cancel(1, 2));
        assertReverts(new CredentialCancelled(), () -> cancel(2, 1));
        assertThat(poll.head().turnout()).isEqualTo(1);
    }

    @Test
    void noCancellationIsApprovedWhenItsReplacementWouldComeTooLate() throws Exception {
        Instant end = poll.deadline().minus(Duration.ofHours(PollRecords.REPLACEMENT_HOURS));
        poll.harness.advanceTo(end);

        assertReverts(new TooLate(end), this::approve);
    }

    @Test
    void anAnnulledPollTakesNoBallotAndNeverCloses() throws Exception {
        poll.vote(0, 0);
        poll.vote(1, 0);
        assertReverts(new FlawedTerms(TermsFlaw.TEXT), () -> annul(" "));

        annul("Letters were stolen");

        WrongPhase annulled = new WrongPhase(Phase.ANNULLED);
        assertReverts(annulled, () -> poll.vote(2, 0));
        assertReverts(annulled, () -> poll.send(new Close(poll.id)));
        assertReverts(annulled, this::approve);
        assertReverts(new AlreadyAnnulled(), () -> annul("Another reason"));
        assertThat(poll.head().interventions().annulment().map(Annulment::reason))
                .contains("Letters were stolen");
    }

    @Test
    void aClosedPollThatIsAnnulledIsNotDecrypted() throws Exception {
        closeWithTwoBallots();

        annul("Letters were stolen");

        assertReverts(new WrongPhase(Phase.ANNULLED), () -> poll.take(1, Step.DECRYPTION));
    }

    @Test
    void afterTheFirstDecryptionAnAnnulmentIsOnlyAMark() throws Exception {
        closeWithTwoBallots();
        poll.take(4, Step.DECRYPTION);

        annul("We dislike the result");

        assertThat(poll.count(List.of(1, 2, 3)).questions().get(0).votes()).containsExactly(2, 0);
        assertThat(poll.head().phase()).isEqualTo(Phase.COUNTED);
        assertThat(poll.head().interventions().annulment()).isPresent();
    }

    @Test
    void aCountedPollKeepsItsResultWhenItIsAnnulled() throws Exception {
        closeWithTwoBallots();
        poll.count(List.of(1, 2, 3));

        annul("The question was unclear");

        assertThat(poll.head().phase()).isEqualTo(Phase.COUNTED);
        assertThat(poll.head().result()).isPresent();
    }

    private void closeWithTwoBallots() throws ContractRevert {
        poll.vote(0, 0);
        poll.vote(1, 0);
        poll.close();
    }

    private int approve() throws ContractRevert {
        return poll.harness.order(PollFixture.ORGANISER, new ApproveCancellation(poll.id, STOLEN));
    }

    private void cancel(int number, int code) throws ContractRevert {
        poll.harness.call(clerk, new CancelCredential(poll.id, number, poll.draft.credential(code)));
    }

    private void annul(String reason) throws ContractRevert {
        poll.harness.order(PollFixture.ORGANISER, new Annul(poll.id, reason));
    }
}
