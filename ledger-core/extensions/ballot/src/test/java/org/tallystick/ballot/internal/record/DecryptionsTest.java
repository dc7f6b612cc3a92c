package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class DecryptionsTest {
    private final SyntheticPollRecord record = new SyntheticPollRecord();

    private List<Decryptions.Weighted> ofFirstAndThird(int errorOfFirst) {
        return record.decryptions()
                .interpolate(List.of(1, 3), List.of(record.decryption(1, errorOfFirst), record.decryption(3, 0)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 4, 8, 9, 10})
    void aUnanimousCountIsFoundAndNoOtherIsGiven(int turnout) {
        record.vote(0, 1, turnout);
        Decryptions decryptions = record.decryptions();
        List<Decryptions.Weighted> parts = ofFirstAndThird(0);
        long all = turnout;

        assertThat(decryptions.counts(parts, all)).contains(List.of(0L, 0L, all));
        assertThat(decryptions.counts(parts, all - 1)).isEmpty();
        assertThat(decryptions.yieldCounts(parts, List.of(0L, 0L, all))).isTrue();
        assertThat(decryptions.yieldCounts(parts, List.of(0L, 1L, all))).isFalse();
        assertThat(decryptions.yieldCounts(parts, List.of(0L, 0L))).isFalse();
    }

    @Test
    void aWrongFactorCanBeProvedButGivesNoCounts() {
        Decryptions decryptions = record.vote(0, 0, 1).decryptions();

        assertThat(decryptions.isProved(record.keys.get(0), record.decryption(1, 5)))
                .isTrue();
        assertThat(decryptions.counts(ofFirstAndThird(5), 1)).isEmpty();
        assertThat(decryptions.yieldCounts(ofFirstAndThird(5), List.of(0L, 1L, 0L)))
                .isFalse();
    }

    @Test
    void onlyRightFactorsHaveAProofOfTheirClaim() {
        Decryptions decryptions = record.vote(0, 0, 1).decryptions();
        Bytes key = record.keys.get(0);

        assertThat(decryptions.isSound(key, record.message(1, 0))).isTrue();
        for (Bytes other : List.of(record.message(1, 5), record.message(2, 0), record.decryption(1, 0), Bytes.EMPTY)) {
            assertThat(decryptions.isSound(key, other)).isFalse();
        }
    }

    @Test
    void everyWordOfADecryptionIsChecked() {
        Decryptions decryptions = record.vote(0, 0, 1).decryptions();
        Bytes decryption = record.decryption(1, 0);
        for (int index = 0; index < 3 * Decryptions.WORDS; index++) {
            List<Bytes> words = Words.split(decryption);
            words.set(index, Hash.ZERO.toBytes()); // as a point it has the order 4

            assertThat(decryptions.isProved(record.keys.get(0), Words.join(words)))
                    .isFalse();
        }
        assertThat(decryptions.isProved(record.keys.get(0), decryption.slice(0, 6 * Words.SIZE)))
                .isFalse();
    }
}
