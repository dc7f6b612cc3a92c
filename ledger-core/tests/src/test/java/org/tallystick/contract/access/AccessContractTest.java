package org.tallystick.contract.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract.CannotStop;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Halt;
import org.tallystick.contract.access.AccessContract.Held;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.HoldersOf;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.access.AccessContract.Renounce;
import org.tallystick.contract.access.AccessContract.Resume;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.access.AccessContract.SetAdminRole;
import org.tallystick.contract.access.AccessContract.Stop;
import org.tallystick.contract.access.AccessContract.Stopped;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.access.AccessContract.Veto;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.NativeHarness;

class AccessContractTest {
    private static final AccountId GOVERNORS = GovernanceContract.ACCOUNT;

    private final ContractTestHarness harness = NativeHarness.of(new AccessContract(), new Till());
    private final AccountId chief = harness.account("chief");
    private final AccountId clerk = harness.account("clerk");

    /** Pays out for those who may. */
    private static final class Till extends RecordContract {
        record Pay(long cents) implements Call<Void> {}

        @AllowedWhilePaused
        record GiveBack(long cents) implements Call<Void> {}

        record Idle(Instant now) implements Query<Long> {}

        Till() {
            super("till", 1);
            query(Idle.class, (idle, state) -> state.stoppedFor(idle.now()).toHours());
            voidCall(GiveBack.class, (back, context) -> {});
            voidCall(Pay.class, (pay, context) -> context.requireRole("payer", "delft/sport", Amount.of(pay.cents())));
        }
    }

    private void grant(AccountId by, String role, AccountId to, String scope, Terms terms) throws ContractRevert {
        harness.call(by, new Grant(new Holder(role, to, scope), terms));
    }

    private static Terms upTo(long cents) {
        return new Terms(Optional.empty(), Amount.of(cents));
    }

    private static void assertMissing(String role, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .satisfies(revert -> assertThat(revert.reason().orElseThrow())
                        .isInstanceOfSatisfying(
                                MissingRole.class,
                                missing -> assertThat(missing.role()).isEqualTo(role)));
    }

    private void assertCannotPay(long cents) {
        assertMissing("payer", () -> harness.call(clerk, new Till.Pay(cents)));
    }

    @Test
    void aRoleHoldsInItsScopeUpToItsAmountUntilItsEnd() throws Exception {
        assertCannotPay(1);
        grant(GOVERNORS, "payer", clerk, "delft/spor", Terms.UNLIMITED);
        grant(GOVERNORS, "payer", clerk, "delft/sport/hockey", Terms.UNLIMITED);
        assertCannotPay(1);
        Duration week = Duration.ofDays(7);
        grant(
                GOVERNORS,
                "payer",
                clerk,
                "delft",
                new Terms(Optional.of(harness.now().plus(week)), Amount.of(500)));
        harness.call(clerk, new Till.Pay(500));
        assertCannotPay(501);
        harness.advance(week);
        assertCannotPay(1);
        grant(GOVERNORS, "payer", clerk, AccessContract.EVERYWHERE, upTo(7));
        harness.call(clerk, new Till.Pay(7));
    }

    @Test
    void anAdminGrantsWithinItsOwnScopeAndAmount() throws Exception {
        harness.call(GOVERNORS, new SetAdminRole("payer", "chief"));
        grant(GOVERNORS, "payer", chief, "leiden", upTo(1)); // they hold every admin role
        grant(GOVERNORS, "chief", chief, "delft", upTo(1_000));
        assertMissing("chief", () -> grant(chief, "payer", clerk, "leiden", upTo(1)));
        assertMissing("chief", () -> grant(chief, "payer", clerk, "delft", upTo(1_001)));
        assertMissing("root", () -> grant(chief, "chief", clerk, "delft", upTo(1)));
        assertThatThrownBy(() -> harness.call(chief, new SetAdminRole("payer", "payer")))
                .hasMessageContaining("GovernorsOnly");
        grant(chief, "payer", clerk, "delft/sport", upTo(1_000));
        assertMissing("chief", () -> grant(clerk, "payer", clerk, "delft/sport", upTo(5)));
        harness.call(clerk, new Till.Pay(1_000));
        harness.call(chief, new Revoke(new Holder("payer", clerk, "delft/sport")));
        assertCannotPay(1);
    }

    @Test
    void nobodyCanLockOutTheGovernors() throws Exception {
        grant(GOVERNORS, AccessContract.ROOT, chief, AccessContract.EVERYWHERE, Terms.UNLIMITED);
        assertThatThrownBy(() -> grant(chief, "root", clerk, "", Terms.UNLIMITED))
                .hasMessageContaining("GovernorsOnly");
        harness.call(GOVERNORS, new SetAdminRole(AccessContract.ROOT, "nobody"));
        harness.call(chief, new Renounce(AccessContract.ROOT, AccessContract.EVERYWHERE));
        assertThatThrownBy(() -> harness.call(GOVERNORS, new Renounce(AccessContract.ROOT, AccessContract.EVERYWHERE)))
                .hasMessageContaining("LastAdmin");
        assertThatThrownBy(() -> harness.call(chief, new SetAdminRole("payer", "chief")))
                .hasMessageContaining("GovernorsOnly");
        harness.call(GOVERNORS, new SetAdminRole(AccessContract.ROOT, AccessContract.ROOT));
        grant(GOVERNORS, AccessContract.ROOT, chief, AccessContract.EVERYWHERE, Terms.UNLIMITED);
    }

