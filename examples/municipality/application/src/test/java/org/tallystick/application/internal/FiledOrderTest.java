package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class FiledOrderTest {
    private static final List<ApprovalsContract.Step> STEPS = List.of(step("first"), step("second"));
    private static final FiledOrder ORDER = new FiledOrder(
            new ApprovalsContract.PrepareOrder(
                    new ApprovalsContract.Office("officer", "town"),
                    "kind",
                    ApprovalsContract.hashOf(STEPS),
                    2,
                    Instant.EPOCH,
                    1,
                    Instant.EPOCH,
                    Optional.empty()),
            new AccountId(Hash.ZERO));

    private static ApprovalsContract.Step step(String call) {
        return new ApprovalsContract.Step(List.of(new BatchContract.Part("token", Bytes.utf8(call))));
    }

    @Test
    void onlyTheSignedStepsAreRead() {
        assertThat(ORDER.steps(FiledOrder.encode(STEPS))).contains(STEPS);
        assertThat(ORDER.steps(FiledOrder.encode(List.of(step("first"), step("other")))))
                .isEmpty();
    }

    @Test
    void aFileThatIsCutOrCorruptAnywhereHasNoSteps() {
        Bytes file = FiledOrder.encode(STEPS);
        for (int place = 0; place < file.size(); place++) {
            byte[] corrupt = file.toArray();
            corrupt[place] ^= (byte) 0x81;
            assertThat(ORDER.steps(Bytes.wrap(corrupt))).isEmpty();
            assertThat(ORDER.steps(file.slice(0, place))).isEmpty();
        }
    }
}
