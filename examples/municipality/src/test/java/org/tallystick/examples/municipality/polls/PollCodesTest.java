package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PollCodesTest {
    private static final Hash ONE = Sha256.hash(Bytes.utf8("one"));
    private static final Hash TWO = Sha256.hash(Bytes.utf8("two"));

    private static String code(Hash seed, Hash salt, int number) {
        List<ListedVoter> voters = List.of(new ListedVoter(1, "A", "B"), new ListedVoter(2, "A", "B"));
        return new PollCodes("abcdefghijkmno", seed, new RollFile(salt, voters))
                .letter(number)
                .code();
    }

    @Test
    void aCodeNeedsSeedSaltAndNumber() {
        assertThat(code(ONE, TWO, 1))
                .isEqualTo(code(ONE, TWO, 1))
                .isNotIn(code(TWO, TWO, 1), code(ONE, ONE, 1), code(ONE, TWO, 2));
    }
}
