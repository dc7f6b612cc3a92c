package org.tallystick.internal.common.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Statement;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Times are in milliseconds. Each call has a transaction of its own. */
class ActionTrackerTest {
    private static final String BLOCK = "block";
    private static final Bytes CARD = Bytes.utf8("card");
    private static final AccountId OFFICE = new AccountId(id("office"));
    private static final AccountId GOVERNORS = GovernanceContract.ACCOUNT;

    private final Map<Bytes, Bytes> state = new HashMap<>();
    private int transactions;

    private record Choice(long number, Instant validUntil, Optional<AccountId> submitter) implements Statement {}

    private static Hash id(String name) {
        return Sha256.hash(Bytes.utf8(name));
    }

    private static Decision prepared(String name, long time) {
        return new Decision(id(name), Instant.ofEpochMilli(time), List.of());
    }

    private static Statement endingAt(long time) {
        return new Choice(0, Instant.ofEpochMilli(time), Optional.empty());
    }

    private CallContext context(AccountId sender, Hash transaction, Optional<Decision> decision, long time) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "sender" -> sender;
            case "transactionId" -> transaction;
            case "decision" -> decision;
            case "timestamp" -> Instant.ofEpochMilli(time);
            case "get" -> Optional.ofNullable(state.get((Bytes) arguments[0]));
            case "put" -> state.put((Bytes) arguments[0], (Bytes) arguments[1]);
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
        return (CallContext) Proxy.newProxyInstance(
                SystemContext.class.getClassLoader(), new Class<?>[] {SystemContext.class}, handler);
    }

    private CallContext direct(long time) {
        return context(OFFICE, id("transaction " + transactions++), Optional.empty(), time);
    }

    private CallContext step(AccountId sender, Decision decision, long time) {
        return context(sender, id("transaction " + transactions++), Optional.of(decision), time);
    }

    private boolean isOvertaken(Decision order) {
        return ActionTracker.isOvertaken(step(OFFICE, order, 1_000), BLOCK, CARD);
    }

    private static void assertReverts(String code, ThrowingCallable call) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .extracting(ContractRevert::code)
                .isEqualTo(code);
    }

    @Test
    void anActOvertakesWhatWasPreparedInItsBlockOrBefore() {
        assertThat(isOvertaken(prepared("before any act", 0))).isFalse();

        direct(10).approvals().recordAction(BLOCK, CARD);

        assertThat(isOvertaken(prepared("earlier", 9))).isTrue();
        assertThat(isOvertaken(prepared("in the same block", 10))).isTrue();
        assertThat(isOvertaken(prepared("later", 11))).isFalse();
    }

    @Test
    void whatHasNotWaitedIsNeverOvertaken() {
        direct(10).approvals().recordAction(BLOCK, CARD);
        Decision immediate = prepared("proposal", 10);

        assertThat(ActionTracker.isOvertaken(direct(10), BLOCK, CARD)).isFalse();
        assertThat(ActionTracker.isOvertaken(
                        context(GOVERNORS, immediate.id(), Optional.of(immediate), 10), BLOCK, CARD))
                .isFalse();
    }

    @Test
    void theStepsOfAnOrderOvertakeOnlyOtherOrders() {
        Decision order = prepared("order", 10);
        step(OFFICE, order, 20).approvals().recordAction(BLOCK, CARD);
        step(OFFICE, order, 30).approvals().recordAction(BLOCK, CARD);

        assertThat(isOvertaken(order)).isFalse();
        assertThat(isOvertaken(prepared("other", 30))).isTrue();
    }

    @Test
    void anOrderHidesNoLaterActBehindItsOwn() {
        Decision order = prepared("order", 10);
        direct(15).approvals().recordAction(BLOCK, CARD);
        step(OFFICE, order, 20).approvals().recordAction(BLOCK, CARD);
        step(OFFICE, order, 30).approvals().recordAction(BLOCK, CARD);

        assertThat(isOvertaken(order)).isTrue();
    }

    @Test
    void eachKindAndSubjectHasOneRowOfItsOwn() {
        for (long time : List.of(10L, 20L)) {
            direct(time).approvals().recordAction("blockc", Bytes.utf8("ard"));
            direct(time).approvals().recordAction("card", Bytes.utf8(BLOCK));
            direct(time).approvals().recordAction(BLOCK, Bytes.EMPTY);
            direct(time).approvals().recordAction(BLOCK, Bytes.wrap(new byte[CallContext.MAX_KEY + 1]));
        }

        assertThat(isOvertaken(prepared("order", 0))).isFalse();
        assertThat(state.keySet()).hasSize(4).allMatch(key -> key.size() <= CallContext.MAX_KEY);
    }

    @Test
    void theGovernorsOverruleAnOrderButNoOfficeOverrulesThem() throws ContractRevert {
        ActionTracker.replace(direct(20), BLOCK, CARD);
        assertReverts("overtaken", () -> ActionTracker.replace(step(OFFICE, prepared("order", 10), 30), BLOCK, CARD));

        ActionTracker.replace(step(GOVERNORS, prepared("proposal", 10), 40), BLOCK, CARD);

        assertReverts(
                "overtaken", () -> ActionTracker.replace(step(OFFICE, prepared("next order", 35), 50), BLOCK, CARD));
    }

    @Test
    void noOfficeHidesAnActOfTheGovernorsBehindItsOwn() throws ContractRevert {
        ActionTracker.replace(step(GOVERNORS, prepared("newer", 15), 20), BLOCK, CARD);
        ActionTracker.replace(direct(30), BLOCK, CARD);
        ActionTracker.replace(direct(40), BLOCK, CARD);

        assertReverts(
                "overtaken", () -> ActionTracker.replace(step(GOVERNORS, prepared("older", 10), 50), BLOCK, CARD));
    }

    @Test
    void aStatementIsValidForFifteenMinutesAtMost() throws ContractRevert {
        long latest = 10 + ActionTracker.MAX_VALIDITY.toMillis();
        Statement endless = new Choice(0, Instant.MAX, Optional.empty());

        assertReverts("valid-too-long", () -> ActionTracker.replaceByStatement(direct(10), endless, BLOCK, CARD));
        assertReverts(
                "valid-too-long",
                () -> ActionTracker.replaceByStatement(direct(10), endingAt(latest + 1), BLOCK, CARD));
        ActionTracker.replaceByStatement(direct(10), endingAt(latest), BLOCK, CARD);
    }

    @Test
    void statementsRankByTheirEndsAndNotByTheirArrival() throws ContractRevert {
        ActionTracker.replaceByStatement(direct(10), endingAt(500), BLOCK, CARD);

        assertReverts("superseded", () -> ActionTracker.replaceByStatement(direct(20), endingAt(499), BLOCK, CARD));
        ActionTracker.replaceByStatement(direct(20), endingAt(499), BLOCK, Bytes.utf8("other card"));
        ActionTracker.replaceByStatement(direct(30), endingAt(500), BLOCK, CARD);
    }

    @Test
    void aRowThatTheContractHasOverwrittenIsNotTakenForNoAct() {
        direct(10).approvals().recordAction(BLOCK, CARD);
        state.replaceAll((key, value) -> Bytes.EMPTY);

        assertThatIllegalStateException().isThrownBy(() -> isOvertaken(prepared("order", 0)));
    }
}
