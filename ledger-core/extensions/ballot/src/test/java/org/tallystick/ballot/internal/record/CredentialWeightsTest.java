package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.model.Bytes;

class CredentialWeightsTest {
    private static Map<Bytes, Long> check(String list) throws RecordRejected, IOException {
        String json = list.replace("@", SyntheticPollRecord.credential(0).toHex())
                .replace("#", SyntheticPollRecord.credential(1).toHex())
                .replace("%", "0".repeat(64)) // a point of order 4
                .replace("&", "0".repeat(63) + "1"); // the identity
        return CredentialWeights.check(Bytes.utf8(json), new CheckQueue(Runnable::run, 0));
    }

    @Test
    void aCredentialWithoutAWeightCountsOnce() throws Exception {
        assertThat(check("[\"@\",\"#,30\"]").values()).containsExactly(1L, 30L);
        assertThat(check("[]")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[\"@\",\"@,2\"] | CREDENTIAL_LIST",
                "[\"@\",\"%\"] | CREDENTIAL_LIST",
                "[\"&\"] | CREDENTIAL_LIST",
                "[\"@\",] | MALFORMED",
                "[\"@\" | MALFORMED",
                "[\"@\"]\"#\"] | MALFORMED",
                "[\"@,-1\"] | MALFORMED",
                "[\"@,01\"] | MALFORMED",
                "[ | MALFORMED",
                "[\"@,1000000000\",\"#\"] | TOO_LARGE"
            })
    void aFalseListIsRejected(String list, PollFault fault) {
        assertThatThrownBy(() -> check(list)).hasFieldOrPropertyWithValue("fault", fault);
    }
}
