package org.tallystick.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.relay.DeliveryOutcome.Kind;

class DeliveryOutcomeTest {
    private static Kind kindOf(SubmitResult result) {
        return DeliveryOutcome.of(result, Map.of()).kind();
    }

    private static Kind kindOf(Outcome outcome) {
        Bytes salt = Bytes.wrap(new byte[Receipt.SALT_SIZE]);
        return kindOf(new SubmitResult.Final(new Receipt(Hash.ZERO, 1, 0, outcome, 0, List.of(), salt)));
    }

    @ParameterizedTest
    @CsvSource({
        "bridge, AlreadyAccepted, REDUNDANT",
        "inbox,  AlreadyAccepted, REJECTED",
        "bridge, ClientFrozen,    BLOCKED",
        "bridge, OtherOrigin,     REJECTED",
        "access, Stopped,         BLOCKED",
        "inbox,  index-not-ready, BLOCKED",
        "access, MissingRole,     REJECTED"
    })
    void aRevertBlocksOnlyIfEveryEventWouldMeetIt(String contract, String code, Kind expected) {
        assertThat(kindOf(new Outcome.Reverted(new ContractId(contract), code, Bytes.EMPTY)))
                .isEqualTo(expected);
    }

    @Test
    void anUnknownOutcomeIsNeitherDeliveredNorTheEventsFault() {
        assertThat(kindOf(new SubmitResult.Indeterminate(Hash.ZERO, "closed"))).isEqualTo(Kind.BLOCKED);
        assertThat(kindOf(new SubmitResult.Rejected(new Rejection(Rejection.Reason.QUOTA_EXCEEDED, ""))))
                .isEqualTo(Kind.BLOCKED);
        assertThat(kindOf(new SubmitResult.Rejected(new Rejection(Rejection.Reason.BAD_CALL, ""))))
                .isEqualTo(Kind.REJECTED);
        assertThat(kindOf(new Outcome.Failed(Outcome.Cause.EXCEPTION))).isEqualTo(Kind.REJECTED);
    }
}
