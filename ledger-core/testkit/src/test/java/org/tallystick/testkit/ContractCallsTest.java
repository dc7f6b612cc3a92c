package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Receipt;

/** A shop calls a depot. Each runs in its own class loader, as on a node. */
class ContractCallsTest {
    private static final ApprovalsContract.Office OFFICE = new ApprovalsContract.Office("sales", "");

    private final ContractTestHarness harness = new ContractTestHarness(new Shop(), new Depot());
    private final AccountId alice = harness.account("alice");

    /** What the depot does when it is called. */
    public enum Task {
        COUNT,
        REVERT,
        THROW,
        LOOP,
        EMIT_MANY,
        NEED_ROLE,
        NEED_APPROVAL,
        CALL_BACK,
        QUERY_BACK,
        QUERY_BACK_AND_CATCH,
        QUERY_ITSELF,
        ISSUE
    }

    /** What the shop does if the depot throws. */
    public enum Handling {
        PROPAGATE,
        IGNORE,
        REPLACE,
        RETRY
    }

    @Personal("notes")
    public record Note(String text) {}

    public static final class Depot extends RecordContract {
        static final ContractId ID = new ContractId("depot");

        public record Work(Task task) implements Call<Seen> {}

        public record Keep(Attachment<Note> note) implements Call<Void> {}

        public record Rest() implements Call<Void> {}

        public record Count() implements Query<Long> {}

        public record Seen(long count, AccountId sender, Optional<AccountId> reader, Optional<String> organisation) {}

        public record Worked() implements Event {}

        public record Empty(int shelf) implements Reason {}

        private final StateValue<Long> count = value("count", Long.class);

        public Depot() {
            super("depot", 1);
            call(Work.class, this::work);
            voidCall(Keep.class, (keep, context) -> {});
            voidCall(Rest.class, (rest, context) -> {});
            query(Count.class, (query, state) -> count.get(state).orElse(0L));
        }

        private Seen work(Work work, CallContext context) throws ContractRevert {
            count.set(context, count.get(context).orElse(0L) + 1);
            context.emit(new Worked());
            switch (work.task()) {
                case REVERT -> throw new ContractRevert(new Empty(7));
                case THROW -> throw new IllegalArgumentException("broken");
                case LOOP -> Stream.iterate(0, next -> next + 1).forEach(next -> {});
                case EMIT_MANY -> Stream.generate(Worked::new).limit(62).forEach(context::emit);
                case NEED_ROLE -> context.requireRole("clerk", "", Amount.ZERO);
                case NEED_APPROVAL -> context.approvals().requireApproval();
                case CALL_BACK -> context.call(new Shop.Order(Task.COUNT));
                case QUERY_BACK -> context.query(new Shop.Orders());
                case QUERY_BACK_AND_CATCH -> queryShop(context);
                case QUERY_ITSELF -> context.query(new Count());
                case ISSUE -> context.call(new TokenContract.Issue("PTS", context.self(), Amount.of(1)));
                default -> {}
            }
            return new Seen(
                    count.get(context).orElseThrow(), context.sender(), context.reader(), context.organisation());
        }

        private static long queryShop(CallContext context) {
            try {
                return context.query(new Shop.Orders());
            } catch (ContractRevert e) {
                return 0;
            }
        }
    }

    public static final class Shop extends RecordContract {
        static final ContractId ID = new ContractId("shop");

        public record Order(Task task, Handling handling) implements Call<Optional<Depot.Seen>> {
            public Order(Task task) {
                this(task, Handling.PROPAGATE);
            }
        }

        public record Reward() implements Call<Hash> {}

        public record Repeat(int times) implements Call<Void> {}

        public record TakeKeys() implements Call<Void> {}

        public record Forward(Attachment<Note> note) implements Call<Void> {}

        public record Orders() implements Query<Long> {}

        public record Ordered() implements Event {}

        public record Sorry() implements Reason {}

        private final StateValue<Long> orders = value("orders", Long.class);

        public Shop() {
            super("shop", 1);
            call(Order.class, this::order);
            call(Reward.class, Shop::reward);
            voidCall(Repeat.class, (repeat, context) -> {
                for (int made = 0; made < repeat.times(); made++) {
                    context.call(new Depot.Rest());
                }
            });
            voidCall(TakeKeys.class, (take, context) -> context.call(new AccountsContract.StopRecovery()));
            voidCall(Forward.class, (forward, context) -> context.call(new Depot.Keep(forward.note())));
            query(Orders.class, (query, state) -> orders.get(state).orElse(0L));
        }

        private Optional<Depot.Seen> order(Order order, CallContext context) throws ContractRevert {
            orders.set(context, orders.get(context).orElse(0L) + 1);
            context.emit(new Ordered());
            try {
                return Optional.of(context.call(new Depot.Work(order.task())));
            } catch (ContractRevert | RuntimeException e) {
                return switch (order.handling()) {
                    case PROPAGATE -> throw e;
                    case IGNORE -> Optional.empty();
                    case REPLACE -> throw new ContractRevert(new Sorry());
                    case RETRY -> Optional.of(context.call(new Depot.Work(Task.COUNT)));
                };
            }
        }

