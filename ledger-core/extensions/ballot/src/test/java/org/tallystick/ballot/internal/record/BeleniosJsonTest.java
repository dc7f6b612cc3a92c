package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.model.Hash;

class BeleniosJsonTest {
    @Test
    void textsEscapeOnlyQuotesAndBackslashes() {
        assertThat(RecordJson.string("a \"b\" \\ / é")).isEqualTo("\"a \\\"b\\\" \\\\ / é\"");
        assertThatThrownBy(() -> RecordJson.string("a\tb")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void hashesAreInBase64WithoutPadding() {
        for (int i = 0; i < 100; i++) {
            Hash hash = RecordJson.hash("text " + i);

            assertThat(RecordJson.base64(hash))
                    .isEqualTo(Base64.getEncoder().withoutPadding().encodeToString(hash.toArray()));
        }
    }

    @Test
    void countsAreGroupedByQuestion() {
        List<Question> questions =
                List.of(new Question("?", List.of("a"), 1, 1, true), new Question("?", List.of("a"), 0, 1, false));

        assertThat(RecordJson.result(questions, List.of(1L, 2L, 3L))).isEqualTo("{\"result\":[[1,2],[3]]}");
    }
}
