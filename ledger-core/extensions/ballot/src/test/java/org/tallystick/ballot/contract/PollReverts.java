package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.tallystick.ballot.contract.PollRecords.Invalid;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.ContractTestHarness;

/** What the tests of the contract's rules have in common. */
public final class PollReverts {
    private static final BigInteger PRIME = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

    private PollReverts() {}

    static ContractRevert revertOf(ThrowingCallable call) {
        return assertThatExceptionOfType(ContractRevert.class).isThrownBy(call).actual();
    }

    static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThat(revertOf(call).reason()).contains(reason);
    }

    static void assertReverts(PollFault fault, ThrowingCallable call) {
        assertReverts(new Invalid(fault), call);
    }

    /** A point plus the one of order two: (-x, -y). */
    public static Bytes outsideGroup(Bytes point) {
        BigInteger word = new BigInteger(1, point.toArray());
        BigInteger y = PRIME.subtract(word.clearBit(255));
        return word(word.testBit(255) ? y : y.setBit(255));
    }

    public static Bytes word(BigInteger value) {
        return Bytes.fromHex("%064x".formatted(value));
    }

    public static Bytes withWord(Bytes message, int index, UnaryOperator<Bytes> change) {
        List<Bytes> words = Words.split(message);
        words.set(index, change.apply(words.get(index)));
        return Words.join(words);
    }

    static void stop(ContractTestHarness harness, Duration time) throws ContractRevert {
        harness.decide(new AccessContract.Stop(
                new AccessContract.Veto("poll", ""),
                new AccessContract.Halt("", "leak", harness.now().plus(time))));
    }
}
