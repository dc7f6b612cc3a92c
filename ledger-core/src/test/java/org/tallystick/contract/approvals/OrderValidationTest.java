package org.tallystick.contract.approvals;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.model.Bytes;

class OrderValidationTest {
    @ParameterizedTest
    @ValueSource(strings = {"accounts", "approvals", "batch", "governance", "registry"})
    void anOfficeNeitherGetsKeysNorNestsCalls(String contract) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Step(List.of(new Part(contract, Bytes.EMPTY))))
                .withMessageContaining(contract);
    }

    @Test
    void stepsAndOrdersAreNeitherEmptyNorEndless() {
        Part part = new Part("till", Bytes.EMPTY);

        assertThatIllegalArgumentException().isThrownBy(() -> new Step(List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new Step(Collections.nCopies(33, part)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Step(List.of(new Part("till", Bytes.utf8("x".repeat(65_536))))));
        assertThatIllegalArgumentException().isThrownBy(() -> ApprovalsContract.hashOf(List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OrderValidation.requireStepCount(ApprovalsContract.MAX_STEPS + 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "for Mrs Jansen", "<b>", "café"})
    void aKindIsNoProse(String kind) {
        assertThatIllegalArgumentException().isThrownBy(() -> OrderValidation.requireKind(kind));
    }

    @Test
    void anOfficeHasRolesAndAScope() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Office("", "delft"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Office("officer", "delft", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> new Office("officer", "delft/"));
    }
}