        private static Hash reward(Reward reward, CallContext context) throws ContractRevert {
            context.call(new TokenContract.Issue("PTS", context.self(), Amount.of(5)));
            Hash points = TokenContract.assetId(context.self(), "PTS");
            context.call(new TokenContract.Transfer(points, context.sender(), Amount.of(2)));
            String log = context.self().hash().toHex() + "/rewards";
            long index = context.call(new LogContract.Append(log, "two points"));
            context.call(new KeyValueContract.Put("rewards", "last", Content.of("entry " + index), Optional.empty()));
            return points;
        }
    }

    private ContractRevert revertOf(ThrowingCallable call) throws ContractRevert {
        ContractRevert revert = catchThrowableOfType(ContractRevert.class, call);
        assertNothingRemains();
        return revert;
    }

    private void assertNothingRemains() throws ContractRevert {
        assertThat(harness.query(new Shop.Orders())).isZero();
        assertThat(harness.query(new Depot.Count())).isZero();
    }

    private Depot.Seen order(Task task) throws ContractRevert {
        return harness.call(alice, new Shop.Order(task)).orElseThrow();
    }

    @Test
    void theCalleeSeesTheCallersAccountAndReturnsATypedResult() throws Exception {
        harness.admit(alice, "delft");
        AccountId shop = Shop.ID.account();

        assertThat(order(Task.COUNT)).isEqualTo(new Depot.Seen(1, shop, Optional.of(shop), Optional.empty()));
        assertThat(harness.events()).containsExactly(new Shop.Ordered(), new Depot.Worked());
        assertThat(order(Task.QUERY_ITSELF).count()).isEqualTo(2);
    }

    @Test
    void theReceiptListsTheCallsWithTheirEvents() throws Exception {
        order(Task.COUNT);
        assertThat(harness.receipt().calls()).containsExactly(new NestedCall(Shop.ID, Depot.ID, "Work", 1, 1, 1));

        harness.call(alice, CallBatch.of(new Shop.Order(Task.COUNT), new Shop.Order(Task.ISSUE)));

        int issued = harness.events().size() - 4;
        assertThat(harness.receipt().calls())
                .containsExactly(
                        new NestedCall(Shop.ID, Depot.ID, "Work", 1, 1, 1),
                        new NestedCall(Shop.ID, Depot.ID, "Work", 1, 3, 1 + issued),
                        new NestedCall(Depot.ID, TokenContract.ID, "Issue", 2, 4, issued));
    }

    @Test
    void callsThatWereUndoneAreNotListed() throws Exception {
        Shop.Order good = new Shop.Order(Task.COUNT);
        Shop.Order bad = new Shop.Order(Task.REVERT);

        revertOf(() -> harness.call(alice, CallBatch.of(good, bad)));
        assertThat(harness.receipt().calls()).isEmpty();
        revertOf(() -> harness.decide(good, bad));
        assertThat(harness.receipt().calls()).isEmpty();
        revertOf(() -> harness.orderAll(OFFICE, good, bad));
        assertThat(harness.receipt().calls()).isEmpty();

        harness.decide(good);
        assertListsOneCallOfWork();
        harness.order(OFFICE, good);
        assertListsOneCallOfWork();
    }

    private void assertListsOneCallOfWork() {
        int worked = harness.events().indexOf(new Depot.Worked());
        assertThat(harness.receipt().calls()).containsExactly(new NestedCall(Shop.ID, Depot.ID, "Work", 1, worked, 1));
    }

    @Test
    void theNumberOfCallsIsBoundedForTheWholeTransaction() throws Exception {
        harness.call(alice, new Shop.Repeat(Receipt.MAX_CALLS));
        assertThat(harness.receipt().calls()).hasSize(Receipt.MAX_CALLS);

        CallBatch oneMore = CallBatch.of(new Shop.Repeat(Receipt.MAX_CALLS), new Shop.Repeat(1));
        assertThat(revertOf(() -> harness.call(alice, oneMore)).code()).isEqualTo("too-many-calls");
    }

    @Test
    void aContractHoldsTokensAndOwnsLogsAndStores() throws Exception {
        AccountId shop = Shop.ID.account();

        Hash points = harness.call(alice, new Shop.Reward());

        assertThat(harness.query(new TokenContract.BalanceOf(points, shop))).isEqualTo(Amount.of(3));
        assertThat(harness.query(new TokenContract.BalanceOf(points, alice))).isEqualTo(Amount.of(2));
        assertThat(harness.query(new LogContract.Get(shop + "/rewards", 0))
                        .orElseThrow()
                        .sender())
                .isEqualTo(shop);
        assertThat(harness.query(new KeyValueContract.Get("rewards", "last"))
                        .orElseThrow()
                        .owner())
                .isEqualTo(shop);
    }

