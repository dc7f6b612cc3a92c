package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

class SystemCallContextTest {
    private final StateOverlay state = new StateOverlay(key -> null);

    private ContractCallContext contextOf(ContractId contract) {
        Transaction call = Transaction.builder(Hash.ZERO, contract.account())
                .laneAndSequence(0, 0)
                .validUntil(Instant.EPOCH)
                .call(contract, Bytes.EMPTY)
                .build();
        ResourceMeter meter = new ResourceMeter(1_000_000);
        return ContractCallContext.of(
                new TransactionScope(ContractSet.NONE, Hash.ZERO, call, null, 0, meter, new StateKeys.Hasher()), state);
    }

    private ContractCallContext calledBy(ContractCallContext caller, ContractId callee) {
        return caller.nested(callee, state, caller.self(), caller.log());
    }

    @Test
    void onlyABuiltInContractGetsOneWhoeverCallsIt() {
        ContractCallContext application = contextOf(ProbeContract.ID);
        ContractCallContext builtIn = contextOf(TokenContract.ID);

        assertThat(List.of(builtIn, calledBy(application, TokenContract.ID)))
                .hasOnlyElementsOfType(SystemContext.class);
        assertThat(List.of(application, calledBy(builtIn, ProbeContract.ID)))
                .doesNotHaveAnyElementsOfTypes(SystemContext.class);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"MOVE_TOKENS", "SET_ACCOUNT"})
    void aBuiltInContractCannotUseThePrivilegeOfAnother(ProbeContract.Operation operation) {
        SystemContext token = (SystemContext) contextOf(TokenContract.ID);

        assertThatIllegalStateException()
                .isThrownBy(() -> new ProbeContract().escalate(operation, token))
                .withMessageStartingWith("only ");
    }

    @Test
    void onlyTheAccountsContractChangesKeys() {
        SystemContext token = (SystemContext) contextOf(TokenContract.ID);

        assertThatIllegalStateException()
                .isThrownBy(() -> token.setAccount(token.sender(), null))
                .withMessage("only the contract accounts may change accounts");
    }
}
