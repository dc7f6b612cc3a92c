package org.tallystick.gateway.internal.response;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.response.Documents.LaneState;
import org.tallystick.gateway.internal.response.Documents.NamedRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

class ResponseJsonTest {
    @Test
    void longNumbersAndIdsAreStringsAndAbsentMembersAreLeftOut() {
        NamedRecord call =
                new NamedRecord(new ContractId("token"), "Issue", Optional.empty(), Optional.of(Bytes.fromHex("01ff")));

        assertThat(ResponseJson.text(call))
                .isEqualTo("{\"contract\":\"token\",\"name\":\"Issue\",\"encoded\":\"01ff\"}");
        assertThat(ResponseJson.text(new LaneState(1, 2, Instant.EPOCH, 3)))
                .isEqualTo(
                        "{\"lane\":1,\"sequence\":\"2\",\"validUntil\":\"1970-01-01T00:00:00.000Z\",\"resourceLimit\":\"3\"}");
    }
}