    @ParameterizedTest
    @EnumSource
    void theFirstRevertUndoesEverythingWhateverTheCallerDoes(Handling handling) throws Exception {
        ContractRevert revert = revertOf(() -> harness.call(alice, new Shop.Order(Task.REVERT, handling)));

        assertThat(revert.reason()).contains(new Depot.Empty(7));
        assertThat(revert.contract()).contains(Depot.ID);
        assertThat(revert.path()).containsExactly(Shop.ID, Depot.ID);
    }

    @ParameterizedTest
    @EnumSource
    void aFailureCannotBeSwallowedEither(Handling handling) throws Exception {
        assertThatIllegalStateException()
                .isThrownBy(() -> harness.call(alice, new Shop.Order(Task.THROW, handling)))
                .withMessageContainingAll("EXCEPTION", "broken");
        assertNothingRemains();
    }

    @Test
    void theCalleeSharesTheLimitsOfTheTransaction() throws Exception {
        assertThatIllegalStateException()
                .isThrownBy(() -> harness.call(alice, new Shop.Order(Task.LOOP, Handling.IGNORE)))
                .withMessageContaining("OUT_OF_RESOURCES");
        ContractRevert full = revertOf(
                () -> harness.call(alice, CallBatch.of(new Shop.Order(Task.EMIT_MANY), new Shop.Order(Task.COUNT))));
        assertThat(full.code()).isEqualTo("ReceiptFull");

        order(Task.EMIT_MANY);
        assertThat(harness.events()).hasSize(64);
    }

    @ParameterizedTest
    @EnumSource(names = {"CALL_BACK", "QUERY_BACK", "QUERY_BACK_AND_CATCH"})
    void reentryIsRefused(Task task) throws Exception {
        ContractRevert revert = revertOf(() -> harness.call(alice, new Shop.Order(task, Handling.IGNORE)));

        assertThat(revert.code()).isEqualTo("reentrant-call");
        assertThat(revert.contract()).contains(Shop.ID);
        assertThat(revert.path()).startsWith(Shop.ID, Depot.ID);
    }

    @Test
    void aContractWhoseCallHasEndedCanBeQueried() throws Exception {
        harness.call(alice, CallBatch.of(new Shop.Order(Task.COUNT), new Depot.Work(Task.QUERY_BACK)));

        assertThat(harness.query(new Depot.Count())).isEqualTo(2);
    }

    @Test
    void noRoleOrApprovalIsInherited() throws Exception {
        harness.grant(alice, "clerk", "");
        Shop.Order needsApproval = new Shop.Order(Task.NEED_APPROVAL);

        assertThat(revertOf(() -> order(Task.NEED_ROLE)).contract()).contains(AccessContract.ID);
        assertThat(revertOf(() -> harness.decide(needsApproval)).code()).isEqualTo("NeedsApproval");
        ContractRevert inOrder = revertOf(() -> harness.order(OFFICE, needsApproval));
        assertThat(inOrder.code()).isEqualTo("NeedsApproval");
        assertThat(inOrder.path()).containsExactly(Shop.ID, Depot.ID);

        harness.order(OFFICE, new Depot.Work(Task.NEED_APPROVAL));
        harness.grant(Shop.ID.account(), "clerk", "");
        order(Task.NEED_ROLE);
    }

    @Test
    void aPausedCalleeRevertsItsCaller() throws Exception {
        harness.decide(new AccessContract.Stop(
                new AccessContract.Veto("depot", ""),
                new AccessContract.Halt("", "audit", harness.now().plus(Duration.ofDays(20)))));

        ContractRevert revert =
                revertOf(() -> harness.call(alice, CallBatch.of(new Shop.Order(Task.COUNT, Handling.IGNORE))));

        assertThat(revert.reason()).containsInstanceOf(AccessContract.Stopped.class);
        assertThat(revert.call()).hasValue(0);
        assertThat(revert.path()).containsExactly(Shop.ID, Depot.ID);
    }

    @Test
    void otherBuiltInContractsAndAttachmentsAreRefused() throws Exception {
        assertThat(revertOf(() -> harness.call(alice, new Shop.TakeKeys())).code())
                .isEqualTo("not-callable");
        assertThat(revertOf(() -> harness.call(alice, new Shop.Forward(Attachment.of(new Note("private")))))
                        .code())
                .isEqualTo("attachment-in-nested-call");
    }

    @Test
    void aCalleeThatTheLedgerLacksIsNamed() {
        ContractTestHarness alone = new ContractTestHarness(new Shop());

        assertThatIllegalStateException()
                .isThrownBy(() -> alone.call(alice, new Shop.Order(Task.COUNT, Handling.IGNORE)))
                .withMessageContaining("no contract with " + Depot.Work.class.getName());
    }
}
