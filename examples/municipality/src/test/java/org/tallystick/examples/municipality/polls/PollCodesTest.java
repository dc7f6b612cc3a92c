package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.polls.RollFile.RollEntry;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PollCodesTest {
    private static final Hash ONE = Sha256.hash(Bytes.utf8("one"));
    private static final Hash TWO = Sha256.hash(Bytes.utf8("two"));
    private static final RollEntry FIRST = new RollEntry(1, "", "A", "B");
    private static final RollEntry SECOND = new RollEntry(2, "", "A", "B");

    private static PollCodes codes(Hash seed, Hash salt) {
        return new PollCodes("abcdefghijkmno", seed, new RollFile(salt, List.of(FIRST, SECOND), new TreeMap<>()));
    }

    @Test
    void aCodeNeedsSeedSaltAndNumber() {
        PollCodes codes = codes(ONE, TWO);
        assertThat(codes.codeOf(FIRST))
                .isEqualTo(codes(ONE, TWO).codeOf(FIRST))
                .isNotIn(
                        codes(TWO, TWO).codeOf(FIRST),
                        codes(ONE, ONE).codeOf(FIRST),
                        codes.codeOf(SECOND),
                        codes.spare(1));
    }
}
