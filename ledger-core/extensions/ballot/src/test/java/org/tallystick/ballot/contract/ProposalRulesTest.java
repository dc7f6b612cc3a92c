package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.ballot.contract.PollReverts.assertReverts;
import static org.tallystick.ballot.contract.PollReverts.outsideGroup;
import static org.tallystick.ballot.contract.PollReverts.revertOf;
import static org.tallystick.ballot.contract.PollReverts.stop;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.AllPolls;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.BallotsOf;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.KnownPoll;
import org.tallystick.ballot.contract.PollRecords.ListCredentials;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.Unfinished;
import org.tallystick.ballot.contract.PollRecords.UnknownPoll;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.contract.PollRecords.Withdraw;
import org.tallystick.ballot.contract.PollRecords.WrongBatch;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.NotATrustee;
import org.tallystick.ballot.contract.TrusteeRecords.OtherTerms;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.Query;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.ContractTestHarness;

class ProposalRulesTest {
    private final PollFixture poll = new PollFixture();
    private final ContractTestHarness harness = poll.harness;

    private PollFixture another(String id, Consumer<PollDraft> change) {
        PollDraft draft = new PollDraft();
        draft.id = id;
        change.accept(draft);
        return new PollFixture(harness, draft);
    }

    @Test
    void onlyAnOrderOfTheOrganiserProposesAndWithdraws() throws Exception {
        AccountId alone = harness.grant(harness.account("one officer"), Poll.ORGANISER, "town-1");
        harness.grant(PollFixture.office(2).account(), Poll.ORGANISER, "town-2");
        Propose propose = new Propose(poll.terms);
        assertThat(revertOf(() -> harness.call(alone, propose)).code()).isEqualTo("NeedsApproval");
        assertThat(revertOf(() -> harness.order(PollFixture.office(2), propose)).code())
                .isEqualTo("MissingRole");

        assertThat(harness.order(PollFixture.ORGANISER, propose)).isEqualTo(new Poll().hashOf(poll.terms));

        Withdraw withdraw = new Withdraw(poll.id);
        assertThat(revertOf(() -> harness.call(alone, withdraw)).code()).isEqualTo("NeedsApproval");
        assertThat(revertOf(() -> harness.order(PollFixture.office(2), withdraw))
                        .code())
                .isEqualTo("MissingRole");
        harness.order(PollFixture.ORGANISER, withdraw);
        assertThat(harness.query(new Unfinished(""))).isEmpty();
        assertReverts(new KnownPoll(), () -> harness.order(PollFixture.ORGANISER, propose));
        assertReverts(new WrongPhase(Phase.WITHDRAWN), () -> harness.order(PollFixture.office(1), poll.consent(1)));
        assertReverts(new WrongPhase(Phase.WITHDRAWN), poll::list);
    }

    @Test
    void anOfficeCannotLowerTheMinimumTurnoutWithoutARoleFromTheGovernors() throws Exception {
        harness.decide(new AccessContract.Revoke(new AccessContract.Holder(
                Poll.SMALL_POLLS, PollFixture.ORGANISER.account(), AccessContract.EVERYWHERE)));
        PollFixture small = another("Nineteen234567", draft -> {
            draft.voters = 20;
            draft.minTurnout = 19;
        });
        assertThat(revertOf(() -> small.reach(Phase.PROPOSED)).code()).isEqualTo("MissingRole");

        another("Twenty23456789", draft -> draft.voters = draft.minTurnout = 20).reach(Phase.PROPOSED);
    }

    @Test
    void theRolesAmountBoundsTheNumberOfPolls() throws Exception {
        AccessContract.Holder holder =
                new AccessContract.Holder(Poll.ORGANISER, PollFixture.ORGANISER.account(), "town-1");
        harness.decide(new AccessContract.Grant(holder, new AccessContract.Terms(Optional.empty(), Amount.of(1))));
        poll.reach(Phase.PROPOSED);

        revertOf(() -> another("Another2345678", draft -> {}).reach(Phase.PROPOSED));
        harness.order(PollFixture.ORGANISER, new Withdraw(poll.id));
        assertThat(harness.query(new AllPolls(""))).extracting(Head::poll).containsExactly(poll.id);
    }

