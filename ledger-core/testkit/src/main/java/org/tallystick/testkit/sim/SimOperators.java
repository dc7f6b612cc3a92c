package org.tallystick.testkit.sim;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.SimCrypto;

/**
 * Performs upgrades, membership changes and key rotations in a simulated closed network. Meanwhile a clerk calls the counter
 * with its old and new keys, whether or not it is admitted; {@link org.tallystick.testkit.sim.scenario.RulesAudit} checks which of these calls were included in
 * blocks.
 */
public final class SimOperators {
    private static final int FIRST_KEY = 3_000;
    private static final long POLL_INTERVAL = 500_000_000;
    private static final int EXHAUSTING_CALLS = 9;
    private static final int FIRST_EXHAUSTING_LANE = 20;

    private final SimCluster cluster;
    private final SimGovernors governors;
    private final SplittableRandom random;
    private boolean watching;
    private int version = 1;
    private int key;

    SimOperators(SimCluster cluster, SimGovernors governors, long seed) {
        this.cluster = cluster;
        this.governors = governors;
        this.random = new SplittableRandom(seed);
    }

    static Signer clerkKey(SimCrypto crypto, int number) {
        return crypto.account(FIRST_KEY + number);
    }

    private AccountId clerk() {
        return SimClient.accountId(clerkKey(cluster.crypto(), 0));
    }

    /** Releases the next version of the counter, effective a few blocks later, with a grace period of up to 6 s. */
    public void upgradeContract() {
        if (version < SimContracts.LAST_VERSION) {
            Release release = SimContracts.release(++version, cluster.checks().head() + random.nextInt(12))
                    .withGracePeriod(gracePeriod());
            addGoal(
                    now -> List.of(release),
                    new RegistryContract.AllVersions(),
                    all -> all.versionOf(release.name()) == release.version());
        }
    }

    private Duration gracePeriod() {
        return Duration.ofSeconds(2L * random.nextInt(4));
    }

    /** Raises the protocol to the latest version. */
    public void raiseProtocol() {
        raiseProtocol(Parameters.MAX_PROTOCOL);
    }

    /** Raises the protocol to a version, unless the ledger has at least that. */
    public void raiseProtocol(int protocol) {
        Release release = Release.protocol(protocol, 0).withGracePeriod(gracePeriod());
        governors.decide(now -> now.parameters().protocol() < protocol ? List.of(release) : List.of());
    }

    /** Removes the clerk, and an observer if there is one, and admits them again. */
    public void changeMembers() {
        NodeId node =
                cluster.nodeOf(cluster.shape().validators() + cluster.shape().observers() - 1);
        Predicate<LedgerConfig> observes = now -> cluster.shape().observers() > 0
                && now.validators().indexOf(node).isEmpty();
        List<Call<?>> out =
                List.of(new MembersContract.RemoveAccount("", clerk()), new MembersContract.RemoveNode("", node));
        List<Call<?>> in =
                List.of(new MembersContract.AdmitAccount("", clerk()), new MembersContract.AdmitNode("", node));
        addGoal(
                now -> out.subList(0, observes.test(now) ? 2 : 1),
                new MembersContract.OrganisationOf(clerk()),
                Optional::isEmpty);
        addGoal(
                now -> in.subList(0, observes.test(now) ? 2 : 1),
                new MembersContract.OrganisationOf(clerk()),
                Optional::isPresent);
    }

    /** Rotates the clerk to its other key. */
    public void changeKeys() {
        key = 1 - key;
        AccountsContract.Keys keys = new AccountsContract.Keys(
                List.of(clerkKey(cluster.crypto(), key).publicKey()), 1, List.of());
        addGoal(
                now -> List.of(new AccountsContract.ChangeKeys(keys)),
                new AccountsContract.KeysOf(clerk()),
                keys::equals);
    }

