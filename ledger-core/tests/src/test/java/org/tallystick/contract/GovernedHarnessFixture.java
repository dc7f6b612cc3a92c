package org.tallystick.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

/**
 * The base of tests of built-in contracts: a {@link ContractTestHarness} with one governor, whose proposals run at once.
 * Keys and accounts are derived from names, so a test can name the same one anywhere.
 */
public abstract class GovernedHarnessFixture {
    private static final String GOVERNOR = "council";

    protected final ContractTestHarness harness;
    protected final Genesis genesis;

    /** Runs the governance contract and some others on a genesis. */
    protected GovernedHarnessFixture(Genesis.Builder founding, RecordContract... others) {
        this.genesis = founding.build();
        this.harness = new ContractTestHarness(genesis, others);
        harness.account(GOVERNOR); // so that the harness signs for it
    }

    /** Creates a genesis builder. Each node key is named after its validator; the voting key adds the suffix " votes". */
    protected static Genesis.Builder genesisBuilder(String... validators) {
        Genesis.Builder genesis = Genesis.builder("towns", "solo", Instant.EPOCH);
        for (String name : validators) {
            genesis.validator(new Validator(name, key(name + " votes"), node(name)));
        }
        Governor governor = new Governor(GOVERNOR, AccountCodec.idOf(key(GOVERNOR)), key("recovery"));
        return genesis.governance(new Governance(List.of(governor), 1, 1));
    }

    /** The key with which {@link #account} of the same name signs. */
    protected static PublicKey key(String name) {
        return MockSigner.numbered(name.hashCode()).publicKey();
    }

    protected static NodeId node(String name) {
        return new NodeId(key(name));
    }

    protected final AccountId account(String name) {
        return harness.account(name);
    }

    /**
     * Runs calls as a decision of the governors.
     *
     * @throws ContractRevert with the reason of the call that reverts
     */
    protected final void decide(Call<?>... calls) throws ContractRevert {
        harness.decide(calls);
    }

    /** The call that grants a role without a limit of time or amount. */
    protected static Call<?> role(String role, AccountId holder, String scope) {
        return new AccessContract.Grant(new AccessContract.Holder(role, holder, scope), AccessContract.Terms.UNLIMITED);
    }

    /** Sends the step of an order that has waited, and expects it to fail because of a later act. */
    protected final void assertOvertaken(AccountId runner, ApprovalsContract.Run step) throws ContractRevert {
        assertThat(harness.call(runner, step).failure().map(ApprovalsContract.StepFailure::code))
                .contains("overtaken");
    }

    protected static void assertReverts(Reason expected, ThrowingCallable call) {
        assertThat(reasonOf(call)).isEqualTo(expected);
    }

    protected static void assertReverts(Class<? extends Reason> expected, ThrowingCallable call) {
        assertThat(reasonOf(call)).isInstanceOf(expected);
    }

    protected final void assertReverts(Reason expected, AccountId sender, Call<?> call) {
        assertReverts(expected, () -> harness.call(sender, call));
    }

    protected final void assertReverts(Class<? extends Reason> expected, AccountId sender, Call<?> call) {
        assertReverts(expected, () -> harness.call(sender, call));
    }

    private static Reason reasonOf(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        assertThat(thrown).isInstanceOf(ContractRevert.class);
        return ((ContractRevert) thrown).reason().orElseThrow();
    }
}
