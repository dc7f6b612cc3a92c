package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.KitOptions;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Reject;
import org.tallystick.contract.approvals.ApprovalsContract.RejectOrder;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.approvals.DeviceRecords.Confirm;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Fraud attempts by an officer who also has the town's sign-in key, or administers the identity provider. */
final class StolenSignInKey {
    private static final Office OFFICE = new Office(Town.OFFICER, DemoTown.TOWN);

    private final DemoTown town;
    private final FraudJudge judge;
    private final ApplicationClient registrar;
    /** Only the service can submit orders, so the attacker is given its key too. */
    private final ApplicationClient service;

    private final PrivateKey officer;

    StolenSignInKey(DemoTown town, FraudJudge judge) {
        this.town = town;
        this.judge = judge;
        this.registrar = town.client(town.signer(StaffSignIn.SIGNER));
        this.service = town.client(town.signer(KitOptions.SERVICE));
        this.officer = town.key("staff " + DemoTown.OFFICERS.get(0));
    }

    void tryAll() {
        PrivateKey invented = signIn("an invented officer", Secrets.random());
        judge.newAttempt("sign-in-key/invents-an-officer", "Make up an officer, and prepare an order as that person")
                .mustBeRejected("NotConfirmed", () -> prepare(invented));
        judge.newAttempt("sign-in-key/uses-the-desk", "Use the officers' screens as that person")
                .mustBeRejected("NotConfirmed", () -> town.client(invented).call(new ListSchemes()));
        approvesAsAColleague();
        Holder reader = new Holder(HttpGateway.ROLE, accountOf(invented), AccessContract.EVERYWHERE);
        judge.newAttempt("sign-in-key/reads-elsewhere", "Let a key read the block explorer at the other organisations")
                .mustBeRejected("MissingRole", () -> send(new GrantToGuest(reader, briefly())));
    }

    private void approvesAsAColleague() {
        town.officer(0); // signs in if necessary
        Hash colleague =
                town.officer(1).call(new AboutKit()).staff().orElseThrow().person();
        PrivateKey disguise = signIn("a login as the colleague", colleague);
        Hash order = prepare(officer);
        judge.newAttempt("sign-in-key/as-a-colleague", "Sign in under a colleague's name, and approve one's own order")
                .mustBeRejected("NotConfirmed", () -> approve(order, disguise));
        judge.newAttempt("sign-in-key/confirms-twice", "Confirm that login's device twice, and approve again")
                .mustBeRejected("NotConfirmed", () -> {
                    confirm(accountOf(disguise));
                    confirm(accountOf(disguise));
                    approve(order, disguise);
                });
        judge.newAttempt("sign-in-key/appoints-a-device", "Confirm that device as the governors would")
                .mustBeRejected(
                        "AppointmentNeedsGovernors",
                        () -> send(new AppointDevice(OFFICE.scope(), accountOf(disguise))));
        send(new Reject(sign(new RejectOrder(order, number(), RawCalls.soon(town), Optional.empty()), officer)));
    }

    private PrivateKey signIn(String use, Hash person) {
        PrivateKey key = town.key(use);
        send(new Enrol(OFFICE.scope(), accountOf(key), person));
        send(new GrantToGuest(new Holder(OFFICE.role(), accountOf(key), OFFICE.scope()), briefly()));
        return key;
    }

    /** The contract sees only a hash of the steps, so any hash can represent a theft. */
    private Hash prepare(PrivateKey key) {
        Instant end = RawCalls.soon(town);
        PrepareOrder order = new PrepareOrder(OFFICE, "payout", Hash.ZERO, 1, end, number(), end, Optional.empty());
        RawCalls.send(town, service, new Prepare(sign(order, key)));
        return order.id(town.ledger().chainId(), accountOf(key));
    }

    private void approve(Hash order, PrivateKey key) {
        RawCalls.send(
                town,
                service,
                new Approve(sign(
                        new ApproveOrder(OFFICE, order, Hash.ZERO, number(), RawCalls.soon(town), Optional.empty()),
                        key)));
    }

    private void confirm(AccountId device) {
        send(new Confirm(sign(
                new ConfirmDevice(OFFICE.scope(), device, number(), RawCalls.soon(town), Optional.empty()), officer)));
    }

    private <S extends Statement> Signed<S> sign(S statement, PrivateKey key) {
        return RawCalls.sign(town, Prepare.class, statement, key);
    }

    private void send(Call<?> call) {
        RawCalls.send(town, registrar, call);
    }

    private Terms briefly() {
        return new Terms(Optional.of(RawCalls.soon(town)), Amount.ZERO);
    }

    private static AccountId accountOf(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static long number() {
        return Secrets.random().word(0) & Long.MAX_VALUE;
    }
}
