package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.EthereumAttempts.Attempt;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class EthereumAttemptsTest {
    @Test
    void keepsTheNewestHashesAndReadsWhatItWrites() throws MalformedException {
        EthereumAttempts attempts = new EthereumAttempts(attempt(0), List.of(), true);
        for (int number = 1; number <= 40; number++) {
            attempts = attempts.replacedBy(attempt(number));
        }

        assertThat(attempts.seenInBlock()).isFalse();
        assertThat(attempts.hashes())
                .hasSize(32)
                .startsWith(attempt(40).hash())
                .endsWith(attempt(9).hash());
        assertThat(EthereumAttempts.read(attempts.mined().toBytes())).isEqualTo(attempts.mined());
    }

    private static Attempt attempt(int number) {
        EthereumKey.Fees fees = new EthereumKey.Fees(30_000, BigInteger.ZERO, BigInteger.TWO.pow(79));
        return new Attempt(
                1, Bytes.wrap(new byte[20]), 7, fees, Instant.ofEpochMilli(number), Bytes.utf8("#" + number));
    }
}
