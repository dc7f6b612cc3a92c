package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.model.Bytes;
import org.tallystick.samples.Hazards;
import org.tallystick.samples.Hazards.Hazard;

/** Loaded code ends, whatever it does. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InstrumentedCodeLimitsTest {
    private static final Hazards OWN = new Hazards();
    private static final Contract<?> LOADED = LoadedCode.load(CodePackager.of(OWN));

    private static Bytes ask(Hazard hazard) throws ContractRevert {
        return LOADED.query(OWN.codec().encode(new Hazards.Ask(hazard)), key -> Optional.empty());
    }

    private static Object decodeSlowly(long rounds) throws ContractRevert {
        return LOADED.decode(slow(rounds));
    }

    private static Bytes slow(long rounds) {
        return OWN.codec().encode(new Hazards.Slow(rounds));
    }

    @ParameterizedTest
    @CsvSource({
        "LOOP, steps",
        "LOOP_WITH_FINALLY_THAT_RETURNS, steps",
        "LOOP_THAT_CATCHES, steps",
        "LOOP_OVER_JDK_WORK, steps",
        "LOOP_OVER_EQUAL_RECORDS, steps",
        "HEAVY_COMPARATOR, steps",
        "HEAVY_COMPARATOR_OF_A_TREE, steps",
        "CONSTANT_COMPARATOR, steps",
        "STREAM_STAGES, steps",
        "COMPOSED_PREDICATE, steps",
        "COMPOSED_COLLECTOR, steps",
        "COMPARATOR_OF_CONSTANTS, calls",
        "RECURSION, calls",
        "RECURSION_THROUGH_A_STREAM, calls",
        "RECURSION_WITH_FINALLY, calls",
        "LIST_THAT_HOLDS_ITSELF, calls",
        "LIST_THAT_DOUBLES, steps",
        "RANGE, bytes",
        "HUGE_ARRAY, bytes",
        "NESTED_ARRAYS, bytes",
        "ARRAYS_BY_REFERENCE, bytes",
        "CAPACITY_BY_REFERENCE, bytes",
        "TEXT_THAT_DOUBLES, bytes",
        "BUILDER_THAT_DOUBLES, bytes",
        "COPIES, bytes",
        "EXCEPTIONS, bytes",
        "ENCODING, bytes",
        "REASON, bytes"
    })
    @Tag("slow")
    void stopsAndNamesTheLimitAndTheLine(Hazard hazard, String limit) {
        ExecutionLimiter limiter =
                new ExecutionLimiter(new ExecutionLimits(5_000_000, 8 << 20, ExecutionLimits.MAX.depth()));

        assertThatExceptionOfType(ExecutionLimitError.class)
                .isThrownBy(() -> limiter.run(() -> ask(hazard)))
                .withMessageMatching("an execution limit error: the code \\w+ more than [\\d,]+ " + limit
                        + "[^(]* \\(Hazards.java:\\d+\\)");
    }

    @Test
    void aStopThatTheWorkSwallowsIsThrownAgain() {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();

        assertThatExceptionOfType(ExecutionLimitError.class)
                .isThrownBy(() -> limiter.run(
                        () -> catchThrowableOfType(ExecutionLimitError.class, () -> ask(Hazard.RECURSION))));
        assertThatExceptionOfType(ExecutionLimitError.class).isThrownBy(() -> limiter.run(() -> decodeSlowly(0)));
    }

    @Test
    void loadedCodeDoesNotRunOutsideAScopeOrAfterOne() throws Exception {
        ExecutionLimiter.forQuery().run(() -> decodeSlowly(0));

        assertThatExceptionOfType(ExecutionLimitError.class)
                .isThrownBy(() -> decodeSlowly(0))
                .withMessageContaining("outside a transaction or query");
    }

    @Test
    void aScopeInsideAnotherLeavesTheOuterOneInPlace() throws Exception {
        ExecutionLimiter outer = ExecutionLimiter.forQuery();
        outer.run(() -> {
            ExecutionLimiter.forQuery().run(() -> decodeSlowly(1_000));
            assertThat(outer.steps()).isZero();
            return decodeSlowly(1_000);
        });

        assertThat(outer.steps()).isBetween(5_000L, 20_000L);
    }

    @Test
    void anEnumMapIsChargedForEveryConstantOfItsClass() {
        assertThat(ExecutionLimiter.forQuery().shallowSize(Hazard.class)).isEqualTo(8L * Hazard.values().length);
    }

    @Test
    void returningGivesTheDepthBack() throws Exception {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();
        for (int i = 0; i < 2 * ExecutionLimits.MAX.depth(); i++) {
            limiter.run(() -> decodeSlowly(1));
        }

        assertThat(limiter.depth()).isZero();
    }
}
