package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.contract.approvals.StaffedOffice.OFFICE;
import static org.tallystick.contract.approvals.StaffedOffice.SCOPE;
import static org.tallystick.contract.approvals.StaffedOffice.person;
import static org.tallystick.contract.approvals.StaffedOffice.reasonOf;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.example.approvals.Till;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.AlreadyEnrolled;
import org.tallystick.contract.approvals.ApprovalsContract.NotEnrolled;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.SamePerson;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.approvals.DeviceRecords.AppointmentNeedsGovernors;
import org.tallystick.contract.approvals.DeviceRecords.Confirm;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.contract.approvals.DeviceRecords.DeviceChanged;
import org.tallystick.contract.approvals.DeviceRecords.DeviceState;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.contract.approvals.DeviceRecords.NotConfirmed;
import org.tallystick.contract.approvals.DeviceRecords.Vouch;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.contract.approvals.DeviceRecords.WithdrawDevice;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

class DeviceRulesTest {
    private static final Step PAY = step(new Till.Pay(5));

    private StaffedOffice town;
    private ContractTestHarness harness;
    private AccountId laptop;

    @BeforeEach
    void createNetwork() throws ContractRevert {
        town = new StaffedOffice();
        harness = town.harness;
        laptop = harness.account("a new laptop");
    }

    private AccountId login(String key, String person) throws ContractRevert {
        return town.signedIn(key, person, OFFICE.role(), Terms.UNLIMITED);
    }

    private AccountId loginOn(AccountId device, String key, String person) throws ContractRevert {
        AccountId account = login(key, person);
        harness.call(town.registrar, town.vouching(device, account));
        return account;
    }

    private void confirmLaptop(AccountId... signers) throws ContractRevert {
        for (AccountId signer : signers) {
            harness.call(town.registrar, town.confirming(signer, laptop));
        }
    }

    private boolean isConfirmed(AccountId account) throws ContractRevert {
        return harness.query(new IsConfirmed(SCOPE, account));
    }

    @Test
    void aRegistrarsOwnKeysOnlyRejectWhateverPersonsItCallsThem() throws ContractRevert {
        Hash order = town.prepare(town.anna, PAY);
        List<AccountId> keys = List.of(login("first", "bram"), loginOn(laptop, "second", "fake"));

        for (AccountId key : keys) {
            assertThat(reasonOf(() -> town.prepare(key, PAY))).isEqualTo(new NotConfirmed(key));
            assertThat(reasonOf(() -> town.approve(key, order))).isEqualTo(new NotConfirmed(key));
            assertThat(reasonOf(() -> confirmLaptop(key))).isEqualTo(new NotConfirmed(key));
        }
        assertThat(reasonOf(() -> harness.call(town.registrar, new AppointDevice(SCOPE, laptop))))
                .isEqualTo(new AppointmentNeedsGovernors());

        town.reject(keys.get(0), order);
        assertThat(town.order(order).state()).isEqualTo(OrderState.REJECTED);
    }

    @Test
    void twoColleaguesConfirmADeviceForAllItsSignIns() throws ContractRevert {
        AccountId monday = loginOn(laptop, "monday", "carla");
        confirmLaptop(loginOn(town.anna, "anna's sign-in", "anna"));
        assertThat(harness.events()).containsExactly(new DeviceChanged(SCOPE, laptop, DeviceState.HALF_CONFIRMED));
        assertThat(isConfirmed(monday)).isFalse();

        confirmLaptop(town.bram, town.anna);

        Hash order = town.prepare(monday, PAY);
        AccountId tuesday = loginOn(laptop, "tuesday", "carla");
        assertThat(town.order(order).preparer().person()).isEqualTo(person("carla"));
        assertThat(reasonOf(() -> town.approve(tuesday, order))).isEqualTo(new SamePerson());
        town.approve(tuesday, town.prepare(town.anna, PAY));
    }

    @Test
    void oneOfficerWithASecondLoginDoesNotBecomeTwo() throws ContractRevert {
        AccountId asBram = loginOn(laptop, "anna as bram", "bram");

        confirmLaptop(town.anna, town.anna, town.officer("anna's phone", "anna"));

        assertThat(isConfirmed(asBram)).isFalse();
        assertThat(reasonOf(() -> harness.call(town.registrar, town.vouching(town.anna, asBram))))
                .isEqualTo(new AlreadyEnrolled(town.anna));
    }

    @Test
    void aKeyThatIsVouchedForPassesNothingOn() throws ContractRevert {
        AccountId signIn = loginOn(town.anna, "anna's sign-in", "anna");

        assertThat(isConfirmed(loginOn(signIn, "a further key", "anna"))).isFalse();
    }

    @Test
    void aWithdrawnDeviceLosesItsKeysAndItsHalfOfAConfirmation() throws ContractRevert {
        AccountId signIn = loginOn(town.anna, "anna's sign-in", "anna");
        AccountId carla = loginOn(laptop, "carla's sign-in", "carla");
        confirmLaptop(town.anna);

        harness.call(town.registrar, new WithdrawDevice(SCOPE, town.anna));
        confirmLaptop(town.bram);

        for (AccountId key : List.of(town.anna, signIn, loginOn(town.anna, "a later sign-in", "anna"), carla)) {
            assertThat(reasonOf(() -> town.prepare(key, PAY))).isEqualTo(new NotConfirmed(key));
        }
    }

