package org.tallystick.examples.municipality.polls;

import java.time.Duration;
import java.util.List;
import org.tallystick.application.Definition;
import org.tallystick.application.Kit;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.SecretAddresses;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.polls.PollOperations.AnnulPoll;
import org.tallystick.examples.municipality.polls.PollOperations.CancelVotingCode;
import org.tallystick.examples.municipality.polls.PollOperations.ChooseVoters;
import org.tallystick.examples.municipality.polls.PollOperations.CountResidents;
import org.tallystick.examples.municipality.polls.PollOperations.DropPollDraft;
import org.tallystick.examples.municipality.polls.PollOperations.FindVoters;
import org.tallystick.examples.municipality.polls.PollOperations.FollowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.InspectResidents;
import org.tallystick.examples.municipality.polls.PollOperations.ListLeftOut;
import org.tallystick.examples.municipality.polls.PollOperations.ListPolls;
import org.tallystick.examples.municipality.polls.PollOperations.ProposePoll;
import org.tallystick.examples.municipality.polls.PollOperations.ProveVotersErased;
import org.tallystick.examples.municipality.polls.PollOperations.SavePollDraft;
import org.tallystick.examples.municipality.polls.PollOperations.ShowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.ShowVoterRoll;
import org.tallystick.examples.municipality.polls.PollOperations.WithdrawPoll;
import org.tallystick.model.Amount;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeApplication.Option;
import org.tallystick.node.NodeApplication.Values;

/**
 * Installs poll administration and the registrar. One officer drafts; proposing, withdrawing, annulling and cancelling a
 * code need four-eyes approval. See {@code docs/polls.md}.
 */
public final class PollsPart {
    static final Option SEEDS =
            new Option("polls.seeds", "poll-seeds", "The folder for the seeds from which voting codes are derived");
    static final Option TRUSTEES = new Option(
            "polls.trustees", "", "Comma-separated organisations that share a poll's key; the validators if empty");

    /** The settings of this package. */
    public static final List<Option> OPTIONS = List.of(SEEDS, TRUSTEES);

    /** Lifetime limit on the office's polls, because each stays in the state. Governance can raise it. */
    private static final long MAX_POLLS = 200;

    private static final Duration TASK_INTERVAL = Duration.ofMillis(500);

    private PollsPart() {}

    /** Registers the dossiers, orders, operations and tasks of this package. */
    public static void install(Organisation organisation, Definition application) {
        Values values = application.setup().values();
        Kit kit = organisation.kit();
        PollStore store = new PollStore(kit, new CodeSeeds(values.path(SEEDS.key())));
        String named = values.text(TRUSTEES.key()).strip();
        PollOrders orders =
                new PollOrders(store, () -> named.isEmpty() ? validatorsOf(kit) : List.of(named.split("[,\\s]+", -1)));
        installDrafts(
                new PollDrafts(
                        store,
                        orders,
                        new RollChecks(store, organisation.register()),
                        new SecretAddresses(organisation.register())),
                application);
        installOrders(orders, new PollWatch(store), application);
        installInterventions(new PollInterventions(store, organisation.register()), application);
        PollRegistrarTasks tasks = new PollRegistrarTasks(store);
        application.keep(PollStore.CodesDestroyed.KIND);
        application.every(TASK_INTERVAL, tasks::listCredentials);
        application.every(TASK_INTERVAL, tasks::destroySeeds);
        application.keep(PollMailing.KIND);
        application.every(TASK_INTERVAL, new PollPost(store, organisation.register())::send);
    }

    private static List<String> validatorsOf(Kit kit) {
        return kit.ledger().config().validators().validators().stream()
                .map(Validator::name)
                .sorted()
                .toList();
    }

    private static void installDrafts(PollDrafts drafts, Definition application) {
        application.keep(PollStore.PollDraft.KIND);
        application.keep(VoterRoll.KIND);
        application.pendingTasks(Town.POLL_OFFICERS, key -> drafts.pendingTasks());
        application.read(ListPolls.class, Town.POLL_OFFICERS, (query, request) -> drafts.list(query));
        application.read(ShowPoll.class, Town.POLL_OFFICERS, (query, request) -> drafts.show(query.poll()));
        application.write(SavePollDraft.class, Town.POLL_OFFICERS, drafts::save);
        application.voidWrite(DropPollDraft.class, Town.POLL_OFFICERS, drafts::drop);
        application.read(
                InspectResidents.class,
                Town.POLL_OFFICERS.sequential(),
                (query, request) -> ResidentList.inspect(query));
        application.write(
                CountResidents.class,
                Town.POLL_OFFICERS.sequential(),
                (wish, request) -> ResidentList.read(wish.list()).count());
        application.voidWrite(ChooseVoters.class, Town.POLL_OFFICERS.sequential(), drafts::chooseVoters);
        application.read(
                ShowVoterRoll.class,
                Town.POLL_OFFICERS,
                (query, request) -> drafts.checks().follow(query.poll()));
        application.read(ListLeftOut.class, Town.POLL_OFFICERS, (query, request) -> drafts.leftOut(query.poll()));
        application.read(FindVoters.class, Town.POLL_OFFICERS, (query, request) -> drafts.find(query));
        application.every(TASK_INTERVAL, drafts.checks()::advance);
    }

    private static void installOrders(PollOrders orders, PollWatch watch, Definition application) {
        application.order(orders.proposing);
        application.order(orders.withdrawing);
        application.write(ProposePoll.class, Town.POLL_OFFICERS, orders::propose);
        application.write(WithdrawPoll.class, Town.POLL_OFFICERS, orders::withdraw);
        application.read(FollowPoll.class, Town.POLL_OFFICERS, (query, request) -> watch.follow(query.poll()));
        application.read(
                ProveVotersErased.class, Town.POLL_OFFICERS, (query, request) -> watch.proveErasure(query.poll()));
    }

    private static void installInterventions(PollInterventions interventions, Definition application) {
        application.order(interventions.cancelling);
        application.order(interventions.annulling);
        application.write(CancelVotingCode.class, Town.POLL_OFFICERS, interventions::cancel);
        application.write(AnnulPoll.class, Town.POLL_OFFICERS, interventions::annul);
    }

    /** Adds the permissions for polls, in addition to those for the service and sign-in. */
    public static void addMandate(Mandate mandate) {
        mandate.office(Town.POLL_OFFICER).officeRole(Town.POLL_OFFICER, Poll.ORGANISER, Amount.of(MAX_POLLS));
    }
}
