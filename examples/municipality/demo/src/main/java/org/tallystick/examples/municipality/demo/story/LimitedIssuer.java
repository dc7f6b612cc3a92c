package org.tallystick.examples.municipality.demo.story;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.AccountClient;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** An issuer whose limit is the value of one entitlement tries to move three entitlements to itself. */
final class LimitedIssuer {
    private static final String ROLE = "trainee";
    private static final Amount ONE_RIGHT = Amount.of(30_000);

    private final DemoTown town;
    private final FraudJudge judge;
    private final Scheme scheme;
    private final List<PrivateKey> trainees;
    private final ApplicationClient sender;
    private final Office office = new Office(ROLE, DemoTown.TOWN);
    private final List<IssueLetter> moves;

    LimitedIssuer(Scene scene, FraudJudge judge) {
        this.town = scene.town();
        this.judge = judge;
        this.scheme = scene.people().kindpakket();
        this.trainees = List.of(town.key("first trainee"), town.key("second trainee"));
        this.sender = town.client(trainees.get(0));
        this.moves = scene.people().family(Part.CUSTOMER).in(scheme).stream()
                .map(pocket -> new IssueLetter(
                        pocket.right(),
                        Parent.SECOND,
                        AccountCodec.idOf(town.key("letter " + pocket.right()).publicKey())))
                .toList();
    }

    void tryAll() {
        appoint();
        judge.newAttempt(
                        "issuer/alone", "A key with the role issuer, up to one right's amount, moves a right to itself")
                .mustBeRejected("NeedsApproval", () -> RawCalls.send(town, sender, moves.get(0)));
        judge.newAttempt(
                        "issuer/three-rights",
                        "Two persons with that limit order three rights moved, each within the limit")
                .mustBeRejected("MissingRole", this::orderAllMoves, rejection -> movedRight());
    }

    private void appoint() {
        List<Call<?>> calls = new ArrayList<>();
        calls.add(new AdmitAccount(DemoTown.TOWN, office.account()));
        ApplicationClient registrar = town.client(town.signer(StaffSignIn.SIGNER));
        for (PrivateKey trainee : trainees) {
            AccountId account = AccountCodec.idOf(trainee.publicKey());
            calls.add(new AdmitAccount(DemoTown.TOWN, account));
            calls.add(new AccessContract.Grant(
                    new AccessContract.Holder(ROLE, account, DemoTown.TOWN), AccessContract.Terms.UNLIMITED));
            calls.add(new AppointDevice(DemoTown.TOWN, account));
            RawCalls.send(town, registrar, new Enrol(DemoTown.TOWN, account, Secrets.random()));
        }
        for (AccountId issuer : List.of(sender.account(), office.account())) {
            calls.add(new AccessContract.Grant(
                    new AccessContract.Holder(Entitlement.ISSUER, issuer, scheme.name()),
                    new AccessContract.Terms(Optional.empty(), ONE_RIGHT)));
        }
        town.decide(calls.toArray(Call<?>[]::new));
    }

    /** Throws the failure reason of the order's only step. */
    private void orderAllMoves() {
        List<ApprovalsContract.Step> steps =
                List.of(ApprovalsContract.Step.of(moves, town.ledger().state()::codec));
        Hash hash = ApprovalsContract.hashOf(steps);
        Instant end = RawCalls.soon(town);
        AccountClient relay = town.ledger().account(trainees.get(0));
        PrepareOrder prepare = new PrepareOrder(office, "letters", hash, steps.size(), end, 1, end, Optional.empty());
        Hash order = relay.callForOutcome(new Prepare(RawCalls.sign(town, Prepare.class, prepare, trainees.get(0))))
                .join()
                .resultOrThrow();
        ApproveOrder approve = new ApproveOrder(office, order, hash, 1, end, Optional.empty());
        relay.callForOutcome(new Approve(RawCalls.sign(town, Prepare.class, approve, trainees.get(1))))
                .join()
                .resultOrThrow();
        StepResult result = relay.callForOutcome(
                        ApprovalsContract.runsOf(order, steps).get(0))
                .join()
                .resultOrThrow();
        // The first move is within the limit, so a failure there would say nothing about totals.
        result.failure().ifPresent(failure -> {
            throw Operation.rejection(failure.call() > 0 ? failure.code() : "FirstMoveFailed");
        });
    }

    private Optional<String> movedRight() {
        return moves.stream()
                .filter(move ->
                        town.query(new LetterOf(move.right(), move.parent())).isPresent())
                .findFirst()
                .map(move -> "a right has moved");
    }
}
