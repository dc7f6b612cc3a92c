package org.tallystick.contract.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.internal.common.crypto.ed25519.Ed25519Equation;
import org.tallystick.internal.common.crypto.ed25519.SignatureEquation;
import org.tallystick.model.Bytes;

/** The prices are in receipts, so they never change; and they bound the processor time of a block. */
class GroupPricesTest {
    private static final int SIGNATURE_UNITS = 500;
    private static final int SAMPLE_UNITS = 10_000;
    private static final int MAX_SAMPLES = 1_000;

    private static final Group FREE = Group.unmetered();
    private static final Bytes WIDE = Bytes.fromHex("9c3b71aa5e0d42f7c1".repeat(7));
    private static final Scalar X = FREE.reduce(WIDE);
    private static final String DIGITS = FREE.decimal(X);
    private static final Element COMPUTED = FREE.multiply(FREE.generator(), X);
    private static final Bytes ENCODING = FREE.encode(COMPUTED);
    private static final Element DECODED = FREE.element(ENCODING).orElseThrow();

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

    record Operation(String name, long units, Function<Group, Object> work) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Operation> operations() {
        return List.of(
                new Operation("element", 800, group -> group.element(ENCODING)),
                new Operation("element, refused", 800, group -> group.element(Bytes.EMPTY)),
                new Operation("encode", 110, group -> group.encode(COMPUTED)),
                new Operation("encode, ten", 200, group -> group.encode(ten(COMPUTED))),
                new Operation("add", 10, group -> group.add(COMPUTED, DECODED)),
                new Operation("subtract", 10, group -> group.subtract(COMPUTED, DECODED)),
                new Operation("multiply, generator", 300, group -> group.multiply(group.generator(), X)),
                new Operation("multiply, decoded", 300, group -> group.multiply(DECODED, X)),
                new Operation("multiply, computed", 750, group -> group.multiply(COMPUTED, X)),
                new Operation("combine, two", 450, group -> group.combine(group.generator(), X, DECODED, X)),
                new Operation("combine, three", 1_050, group -> group.combine(DECODED, X, DECODED, X, COMPUTED, X)),
                new Operation("combine, ten", 1_650, group -> group.combine(ten(DECODED), ten(X))),
                new Operation("combine, ten computed", 6_150, group -> group.combine(ten(COMPUTED), ten(X))),
                new Operation("accumulate", 1_200, group -> group.accumulate(ten(ENCODING), ten(COMPUTED))),
                new Operation("scalar, bytes", 10, group -> group.scalar(X.toBytes())),
                new Operation("scalar, number", 10, group -> group.scalar(-1)),
                new Operation("reduce", 10, group -> group.reduce(WIDE)),
                new Operation("decimal", 10, group -> group.decimal(X)),
                new Operation("parseDecimal", 10, group -> group.parseDecimal(DIGITS)),
                new Operation("add, scalars", 10, group -> group.add(X, X)),
                new Operation("subtract, scalars", 10, group -> group.subtract(X, X)),
                new Operation("multiply, scalars", 10, group -> group.multiply(X, X)),
                new Operation("negate", 10, group -> group.negate(X)),
                new Operation("invert", 300, group -> group.invert(X)));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void anOperationCostsTheSameEachTime(Operation operation) {
        AtomicLong used = new AtomicLong();
        Group group = Group.metered(used::addAndGet);

        for (int times = 1; times <= 3; times++) {
            var unused = operation.work().apply(group);
            assertThat(used).hasValue(times * operation.units());
        }
    }

    @Test
    void onlyTheTwoConstantsHaveNoPrice() {
        List<String> priced = operations().stream()
                .map(operation -> operation.name().split(",", -1)[0])
                .toList();

        assertThat(Stream.of(Group.class.getDeclaredMethods())
                        .filter(method -> method.getModifiers() == Modifier.PUBLIC)
                        .map(Method::getName)
                        .filter(name -> !priced.contains(name)))
                .containsExactlyInAnyOrder("generator", "identity");
    }

    @Test
    void aListThatCannotBePaidForIsNotRead() {
        Group broke = Group.metered(units -> {
            throw new IllegalStateException("no units");
        });
        List<Element> elements = Collections.nCopies(Integer.MAX_VALUE, COMPUTED);

        assertThatIllegalStateException().isThrownBy(() -> broke.encode(elements));
        assertThatIllegalStateException()
                .isThrownBy(() -> broke.combine(elements, Collections.nCopies(Integer.MAX_VALUE, X)));
        assertThatIllegalStateException()
                .isThrownBy(() -> broke.accumulate(Collections.nCopies(Integer.MAX_VALUE, ENCODING), elements));
    }

    /**
     * Ensures that a block's resource units bound its execution time on every machine, for any operation. The two are measured
     * alternately in CPU time. One may be JIT-compiled first, so sampling continues until the bound holds.
     */
    @ParameterizedTest
    @MethodSource("operations")
    void aUnitBuysAboutAsMuchTimeAsWithSignatures(Operation operation) {
        Ed25519Equation equation = new Ed25519Equation(0, 0, new Random(1));
        String base = "58" + "66".repeat(31);
        SignatureEquation claim = new SignatureEquation(
                Bytes.fromHex(base),
                WIDE,
                Bytes.fromHex(base + WIDE.slice(0, 31).toHex() + "01"));
        Operation signature = new Operation("verify", SIGNATURE_UNITS, group -> equation.holds(claim));

        double ratio = Double.POSITIVE_INFINITY;
        for (int sample = 0; sample < MAX_SAMPLES && ratio > 3; sample++) {
            ratio = nanosForAUnit(operation) / nanosForAUnit(signature);
        }
        assertThat(ratio).isLessThanOrEqualTo(3);
    }

    private double nanosForAUnit(Operation operation) {
        long start = threads.getCurrentThreadCpuTime();
        long used = 0;
        while (used < SAMPLE_UNITS) {
            var unused = operation.work().apply(FREE);
            used += operation.units();
        }
        return (threads.getCurrentThreadCpuTime() - start + 1.0) / used;
    }

    private static <T> List<T> ten(T item) {
        return Collections.nCopies(10, item);
    }
}
