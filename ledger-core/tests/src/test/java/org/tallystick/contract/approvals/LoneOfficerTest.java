package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.approvals.StaffedOffice.OFFICE;
import static org.tallystick.contract.approvals.StaffedOffice.person;
import static org.tallystick.contract.approvals.StaffedOffice.step;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.example.approvals.Till;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/**
 * Seeded fuzz test. An officer with two devices and two extra logins, the relay, the registrar and a third party send any calls
 * they can forge, and replay a colleague's signed statements. The third party is registrar and staff in its own scope.
 */
@Tag("slow")
class LoneOfficerTest {
    private static final int MOVES = 600;
    private static final Office ATTACKER_OFFICE = new Office(OFFICE.role(), "gouda");

    private final List<Call<?>> seen = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private final Set<String> endings = new HashSet<>();
    private StaffedOffice town;
    private Random random;
    private List<AccountId> keys;
    private List<AccountId> senders;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void onePersonNeverMakesACallAsTheOffice(long seed) throws ContractRevert {
        setScene(seed);

        for (int move = 0; move < MOVES; move++) {
            Call<?> call = nextCall();
            seen.add(call);
            send(call);
            assertThat(town.harness.events())
                    .as("seed %d, move %d: %s", seed, move, call)
                    .doesNotContain(new Till.Heard(OFFICE.account()));
            assertThat(town.total())
                    .as("seed %d, move %d: %s", seed, move, call)
                    .isOne();
        }

        assertThat(endings)
                .as("the play reaches the checks")
                .contains(
                        "SamePerson",
                        "MissingRole",
                        "NotConfirmed",
                        "Confirm succeeds",
                        "WrongOrderState",
                        "NeedsApproval",
                        "Run succeeds");
    }

    /** Leaves an honest order that is done, whose approval and step can be replayed. */
    private void setScene(long seed) throws ContractRevert {
        random = new Random(seed);
        town = new StaffedOffice();
        ContractTestHarness harness = town.harness;
        harness.admit(ATTACKER_OFFICE.account(), "gouda");
        AccountId outsider = harness.grant(
                harness.admit(harness.account("outsider"), "gouda"), ApprovalsContract.REGISTRAR, "gouda");
        keys = List.of(
                town.anna,
                town.officer("anna's phone", "anna"),
                outsider,
                town.relay,
                town.signedIn("a login as the colleague", "bram", OFFICE.role(), Terms.UNLIMITED),
                town.signedIn("a fake login", "alias", OFFICE.role(), Terms.UNLIMITED));
        senders = List.of(town.relay, town.registrar, outsider);
        for (AccountId key : keys) {
            harness.decide(
                    new AccessContract.GrantToGuest(new Holder(ATTACKER_OFFICE.role(), key, "gouda"), Terms.UNLIMITED));
            harness.call(outsider, new Enrol("gouda", key, key.hash()));
            harness.decide(new AppointDevice("gouda", key));
        }
        List<Step> honest = List.of(step(new Till.Pay(1)));
        Hash id = town.prepare(town.anna, honest.get(0));
        seen.add(new Approve(harness.sign(town.bram, town.approval(OFFICE, id, ApprovalsContract.hashOf(honest)))));
        runs.addAll(ApprovalsContract.runsOf(id, honest));
        harness.call(town.relay, seen.get(0));
        town.run(runs.get(0));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Run recentRun() {
        return any(runs.subList(Math.max(0, runs.size() - 3), runs.size()));
    }

    private Call<?> nextCall() throws ContractRevert {
        Run run = recentRun();
        return switch (random.nextInt(16)) {
            case 0, 1 -> prepare();
            case 2, 3, 4 -> new Approve(town.harness.sign(any(keys), approvalOf(run.order())));
            case 5, 6 -> run;
            case 7 ->
                new Run(
                        run.order(),
                        random.nextInt(2),
                        any(runs).step(),
                        any(runs).rest());
            case 8 -> forgedApproval(run.order());
            case 9 -> new Enrol(any(List.of(OFFICE.scope(), "gouda", "")), any(keys), person("alias"));
            case 10 -> new Till.Pay(1);
            case 11 -> town.vouching(any(keys), any(keys));
            case 12, 13 -> town.confirming(any(keys), any(keys));
            case 14 -> new AppointDevice(OFFICE.scope(), any(keys));
            default -> any(seen);
        };
    }

    private Prepare prepare() {
        List<Step> steps = Collections.nCopies(
                1 + random.nextInt(2), step(any(List.of(new Till.Pay(1), new Till.Noise(1, Bytes.EMPTY)))));
        PrepareOrder statement =
                town.preparation(any(List.of(OFFICE, OFFICE, ATTACKER_OFFICE)), steps, town.tomorrow());
        AccountId signer = any(keys);
        runs.addAll(ApprovalsContract.runsOf(statement.id(ContractTestHarness.CHAIN, signer), steps));
        return new Prepare(town.harness.sign(signer, statement));
    }

    private ApproveOrder approvalOf(Hash id) throws ContractRevert {
        Optional<Order> order = town.harness.query(new OrderOf(id));
        Office named = random.nextInt(4) == 0
                ? ATTACKER_OFFICE
                : order.map(Order::office).orElse(OFFICE);
        return town.approval(named, id, order.map(Order::hash).orElse(id));
    }

    /** In the colleague's name, with the signature that he gave for another order, or with the officer's own. */
    private Approve forgedApproval(Hash id) throws ContractRevert {
        ApproveOrder statement = approvalOf(id);
        Signed<ApproveOrder> source =
                any(List.of(((Approve) seen.get(0)).signed(), town.harness.sign(town.anna, statement)));
        return new Approve(new Signed<>(source.ledger(), source.contract(), statement, town.bram, source.signatures()));
    }

    private void send(Call<?> call) {
        try {
            if (call instanceof Run || random.nextBoolean()) {
                town.harness.call(any(senders), call);
            } else {
                town.harness.call(any(senders), CallBatch.of(call));
            }
            endings.add(call.getClass().getSimpleName() + " succeeds");
        } catch (ContractRevert revert) {
            endings.add(revert.code());
        }
    }
}
