package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.attachments.AttachmentRecords.KeepUntil;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.polls.PollOperations.FindVoters;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.ProposePoll;
import org.tallystick.examples.municipality.polls.PollOperations.SavePollDraft;
import org.tallystick.examples.municipality.polls.PollOperations.WithdrawPoll;
import org.tallystick.examples.municipality.polls.RollFile.RollEntry;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class PollOrdersTest {
    private HarnessPolls desk;

    @BeforeEach
    void openDesk(@TempDir Path folder) {
        desk = new HarnessPolls(folder);
    }

    private List<String> warnings(Draft order) {
        return desk.service.notes(order).stream()
                .filter(Note::isWarning)
                .map(Note::key)
                .toList();
    }

    @Test
    void anApprovedPollHasItsTrusteesAndTheEndOfItsNames() {
        String poll = desk.draftFor(20);
        Draft order = desk.officer(new ProposePoll(poll));
        assertThat(desk.service.notes(order)).extracting(Note::key).containsExactly("polls.voters", "polls.namesUntil");
        desk.approve(order);

        PollProgress progress = desk.follow(poll);
        assertThat(progress.terms().trustees()).isEqualTo(HarnessPolls.TRUSTEES);
        assertThat(progress.terms().credentials().voters()).isEqualTo(20);
        assertThat(progress.terms().credentials().spares()).isEqualTo(10);
        assertThat(progress.namesKeptUntil()).contains(HarnessPolls.CLOSES.plus(HarnessPolls.CANCELLATION_PERIOD));
    }

    @Test
    void theThresholdIsAMajorityButNeverAll() {
        assertThat(IntStream.rangeClosed(3, 10).map(PollOutline::thresholdOf)).containsExactly(2, 3, 4, 5, 5, 6, 7, 7);
    }

    @Test
    void aPollCanBeApprovedShortlyBeforeItsEnd() {
        Draft order = desk.officer(new ProposePoll(desk.draftFor(3)));
        desk.ledger.harness().advanceTo(HarnessPolls.CLOSES.minusSeconds(60));
        desk.approve(order);
    }

    @Test
    void aPollNeedsEnoughVoters() {
        String poll = desk.draft(20);
        desk.rejects("NoVoters", new ProposePoll(poll));
        desk.choose(poll, 19);
        desk.rejects("PollTURNOUT", new ProposePoll(poll));
    }

    @Test
    void officersCannotLowerTheMinimumTurnout() {
        String poll = desk.draftFor(19);
        Draft order = desk.officer(new ProposePoll(poll));
        AccountId office = new Office(Town.POLL_OFFICER, HarnessKit.TOWN).account();
        desk.ledger.decide(List.of(new Revoke(new Holder(Poll.SMALL_POLLS, office, HarnessKit.TOWN))));

        desk.rejects("TurnoutBelowFloor", new SavePollDraft(Optional.empty(), HarnessPolls.outline("A", 19, "Yes")));
        assertThat(desk.service.approve(desk.colleague, order)).containsExactly("MissingRole");
    }

    @Test
    void theApproverIsWarnedOfACrowdedAddressAndALowMinimum() {
        String poll = desk.draft(2);
        int voters = PollOrders.MANY_AT_ONE_ADDRESS + 1;
        desk.officer(desk.choice(poll, voters));
        IntStream.rangeClosed(1, voters)
                .forEach(number -> desk.population
                        .find(PollDesk.bsnOf(number))
                        .orElseThrow()
                        .livesAt("Kade", 1, "9999 AB"));
        desk.checkRoll(poll);
        assertThat(warnings(desk.officer(new ProposePoll(poll))))
                .containsExactly("polls.lowTurnout", "polls.crowdedAddress");
    }

    @Test
    void theApproverIsWarnedIfTheRollIsGone() {
        String poll = desk.draftFor(20);
        Draft order = desk.officer(new ProposePoll(poll));
        Hash roll = new PollStore(desk.kit, desk.seeds).roll(poll).orElseThrow().commitment();
        desk.ledger.decide(List.of(new KeepUntil(roll, HarnessPolls.START.plus(Duration.ofDays(4)))));
        desk.ledger.harness().advance(Duration.ofDays(5));
        assertThat(warnings(order)).containsExactly("polls.noRoll");
    }

    @Test
    void theApproverIsWarnedIfTheSearchShowsAnotherRollThanTheOrderAdopts() {
        String poll = desk.draftFor(20);
        Draft order = desk.officer(new ProposePoll(poll));

        // Finish an upload that started before the first was filed, and therefore found nothing to discard.
        RollFile decoy = new RollFile(Hash.ZERO, List.of(new RollEntry(1, "", "A. Real", "Kade 1")), new TreeMap<>());
        desk.service
                .clerk()
                .draft(Edit.create(PollStore.rollId(poll), desk.roll(poll).roll())
                        .withFile(decoy.toBytes()));

        assertThat(desk.officer(new FindVoters(poll, "Real"))).hasSize(1);
        assertThat(warnings(order)).containsExactly("polls.noRoll");
    }

    @Test
    void aRejectedPollCanBeFixedAndProposedAgain() {
        String poll = desk.draftFor(3);
        desk.service.reject(desk.colleague, desk.officer(new ProposePoll(poll)));
        desk.officer(new SavePollDraft(Optional.of(poll), HarnessPolls.outline("Mended", 3, "Yes", "No")));
        desk.approve(desk.officer(new ProposePoll(poll)));
        assertThat(desk.follow(poll).terms().name()).isEqualTo("Mended");
    }

    @Test
    void aPollIsWithdrawnOnlyBeforeVotingStarts() {
        String early = desk.open(3);
        String late = desk.open(3);
        Draft order = desk.officer(new WithdrawPoll(early));
        assertThat(desk.service.notes(order)).containsExactly(Note.of("polls.withdraws", "name", "Lindelaan"));
        desk.approve(order);
        assertThat(desk.head(early).phase()).isEqualTo(Phase.WITHDRAWN);

        desk.ledger.harness().advanceTo(HarnessPolls.OPENS);
        desk.rejects("PollIsFixed", new WithdrawPoll(late));
    }
}