    @Test
    void holdersAreListed() throws Exception {
        grant(GOVERNORS, "payer", clerk, "delft", upTo(5));
        grant(GOVERNORS, "auditor", chief, "delft", Terms.UNLIMITED);
        Holder payer = new Holder("payer", clerk, "delft");
        assertThat(harness.query(new HoldersOf("payer", Optional.empty())))
                .isEqualTo(List.of(new Held(payer, upTo(5), false)));
        assertThat(harness.query(new HoldersOf("payer", Optional.of(payer)))).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> new Holder("payer", clerk, "delft//sport"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Holder("", clerk, "delft"));
    }

    private void stop(AccountId by, String organisation, String call, Duration lasts) throws ContractRevert {
        Halt halt = new Halt(call, "leak", harness.now().plus(lasts));
        harness.call(by, new Stop(new Veto("till", organisation), halt));
    }

    private void assertStopped() {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(clerk, new Till.Pay(1)))
                .satisfies(revert -> assertThat(revert.reason().orElseThrow()).isInstanceOf(Stopped.class));
    }

    @Test
    void twoOrganisationsStopAContract() throws Exception {
        grant(GOVERNORS, "payer", clerk, "delft", Terms.UNLIMITED);
        grant(GOVERNORS, "stopper", chief, "delft", Terms.UNLIMITED);
        grant(GOVERNORS, "stopper", chief, "leiden", Terms.UNLIMITED);
        grant(GOVERNORS, "stopper", clerk, "leiden", Terms.UNLIMITED);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> grant(GOVERNORS, "stopper", clerk, AccessContract.EVERYWHERE, Terms.UNLIMITED));
        assertMissing("stopper", () -> stop(clerk, "delft", "", Duration.ofDays(1)));
        stop(chief, "delft", "", Duration.ofDays(2));
        stop(chief, "leiden", "", Duration.ofDays(2));
        harness.call(clerk, new Till.Pay(1)); // one account, for two organisations
        harness.call(clerk, new Resume(new Veto("till", "leiden")));
        assertThatThrownBy(() -> stop(clerk, "leiden", "pay", Duration.ofDays(2)))
                .hasMessageContaining("UnknownCall");
        stop(clerk, "leiden", "GiveBack", Duration.ofDays(2));
        harness.call(clerk, new Till.Pay(1)); // another call
        stop(clerk, "leiden", "Pay", Duration.ofDays(1));
        assertStopped();
        harness.call(clerk, new Till.GiveBack(1));
        harness.call(chief, new Resume(new Veto("till", "delft")));
        harness.call(clerk, new Till.Pay(1));
        stop(chief, "delft", "", Duration.ofDays(2));
        assertStopped();
        harness.advance(Duration.ofDays(1));
        harness.call(clerk, new Till.Pay(1));

        harness.call(GOVERNORS, new Revoke(new Holder("stopper", chief, "delft")));
        stop(clerk, "leiden", "", Duration.ofDays(1));
        harness.call(clerk, new Till.Pay(1)); // the request of a revoked stopper seconds nothing
    }

    @Test
    void whatLiftsAStopCannotBeStopped() throws Exception {
        grant(GOVERNORS, "stopper", chief, "delft", Terms.UNLIMITED);
        Halt halt = new Halt("", "leak", harness.now().plus(Duration.ofDays(1)));
        for (String contract : List.of("access", "accounts", "governance", "members", "registry")) {
            assertThatExceptionOfType(ContractRevert.class)
                    .isThrownBy(() -> harness.call(chief, new Stop(new Veto(contract, "delft"), halt)))
                    .satisfies(revert -> assertThat(revert.reason()).contains(new CannotStop()));
        }
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> stop(chief, "delft", "", Duration.ofDays(31)))
                .satisfies(revert -> assertThat(revert.reason()).contains(new CannotStop()));
    }

    @Test
    void aRoleCannotOutliveItsEndThroughOneThatItGrants() throws Exception {
        Terms aWeek = new Terms(Optional.of(harness.now().plus(Duration.ofDays(7))), Amount.UNLIMITED);
        grant(GOVERNORS, "root", chief, "", aWeek);

        assertMissing("root", () -> grant(chief, "payer", chief, "", Terms.UNLIMITED));
        assertThatThrownBy(() -> harness.call(chief, new SetAdminRole("root", "payer")))
                .hasMessageContaining("GovernorsOnly");
        grant(chief, "payer", clerk, "delft", aWeek);
    }

    @Test
    void onlyTheTimeCountsInWhichAStopWasSeconded() throws Exception {
        grant(GOVERNORS, "stopper", chief, "delft", Terms.UNLIMITED);
        grant(GOVERNORS, "stopper", clerk, "leiden", Terms.UNLIMITED);
        stop(chief, "delft", "", Duration.ofHours(20));
        harness.advance(Duration.ofHours(5));
        stop(clerk, "leiden", "Pay", Duration.ofHours(3));
        harness.advance(Duration.ofHours(2));
        assertThat(harness.query(new Till.Idle(harness.now()))).isEqualTo(2);
        harness.advance(Duration.ofHours(30));
        assertThat(harness.query(new Till.Idle(harness.now()))).isEqualTo(3);

        stop(GOVERNORS, "", "", Duration.ofHours(20));
        assertStopped();
        assertMissing("stopper", () -> harness.call(chief, new Resume(new Veto("till", ""))));
        harness.advance(Duration.ofHours(4));
        harness.call(GOVERNORS, new Resume(new Veto("till", "")));
        harness.advance(Duration.ofHours(4));
        assertThat(harness.query(new Till.Idle(harness.now()))).isEqualTo(7);
    }
}