    @Test
    void aWithdrawnKeyDoesNotCountThroughTheDeviceThatVouchedForIt() throws ContractRevert {
        AccountId signIn = loginOn(town.anna, "anna's sign-in", "anna");
        AccountId phone = town.officer("anna's phone", "anna");
        harness.call(town.registrar, town.vouching(town.anna, phone));

        harness.decide(new WithdrawDevice(SCOPE, signIn), new WithdrawDevice(SCOPE, phone));

        assertThat(List.of(isConfirmed(signIn), isConfirmed(phone))).containsOnly(false);
        assertThat(isConfirmed(town.anna)).isTrue();
    }

    @Test
    void aWithdrawnKeyLosesItsHalfOfAConfirmation() throws ContractRevert {
        AccountId stolen = loginOn(town.anna, "anna's sign-in", "anna");
        AccountId carla = loginOn(laptop, "carla's sign-in", "carla");
        confirmLaptop(stolen);

        harness.decide(new WithdrawDevice(SCOPE, stolen));
        confirmLaptop(town.bram);
        assertThat(isConfirmed(carla)).isFalse();

        confirmLaptop(town.anna);
        assertThat(isConfirmed(carla)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"anna", "bram"})
    void noFurtherStepRunsOnceTheDeviceOfASignerIsWithdrawn(String dismissed) throws ContractRevert {
        List<Step> steps = List.of(PAY, PAY);
        Hash order = town.prepare(loginOn(town.anna, "anna's sign-in", "anna"), PAY, PAY);
        town.approve(town.bram, order);
        List<Run> runs = ApprovalsContract.runsOf(order, steps);
        town.run(runs.get(0));

        harness.call(town.registrar, new WithdrawDevice(SCOPE, harness.account(dismissed + "'s laptop")));

        assertSignerWithdrawn(() -> town.run(runs.get(1)));
        assertThat(town.total()).isEqualTo(5);
        town.reject(login("carla's sign-in", "carla"), order);
        assertThat(town.order(order).state()).isEqualTo(OrderState.REJECTED);
    }

    @Test
    void noOrderOfAWithdrawnDeviceIsApproved() throws ContractRevert {
        Hash order = town.prepare(loginOn(town.anna, "anna's sign-in", "anna"), PAY);

        harness.call(town.registrar, new WithdrawDevice(SCOPE, town.anna));

        assertSignerWithdrawn(() -> town.approve(town.bram, order));
    }

    private static void assertSignerWithdrawn(ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .extracting(ContractRevert::code)
                .isEqualTo("signer-withdrawn");
    }

    @Test
    void whatARegistrarHasWithheldUndoesNoWithdrawal() throws ContractRevert {
        AccountId carla = loginOn(laptop, "carla's sign-in", "carla");
        AccountId stolen = login("anna's sign-in", "anna");
        List<Call<Void>> withheld = List.of(
                town.confirming(town.anna, laptop),
                town.confirming(town.bram, laptop),
                town.vouching(town.anna, stolen));
        harness.decide(new WithdrawDevice(SCOPE, laptop), new WithdrawDevice(SCOPE, stolen));

        for (Duration wait : List.of(Duration.ZERO, ActionTracker.MAX_VALIDITY)) {
            harness.advance(wait);
            for (Call<Void> call : withheld) {
                assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> harness.call(town.registrar, call));
            }
        }

        confirmLaptop(town.anna, town.bram);
        assertThat(isConfirmed(carla)).isTrue();
    }

    @Test
    void noStatementAboutADeviceIsValidForLong() throws ContractRevert {
        AccountId carla = loginOn(laptop, "carla's sign-in", "carla");
        Instant tomorrow = harness.now().plus(Duration.ofDays(1));

        for (Call<Void> call : List.of(
                new Confirm(harness.sign(town.anna, new ConfirmDevice(SCOPE, laptop, -1, tomorrow, Optional.empty()))),
                new Vouch(harness.sign(laptop, new VouchFor(SCOPE, carla, -1, tomorrow, Optional.empty()))))) {
            assertThatExceptionOfType(ContractRevert.class)
                    .isThrownBy(() -> harness.call(town.registrar, call))
                    .extracting(ContractRevert::code)
                    .isEqualTo("valid-too-long");
        }
    }

    @Test
    void theGovernorsAreTheWayBack() throws ContractRevert {
        harness.decide(new WithdrawDevice(SCOPE, town.anna), new WithdrawDevice(SCOPE, town.bram));
        AccountId anna = loginOn(laptop, "anna's sign-in", "anna");
        harness.decide(new AppointDevice("gouda", laptop), new AppointDevice("", laptop));
        assertThat(isConfirmed(anna)).isFalse();

        harness.decide(new AppointDevice(SCOPE, laptop));

        assertThat(isConfirmed(anna)).isTrue();
        assertThat(isConfirmed(town.bram)).isFalse();
    }

    @Test
    void onlyTheRegistrarRelaysAndOnlyForEnrolledKeys() throws ContractRevert {
        AccountId nonMember = harness.account("stranger");
        AccountId carla = loginOn(laptop, "carla's sign-in", "carla");

        for (Call<Void> call : List.of(
                town.vouching(nonMember, carla),
                town.confirming(town.anna, laptop),
                new WithdrawDevice(SCOPE, town.anna))) {
            assertThat(reasonOf(() -> harness.call(town.relay, call))).isInstanceOf(MissingRole.class);
        }
        for (Call<Void> call : List.of(town.vouching(laptop, nonMember), town.confirming(town.anna, nonMember))) {
            assertThat(reasonOf(() -> harness.call(town.registrar, call))).isEqualTo(new NotEnrolled(SCOPE, nonMember));
        }
    }
}