    @Test
    void aFixedPollCanBeWithdrawnOnlyBeforeItsFirstDay() throws Exception {
        PollFixture later = another("Tomorrow234567", draft -> draft.opensAfter = Duration.ofDays(1))
                .reach(Phase.OPEN);
        assertReverts(new TooEarly(later.terms.opens()), () -> later.vote(0, 0));
        stop(harness, Duration.ofMinutes(1));
        harness.order(PollFixture.ORGANISER, new Withdraw(later.id));
        harness.advance(Duration.ofMinutes(1));
        assertReverts(new WrongPhase(Phase.WITHDRAWN), () -> later.vote(0, 0));

        poll.reach(Phase.OPEN);
        WrongPhase open = new WrongPhase(Phase.OPEN);
        assertReverts(open, () -> harness.order(PollFixture.ORGANISER, new Withdraw(poll.id)));
        assertReverts(open, () -> harness.order(PollFixture.office(1), poll.consent(1)));
        assertReverts(open, () -> poll.send(new ListCredentials(poll.id, new Batch(List.of(), Hash.ZERO))));
        assertReverts(open, () -> poll.send(1, new Complain(poll.id, 1, 1, 1)));
    }

    @Test
    void onlyAnOrganisationItselfConsentsAndOnlyToTheseTerms() throws Exception {
        poll.reach(Phase.PROPOSED);
        Consent consent = poll.consent(1);
        AccountId alone = harness.grant(harness.account("one officer"), Poll.TRUSTEE, "town-1");
        assertReverts(new NotATrustee(), () -> harness.decide(consent));
        assertThat(revertOf(() -> harness.order(PollFixture.office(2), consent)).code())
                .isEqualTo("MissingRole");
        AccountId ownGovernor = harness.account("governor");
        PublicKey recovery = harness.signer(harness.account("recovery")).publicKey();
        harness.decide(new Change.AddGovernor(new Governor("town-1", ownGovernor, recovery)));

        assertReverts(new NotATrustee(), () -> harness.call(alone, consent));
        assertReverts(new NotATrustee(), () -> harness.call(ownGovernor, poll.consent(2)));
        assertReverts(
                new NotATrustee(),
                () -> harness.call(ownGovernor, new Consent(poll.id, consent.terms(), "town-9", alone)));
        assertReverts(
                new OtherTerms(), () -> harness.call(ownGovernor, new Consent(poll.id, Hash.ZERO, "town-1", alone)));

        for (int times = 0; times < 4; times++) {
            harness.call(ownGovernor, consent);
        }
        assertThat(harness.query(new SeatsOf(poll.id)))
                .containsExactly(new Seat(1, "town-1", ownGovernor, poll.service(1)));
        assertThat(poll.head().phase()).isEqualTo(Phase.PROPOSED);
    }

    @Test
    void anOfficeOfAnotherMemberCannotConsentEvenWithTheRole() throws Exception {
        poll.reach(Phase.PROPOSED);
        harness.grant(harness.admit(PollFixture.office(2).account(), "town-2"), Poll.TRUSTEE, "town-1");

        assertReverts(new NotATrustee(), () -> harness.order(PollFixture.office(2), poll.consent(1)));
    }

    @Test
    void aLaterConsentReplacesTheServiceAndKeepsTheAttempt() throws Exception {
        poll.reach(Phase.CEREMONY);
        harness.order(PollFixture.office(1), new Consent(poll.id, poll.head().terms(), "town-1", poll.relay));

        assertReverts(new NotATrustee(), () -> poll.take(1, Step.CERTIFICATE));
        poll.send(poll.message(1, Step.CERTIFICATE));
        assertThat(poll.head().attempt()).isEqualTo(1);
    }

    @Test
    void anOldOrderBringsNoReplacedServiceBack() throws Exception {
        poll.reach(Phase.CEREMONY);
        Run waiting = harness.approve(PollFixture.office(1), poll.consent(1));
        harness.order(PollFixture.office(1), new Consent(poll.id, poll.head().terms(), "town-1", poll.relay));

        assertThat(harness.call(poll.relay, waiting).failure().map(StepFailure::code))
                .contains("overtaken");

        assertReverts(new NotATrustee(), () -> poll.take(1, Step.CERTIFICATE));
    }

