package org.tallystick.internal.node;

import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Event;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.fees.Fee;
import org.tallystick.testkit.node.SoloLedger;

/**
 * One node with version 1 of {@link Fee} in its genesis, and three governors of whom two decide. The node's own governor is
 * {@link #OWN}. It notes all code that it loads.
 */
final class FeeLedger implements AutoCloseable {
    static final MockSigner OWN = MockSigner.numbered(1);
    static final MockSigner SECOND = MockSigner.numbered(2);
    static final MockSigner THIRD = MockSigner.numbered(3);
    static final MockSigner USER = MockSigner.numbered(4);
    static final MockSigner VALIDATOR = MockSigner.numbered(7);
    static final Fee FIRST = fee(1, 1);

    final List<Hash> loaded = new CopyOnWriteArrayList<>();
    final List<WeakReference<ClassLoader>> loaders = new CopyOnWriteArrayList<>();
    final SoloLedger solo = new SoloLedger()
            .contract(new GovernanceContract())
            .contract(new RegistryContract())
            .code(LedgerGovernance.codeOf(FIRST))
            .governance(new Governance(
                    Stream.of(governor("alone", OWN), governor("second", SECOND), governor("third", THIRD))
                            .sorted(Comparator.comparing(Governor::account))
                            .toList(),
                    2,
                    2));
    private Ledger ledger;

    static Fee fee(int version, int percent) {
        return new Fee(new Fee.Settings(version, percent));
    }

    static ContractCode code(int version, int percent) {
        return LedgerGovernance.codeOf(fee(version, percent));
    }

    static AccountId id(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    static Governor governor(String name, Signer key) {
        return new Governor(name, id(key), key.publicKey());
    }

    /** Opens the node, or restarts it, with the typed client of version 1 and no further consent. */
    Ledger open() {
        return open(policy(FIRST));
    }

    Ledger open(CodePolicy policy) {
        close();
        ledger = solo.policy(policy).open();
        ledger.ready().join();
        return ledger;
    }

    /** Restarts a node that cannot become ready. */
    Ledger reopenStopped() {
        close();
        ledger = solo.open();
        return ledger;
    }

    CodePolicy policy(Contract<?>... hostCopies) {
        return new CodePolicy(List.of(hostCopies), Optional.empty(), Set.of(), false, this::load);
    }

    Contract<?> load(ContractCode code) {
        loaded.add(code.hash());
        Contract<?> contract = LoadedCode.load(code);
        loaders.add(new WeakReference<>(contract.getClass().getClassLoader()));
        return contract;
    }

    <R> R call(Signer sender, Call<R> call) {
        return ledger.account(sender).callForOutcome(call).join().resultOrThrow();
    }

    Release upload(Signer governor, ContractCode code) {
        return ledger.governance().upload(ledger.account(governor), code).join();
    }

    Hash propose(Signer proposer, Call<?>... calls) {
        return call(proposer, new GovernanceContract.Propose(ledger.governance().proposal(calls)));
    }

    /** Throws the reason if the calls revert. */
    void decide(Signer proposer, Signer approver, Call<?>... calls) {
        Hash proposal = propose(proposer, calls);
        List<Event> events = ledger.account(approver)
                .callForOutcome(new GovernanceContract.Approve(id(proposer), proposal))
                .join()
                .events();
        if (events.stream().anyMatch(GovernanceContract.Postponed.class::isInstance)) {
            call(USER, new GovernanceContract.Execute(id(proposer), proposal));
        }
    }

    /** The two other governors release code. */
    Release outvote(ContractCode code) {
        Release release = upload(SECOND, code);
        decide(SECOND, THIRD, release);
        return release;
    }

    /** The node's own governor and another release code. */
    void release(ContractCode code) {
        decide(OWN, SECOND, upload(OWN, code));
        awaitVersion(code.version());
    }

    void awaitVersion(int version) {
        until(() -> ledger.query(new RegistryContract.AllVersions()).join().versionOf("fee") == version);
    }

    Health.Finding awaitFinding(Health.Cause cause) {
        until(() -> ledger.health().has(cause));
        return ledger.health().findings(cause).get(0);
    }

    Health.Finding awaitWarning() {
        return awaitFinding(Health.Cause.AWAITING_CONSENT);
    }

    static void until(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(60))
                .until(condition);
    }

    @Override
    public void close() {
        if (ledger != null) {
            ledger.close();
        }
    }
}
