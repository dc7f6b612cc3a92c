package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

class TrusteeKeysTest {
    private final SyntheticPollRecord record = new SyntheticPollRecord();
    private final Group group = Group.unmetered();

    private static void assertRejected(String json, PollFault fault) {
        assertThatThrownBy(() -> TrusteeKeys.check(Bytes.utf8(json))).hasFieldOrPropertyWithValue("fault", fault);
    }

    private String single(Bytes key, Bytes proved) {
        return "[\"Single\",{\"pok\":"
                + SigmaProof.read(group, proved, 1).orElseThrow().json(group) + ",\"public_key\":"
                + RecordJson.point(Words.at(key, 0)) + ",\"name\":\"server\"}]";
    }

    @Test
    void aSingleTrusteeIsNeededBesideAThreshold() throws RecordRejected {
        String json = "[" + single(record.keys.get(0), record.keys.get(0)) + "," + record.trusteesJson.substring(1);
        Bytes partial = record.decryption(1, 0);

        TrusteeKeys trustees = TrusteeKeys.check(Bytes.utf8(json));

        assertThat(List.of(trustees.size(), trustees.threshold())).containsExactly(4, 3);
        assertThat(trustees.weigh(record.decryptions(), Map.of(1, partial, 2, partial, 4, partial)))
                .hasSize(3);
        assertThatThrownBy(() -> trustees.weigh(record.decryptions(), Map.of(2, partial, 3, partial, 4, partial)))
                .hasFieldOrPropertyWithValue("fault", PollFault.TOO_FEW_DECRYPTIONS);
    }

    @Test
    void aKeyWithoutProofOfKnowledgeIsRejected() {
        assertRejected("[" + single(record.keys.get(0), record.keys.get(1)) + "]", PollFault.TRUSTEES);
    }

    @Test
    void everySignatureAndProofOfTheCeremonyIsChecked() {
        Matcher response = Pattern.compile("\"response\":\"(\\d+)").matcher(record.trusteesJson);
        int proofs = 0;
        for (; response.find(); proofs++) {
            assertRejected(record.trusteesJson.replace(response.group(1), "1"), PollFault.TRUSTEES);
        }
        assertThat(proofs).isEqualTo(3 * 5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"threshold\":2 | \"threshold\":1 | TRUSTEES",
                "\"threshold\":2 | \"threshold\":0 | TRUSTEES",
                "\"threshold\":2 | \"threshold\":4 | TRUSTEES",
                "size\\\":3 | size\\\":4 | TRUSTEES",
                "coefexps\\\": | coefexps\\\":  [],\\\"more\\\": | TRUSTEES",
                "\"signatures\":[ | \"signatures\":[{}, | MALFORMED",
                "Pedersen | Other | UNSUPPORTED"
            })
    void otherParametersThanTheSignedOnesAreRejected(String from, String to, PollFault fault) {
        assertRejected(record.trusteesJson.replace(from, to), fault);
    }
}