    @Test
    void noOtherOrganisationRevivesAServiceThatItsOwnHasRemoved() throws Exception {
        poll.reach(Phase.CEREMONY);
        harness.admit(poll.service(1), "town-1");
        poll.take(1, Step.CERTIFICATE);
        harness.decide(new RemoveAccount("town-1", poll.service(1)));
        harness.admit(poll.service(1), "town-2");

        assertReverts(new NotATrustee(), () -> poll.send(1, new Complain(poll.id, 1, 1, 1)));
    }

    @Test
    void onlyTheNextBatchOfTheApprovedListIsTaken() throws Exception {
        PollFixture large = another("Large234567891", draft -> draft.voters = PollRecords.BATCH_SIZE + 1)
                .reach(Phase.PROPOSED);
        List<Batch> batches = Batch.chain(large.draft.credentials());
        Batch stuffed = new Batch(List.of(large.draft.credential(999)), Hash.ZERO);

        assertReverts(new WrongBatch(0), () -> large.send(new ListCredentials(large.id, batches.get(1))));
        large.send(new ListCredentials(large.id, batches.get(0)));
        assertReverts(new WrongBatch(200), () -> large.send(new ListCredentials(large.id, batches.get(0))));
        assertReverts(new WrongBatch(200), () -> large.send(new ListCredentials(large.id, stuffed)));
        large.send(new ListCredentials(large.id, batches.get(1)));
        assertReverts(new WrongBatch(201), () -> large.send(new ListCredentials(large.id, batches.get(1))));

        assertThat(harness.query(new BatchOf(large.id, 2))).contains(batches.get(1));
        assertThat(harness.query(new VoterOf(large.id, large.draft.credential(7))))
                .contains(new Voter(Optional.empty(), Optional.empty()));
        assertThat(harness.query(new VoterOf(large.id, large.draft.credential(999))))
                .isEmpty();
    }

    @Test
    void anApprovedListStillNeedsAscendingKeysOfPrimeOrder() throws Exception {
        Group group = Group.unmetered();
        List<UnaryOperator<List<Bytes>>> faults = List.of(
                keys -> List.of(group.encode(group.identity()), keys.get(0)),
                keys -> Stream.of(keys.get(0), outsideGroup(keys.get(1)))
                        .sorted()
                        .toList(),
                keys -> List.of(keys.get(0), keys.get(1).slice(0, 31)),
                keys -> List.of(keys.get(1), keys.get(0)),
                keys -> List.of(keys.get(0), keys.get(0)));
        for (UnaryOperator<List<Bytes>> fault : faults) {
            PollFixture spoiled =
                    another("Spoi1ed234567" + (faults.indexOf(fault) + 1), draft -> draft.listing = fault);

            assertReverts(PollFault.CREDENTIAL_LIST, spoiled.reach(Phase.PROPOSED)::list);
        }
    }

    @Test
    void aCredentialCannotEndOneBatchAndBeginTheNext() throws Exception {
        PollFixture twice = another("Twice234567891", draft -> {
            draft.voters = PollRecords.BATCH_SIZE;
            draft.listing = keys -> Stream.concat(keys.stream(), Stream.of(keys.get(keys.size() - 1)))
                    .toList();
        });

        assertReverts(PollFault.CREDENTIAL_LIST, twice.reach(Phase.PROPOSED)::list);
        assertThat(twice.head().listed()).isEqualTo(PollRecords.BATCH_SIZE);
    }

    @Test
    void anUnknownPollIsNeverReadAsAnEmptyOne() throws Exception {
        String id = poll.id;
        List<Query<?>> queries = List.of(
                new TermsOf(id),
                new OverviewOf(id),
                new ElectionOf(id),
                new DeadlineOf(id, harness.now()),
                new BatchOf(id, 1),
                new VoterOf(id, Bytes.EMPTY),
                new BallotOf(id, 1),
                new BallotsOf(id, 0),
                new TallyOf(id),
                new SeatsOf(id),
                new MessagesOf(id, 1, Step.PROMISE));

        queries.forEach(query -> assertReverts(new UnknownPoll(), () -> harness.query(query)));
        assertThat(harness.query(new HeadOf(id))).isEmpty();
    }
}
