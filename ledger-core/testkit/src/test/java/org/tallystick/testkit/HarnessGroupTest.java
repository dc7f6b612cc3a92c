package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Outcome;

/** Checked and loaded code can use the group, and cannot use it without paying. */
class HarnessGroupTest {
    private static final Group GROUP = Group.unmetered();

    private final ContractTestHarness harness = new ContractTestHarness(new Schnorr());
    private final AccountId sender = harness.account("sender");

    /** Verifies proofs of knowledge of a discrete logarithm. */
    public static final class Schnorr extends RecordContract {
        public record Prove(
                @MaxBytes(Group.SIZE) Bytes key,
                @MaxBytes(Group.SIZE) Bytes challenge,
                @MaxBytes(Group.SIZE) Bytes response)
                implements Call<Boolean> {}

        public record Inspect(@MaxBytes(Group.SIZE) Bytes encoding, int times) implements Call<Void> {}

        public Schnorr() {
            super("schnorr", 1);
            call(Prove.class, Schnorr::prove);
            voidCall(Inspect.class, Schnorr::inspect);
        }

        private static boolean prove(Prove proof, CallContext context) {
            Group group = context.group();
            Element key = group.element(proof.key()).orElseThrow();
            Scalar challenge = group.scalar(proof.challenge()).orElseThrow();
            Scalar response = group.scalar(proof.response()).orElseThrow();
            Element commitment = group.combine(group.generator(), response, key, challenge);
            return !key.isIdentity() && challenge.equals(challengeOf(group, key, commitment));
        }

        static Scalar challengeOf(Group group, Element key, Element commitment) {
            List<Bytes> encodings = group.encode(List.of(key, commitment));
            String text = encodings.get(0).toHex() + encodings.get(1).toHex();
            return group.reduce(Sha256.hash(Bytes.utf8(text)).toBytes());
        }

        private static void inspect(Inspect call, CallContext context) {
            for (int i = 0; i < call.times(); i++) {
                try {
                    context.group().element(call.encoding());
                } catch (RuntimeException e) {
                    return;
                }
            }
        }
    }

    /** Tries each way to compute without a price. */
    public static final class FreeRider extends RecordContract {
        public record Ride() implements Call<String> {}

        public FreeRider() {
            super("rider", 1);
            call(Ride.class, (ride, context) -> {
                Element element = Group.unmetered().generator();
                Scalar scalar = Group.metered(null).scalar(1);
                String digits = scalar.toString();
                return digits + element.toString() + element.hashCode();
            });
        }
    }

    /** Compares elements 400,000 times, which costs no resource units. */
    public static final class Comparer extends RecordContract {
        public record Compare(int way) implements Call<Boolean> {}

        public Comparer() {
            super("comparer", 1);
            call(Compare.class, (compare, context) -> {
                Element one = context.group().generator();
                Element other = context.group().identity();
                List<Element> others = List.of(other, other, other, other, other, other, other, other, other, other);
                boolean found = false;
                for (int i = 0; i < 400_000; i += compare.way() == 0 ? 10 : 1) {
                    found |= switch (compare.way()) {
                        case 0 -> others.contains(one);
                        case 1 -> one.equals(other);
                        default -> one.isIdentity();
                    };
                }
                return found;
            });
        }
    }

    @Test
    void theExecutionLimiterMetersComparisons() {
        ContractTestHarness comparing = new ContractTestHarness(new Comparer());
        for (int way = 0; way < 3; way++) {
            Comparer.Compare compare = new Comparer.Compare(way);
            assertThatThrownBy(() -> comparing.call(comparing.account("way " + compare.way()), compare))
                    .hasStackTraceContaining("steps");
        }
    }

    @Test
    void aContractVerifiesAProof() throws ContractRevert {
        Scalar secret = GROUP.scalar(1234);
        Scalar nonce = GROUP.scalar(5678);
        Element key = GROUP.multiply(GROUP.generator(), secret);
        Scalar challenge = Schnorr.challengeOf(GROUP, key, GROUP.multiply(GROUP.generator(), nonce));
        Scalar response = GROUP.subtract(nonce, GROUP.multiply(secret, challenge));

        assertThat(harness.call(sender, new Schnorr.Prove(GROUP.encode(key), challenge.toBytes(), response.toBytes())))
                .isTrue();
        assertThat(harness.call(sender, new Schnorr.Prove(GROUP.encode(key), challenge.toBytes(), nonce.toBytes())))
                .isFalse();
    }

    @Test
    void theReceiptHasThePrices() throws ContractRevert {
        harness.call(sender, new Schnorr.Inspect(Bytes.EMPTY, 0));
        long without = harness.receipt().resourcesUsed();
        harness.call(sender, new Schnorr.Inspect(Bytes.EMPTY, 7));

        assertThat(harness.receipt().resourcesUsed() - without)
                .as("seven decodings, and the steps of the loop")
                .isBetween(7L * Group.DECODE_UNITS, 7L * (Group.DECODE_UNITS + 5));
    }

    @Test
    void theLimitEndsACallThatCatchesIt() {
        assertThatThrownBy(() -> harness.call(sender, new Schnorr.Inspect(Bytes.EMPTY, Integer.MAX_VALUE)));

        assertThat(harness.receipt().outcome()).isEqualTo(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
    }

    @Test
    void codeThatWouldComputeWithoutPayingIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ContractTestHarness(new FreeRider()))
                .withMessageContainingAll("unmetered", ".metered", "context.group()", "Element", "Scalar", "hashCode");
    }
}
