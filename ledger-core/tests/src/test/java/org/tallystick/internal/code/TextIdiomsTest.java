package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.samples.TextIdioms;
import org.tallystick.samples.TextIdioms.Excess;
import org.tallystick.samples.TextIdioms.Idiom;

/** Everyday code for text passes the check, and gives plain Java's results once it is loaded. */
@Tag("slow")
class TextIdiomsTest {
    private static final TextIdioms OWN = new TextIdioms();
    private static final ContractCode CODE = CodePackager.of(OWN);
    private static final Contract<?> LOADED = LoadedCode.load(CODE);
    private static final List<String> TEXTS = List.of(
            "",
            "école",
            " Straße, İzmir ; ΟΔΥΣΣΕΥΣ Москва 東京 😀\u2003",
            "0012",
            "-19.99",
            "2024-02-29",
            "camelCase12",
            "Ann.Lee+x@mail.example.org",
            "123e4567-e89b-12d3-a456-426614174000");

    private static Bytes ask(ExecutionLimiter limiter, Query<String> query) throws ContractRevert {
        return limiter.run(() -> LOADED.query(OWN.codec().encode(query), key -> Optional.empty()));
    }

    @ParameterizedTest
    @EnumSource
    void anIdiomGivesPlainJavasResultAndAlwaysTakesTheSameSteps(Idiom idiom) throws ContractRevert {
        for (String text : TEXTS) {
            TextIdioms.Apply query = new TextIdioms.Apply(idiom, text);
            ExecutionLimiter first = ExecutionLimiter.forQuery();
            ExecutionLimiter second = ExecutionLimiter.forQuery();

            assertThat(ask(first, query))
                    .as(text + " gives " + idiom.apply(text))
                    .isEqualTo(ask(second, query))
                    .isEqualTo(OWN.query(OWN.codec().encode(query), key -> Optional.empty()));
            assertThat(first.steps()).isEqualTo(second.steps());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "EXPONENT, digits",
        "SCALE, digits",
        "POWER, digits",
        "SHIFT, digits",
        "PRECISION, digits",
        "SQUARES, digits",
        "REPEAT, bytes",
        "WIDTH, bytes",
        "REPLACEMENT, more than",
        "IDENTITY, to a string",
        "FORMAT, use %s"
    })
    void anExcessAbortsTheCallAtTheAuthorsLine(Excess excess, String cause) {
        assertThatThrownBy(() -> ask(ExecutionLimiter.forQuery(), new TextIdioms.Exceed(excess)))
                .isInstanceOf(ExecutionLimitError.class)
                .hasMessageContainingAll(cause, "(TextIdioms.java:");
    }

    @Test
    void loggingRunsNoContractCodeAndPackagesNoLibrary() throws ContractRevert {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();
        ask(limiter, new TextIdioms.Apply(Idiom.LOGGING, "print"));
        List<String> lines = new ArrayList<>();
        limiter.logEntries().forEach(entry -> lines.add(entry.level() + " " + entry.message()));

        String name = "[" + TextIdioms.class.getName() + "] ";
        assertThat(lines)
                .containsExactly(
                        "TRACE " + name + "{a=Item[name=print, count=1]} <Secret> [1, 2]",
                        "DEBUG " + name + "sold print: java.lang.IllegalStateException: closed",
                        "DEBUG " + name + "2 1",
                        "DEBUG [shop] " + "x".repeat(493) + "...",
                        "INFO [System.out] sold print",
                        "WARNING [System.err] 1 of 0.21");
        assertThat(CODE.classes().keySet()).allMatch(type -> type.startsWith(TextIdioms.class.getName()));
    }
}
