package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.Progress;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Signatory;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeApplication;
import org.tallystick.support.FailureTracker;
import org.tallystick.testkit.MockSigner;

/** The execution rounds of one approved order, on a scripted ledger. */
class OrderRunnerTest {
    private static final Hash ID = Hash.ZERO;
    private static final int STEPS = 1_003;
    private static final Instant END = Instant.ofEpochSecond(100);
    private static final Signatory PREPARER = signatory(1);
    private static final Signatory APPROVER = signatory(2);

    private final List<Integer> sent = new ArrayList<>();
    private final List<AccountId> withdrawn = new ArrayList<>();
    private final RunningKit kit = kit();
    private final OrderStore orders = kit.ordersOf("town");
    private Instant now = Instant.EPOCH;
    private Order order = approved(0, 0);
    private Supplier<CompletableFuture<?>> results = () -> CompletableFuture.completedFuture(List.of());

    private static Signatory signatory(int number) {
        return new Signatory(new AccountId(Hash.ofWords(number, 0, 0, 0)), Hash.ZERO, Instant.EPOCH);
    }

    private static Order approved(int done, int failed) {
        return new Order(
                new Office("officer", "town"),
                "pay",
                Hash.ZERO,
                STEPS,
                END,
                OrderState.APPROVED,
                PREPARER,
                Optional.of(APPROVER),
                Optional.empty(),
                new Progress(done, failed, Hash.ZERO, Instant.EPOCH));
    }

    private static <T> T stub(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, given) -> methods.get(method.getName()).apply(given)));
    }

    private Object respond(Object query) {
        if (query instanceof IsConfirmed device) {
            return !withdrawn.contains(device.account());
        }
        return query instanceof OrderOf ? Optional.of(order) : Optional.empty();
    }

    private RunningKit kit() {
        LedgerState state = stub(LedgerState.class, Map.of("queryBlocking", given -> respond(given[0])));
        AccountClient client = stub(AccountClient.class, Map.of("callInOrder", given -> {
            ((List<?>) given[0]).forEach(run -> sent.add(((Run) run).index()));
            return results.get();
        }));
        ServiceAccount link = new ServiceAccount(
                "town",
                stub(
                        NodeApplication.Values.class,
                        Map.of("signer", given -> MockSigner.numbered(1), "text", given -> "")));
        link.start(
                stub(Ledger.class, Map.of("now", given -> now, "account", given -> client, "state", given -> state)));
        return new RunningKit(link, "town", () -> null, new ProjectedSqlTables(link, null, null));
    }

    private boolean turn() {
        Step step = new Step(List.of(new Part("token", Bytes.utf8("Transfer\0"))));
        OrderContent read =
                new OrderContent(kit, orders.summary(ID).orElseThrow(), null, Collections.nCopies(STEPS, step));
        return new OrderRunner(kit, orders).runSteps(read);
    }

    private void revertAfter(Runnable meanwhile) {
        results = () -> {
            meanwhile.run();
            return CompletableFuture.failedFuture(new RevertedException("Stopped", ""));
        };
    }

    @ParameterizedTest
    @CsvSource({"0,0,0,999", "1,2,3,1002", "1000,2,1002,1002"})
    void aTurnHasUpToAThousandStepsAfterThoseThatAreDoneOrHaveFailed(int done, int failed, int first, int last) {
        order = approved(done, failed);

        assertThat(turn()).isTrue();

        assertThat(sent).hasSize(last - first + 1).isSorted().startsWith(first).endsWith(last);
    }

    @Test
    void aRevertIsAFaultIfTheOrderHasNotMoved() {
        revertAfter(() -> {});

        assertThatThrownBy(this::turn).isInstanceOf(RevertedException.class);
    }

    @Test
    void aRevertIsNoFaultIfAnotherProcessHasRunAStepOrTheOrderHasExpired() {
        revertAfter(() -> order = approved(0, 1));
        assertThat(turn()).isTrue();

        revertAfter(() -> now = END);
        assertThat(turn()).isTrue();
    }

    @Test
    void healthNamesAnApprovedOrderWhoseStepsAreMissing() throws InterruptedException {
        ApplicationTask task = new OrderRunner(kit, orders).taskOf(ID, Duration.ZERO);

        FailureTracker failures = new FailureTracker(task.retryPolicy());

        assertThat(failures.attempt(task::run).orElse(false)).isFalse();

        assertThat(failures.warning().orElse("no warning")).contains(ID + ": StepsMissing");
        assertThat(sent).isEmpty();
    }

    @Test
    void aWithdrawnDeviceOfTheApproverHaltsTheOrderToo() {
        withdrawn.add(APPROVER.account());

        assertThatThrownBy(this::turn).hasMessage("SignerWithdrawn");
        assertThat(sent).isEmpty();
    }
}
