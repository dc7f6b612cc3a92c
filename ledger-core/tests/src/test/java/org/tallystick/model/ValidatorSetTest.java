package org.tallystick.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.testkit.MockSigner;

/** Voting power, and its encodings. */
class ValidatorSetTest {
    private static Validator validator(int number) {
        return new Validator(
                "v" + number,
                MockSigner.numbered(number).publicKey(),
                new NodeId(MockSigner.numbered(100 + number).publicKey()));
    }

    private static ValidatorSet set(Long... powers) {
        return new ValidatorSet(
                0,
                IntStream.range(0, powers.length)
                        .mapToObj(ValidatorSetTest::validator)
                        .toList(),
                List.of(powers));
    }

    @Test
    void aQuorumIsTheLeastPowerAboveTwoThirds() {
        for (long power = 1; power < 20; power++) {
            ValidatorSet set = set(power, 1L);
            assertThat(3 * set.quorum()).isBetween(2 * set.totalPower() + 1, 2 * set.totalPower() + 3);
            assertThat(2 * set.quorum() - set.totalPower()).isGreaterThan(set.maxFaulty());
        }
    }

    @Test
    void countsForPeopleAssumeTheWorst() {
        assertThat(set(1L, 1L, 1L, 1L).toleratedCount()).isEqualTo(1);
        assertThat(set(1L, 1L, 1L, 1L).sufficientCount()).isEqualTo(3);
        assertThat(set(1L, 1L, 1L, 2L).toleratedCount()).isZero();
        assertThat(set(1L, 1L, 1L, 2L).sufficientCount()).isEqualTo(4);
    }

    @Test
    void powersAreBoundedSoThatSumsAreExactInADouble() {
        assertThat(3 * ValidatorSet.MAX_POWER * ValidatorSet.MAX_SIZE).isLessThan(1L << 53);
        assertThatIllegalArgumentException().isThrownBy(() -> set(0L));
        assertThatIllegalArgumentException().isThrownBy(() -> set(ValidatorSet.MAX_POWER + 1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ValidatorSet(0, List.of(validator(0)), List.of(1L, 1L)));
    }

    @Test
    void aGenesisKeepsItsPowersInBytesAndInText() throws MalformedException {
        Genesis genesis = Genesis.builder("weighted", "bft", Instant.EPOCH)
                .validator(validator(0), ValidatorSet.MAX_POWER)
                .validator(validator(1))
                .build();
        assertThat(GenesisCodec.decode(GenesisCodec.encode(genesis))).isEqualTo(genesis);
        assertThat(GenesisJson.parse(GenesisJson.print(genesis))).isEqualTo(genesis);
    }

    @Test
    void powersOfOneHaveOnlyTheFirstEncoding() {
        byte[] plain = encode(set(1L, 1L));
        byte[] weighted = encode(set(1L, 2L));
        assertThat(Arrays.copyOfRange(weighted, 1, plain.length)).isEqualTo(Arrays.copyOfRange(plain, 1, plain.length));

        weighted[weighted.length - 1] = 1;
        assertThatThrownBy(() -> ConfigCodec.readValidators(CanonicalReader.of(Bytes.wrap(weighted))))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("every power is 1");
    }

    private static byte[] encode(ValidatorSet set) {
        CanonicalWriter out = new CanonicalWriter(256);
        ConfigCodec.write(set, out);
        return out.toArray();
    }
}