    /** Has the clerk send several blocks' worth of calls that exceed an execution limit. */
    public void exhaustResources() {
        List<SimMachine> running = cluster.running();
        SimCounter.Limit[] limits = SimCounter.Limit.values();
        for (int i = 0; i < EXHAUSTING_CALLS && !running.isEmpty(); i++) {
            SimMachine via = running.get(random.nextInt(running.size()));
            int lane = FIRST_EXHAUSTING_LANE + i;
            Call<?> call = new SimCounter.Exhaust(limits[i % limits.length]);
            via.runtime().enter(SimTrace.Kind.SUBMIT, via.number(), () -> sendAsClerk(via, lane, call));
        }
    }

    private <R> void addGoal(SimGovernors.Goal calls, Query<R> query, Predicate<R> fulfilled) {
        if (!watching) {
            watching = true;
            watch();
        }
        governors.decide(new SimGovernors.Goal() {
            @Override
            public List<? extends Call<?>> changes(LedgerConfig active) {
                return calls.changes(active);
            }

            @Override
            public CompletableFuture<Boolean> isFulfilled(Ledger ledger) {
                return ledger.query(query).thenApply(fulfilled::test);
            }
        });
    }

    /** Updates connections to match admissions, and approves code, usually only after a node has halted waiting for it. */
    private void watch() {
        cluster.scheduler().after(POLL_INTERVAL, this::watch);
        cluster.network().linksChanged(false);
        for (SimMachine machine : cluster.running()) {
            if (machine.consents()) {
                continue;
            }
            Health health = machine.ledger().health();
            if (health.isBlockedBy(Health.Cause.AWAITING_CONSENT)) {
                install(cluster, machine); // a simulated node has one runtime, so it cannot resume automatically
                cluster.start(machine.number());
            } else if (!health.findings(Health.Cause.AWAITING_CONSENT).isEmpty() && random.nextInt(10) == 0) {
                Hash code = health.findings(Health.Cause.AWAITING_CONSENT)
                        .get(0)
                        .detail("code")
                        .map(Hash::fromHex)
                        .orElseThrow();
                if (random.nextBoolean()) {
                    machine.runtime()
                            .enter(
                                    SimTrace.Kind.SUBMIT,
                                    machine.number(),
                                    () -> machine.ledger().governance().acceptCode(code));
                } else {
                    cluster.running().stream()
                            .filter(SimMachine::consents)
                            .findFirst()
                            .ifPresent(via -> approveLate(via, code));
                }
            }
        }
    }

    /** Returns the key of the governor whose approval is consent for every node. A majority decides without it. */
    static Signer lateGovernor(SimCrypto crypto, Genesis genesis) {
        return SimGovernors.signer(
                crypto,
                genesis.governance().map(all -> all.governors().size() - 1).orElse(0));
    }

    private void approveLate(SimMachine via, Hash code) {
        Signer signer = lateGovernor(cluster.crypto(), cluster.genesis());
        AccountId governor = SimClient.accountId(signer);
        SimRuntime runtime = via.runtime();
        runtime.enter(
                SimTrace.Kind.SUBMIT,
                via.number(),
                () -> via.ledger()
                        .query(new RegistryContract.ProposalOfCode(code))
                        .thenAccept(proposal -> proposal.filter(id -> runtime.isAlive())
                                .ifPresent(id -> governors.send(
                                        via, governor, signer, 1, new GovernanceContract.Approve(governor, id)))));
    }

    /** Stops a node whose operator has not approved the code, and approves it for the next start. */
    public static void install(SimCluster cluster, SimMachine machine) {
        if (!machine.consents()) {
            cluster.crash(machine.number());
            machine.setConsent(true);
        }
    }

    void work(SimMachine via) {
        if (watching) {
            sendAsClerk(via, 1 + random.nextInt(3), new SimCounter.Count());
        }
    }

    void sendAsClerk(SimMachine via, int lane, Call<?> call) {
        for (int number = 0; number < 2; number++) {
            governors.send(via, clerk(), clerkKey(cluster.crypto(), number), lane, call);
        }
    }
}
