package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.contract.Contract;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/** Code that passes the check, and leaves the harm to the JDK or the library. The cases are in {@code Hostile.txt}. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileCodeTest {
    private static final Compiled COMPILED = Compiled.of(source());
    private static final ContractCode CODE = COMPILED.code("Hostile");
    private static final Contract<?> HOSTILE = LoadedCode.load(CODE);

    private static String source() {
        try (InputStream in = HostileCodeTest.class.getResourceAsStream("/code-samples/Hostile.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String ask(String name) throws Exception {
        Bytes query = Bytes.utf8("Ask\0" + name + "\0");
        Bytes answer =
                new ExecutionLimiter(ExecutionLimits.MAX).run(() -> HOSTILE.query(query, key -> Optional.empty()));
        return CanonicalReader.of(answer).string("answer", 200);
    }

    private static void assertStopped(String name, String reason) {
        assertThatExceptionOfType(ExecutionLimitError.class)
                .isThrownBy(() -> ask(name))
                .withMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sorted",
                "sortedByKey",
                "secondKey",
                "naturalOrder",
                "reverseOrder",
                "entriesByKey",
                "entriesByValue",
                "intoSet",
                "mappedIntoSet",
                "intoMap",
                "intoGroups"
            })
    @Tag("slow")
    void comparingLongTextsIsChargedByTheirSize(String name) {
        assertStopped(name, "steps");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "streamChain",
                "numberChain",
                "comparatorChain",
                "keyChain",
                "predicateChain",
                "collectorChain",
                "recordsInLists"
            })
    void aChainIsStoppedBeforeTheStackEnds(String name) {
        assertStopped(name, "chained streams, comparators or collections");
    }

    @ParameterizedTest
    @CsvSource({
        "forEach, steps",
        "lateSource, steps",
        "subList, steps",
        "subListChain, steps",
        "sizeOfView, steps",
        "manyEncodings, steps",
        "writer, bytes",
        "writerBytes, bytes",
        "longKey, bytes",
        "longValue, bytes",
        "joined, bytes",
        "caughtExceptions, bytes"
    })
    @Tag("slow")
    void workInsideAMemberIsCharged(String name, String limit) {
        assertStopped(name, limit);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "equalExceptions",
                "equalIterators",
                "equalLambdas",
                "equalArrays",
                "equalViews",
                "equalCollectors",
                "equalInLibraryRecord"
            })
    void equalsCannotShowWhichObjectsTheJvmShares(String name) {
        assertStopped(name, "which is not a value type");
    }

    @ParameterizedTest
    @CsvSource({
        "nameOfLambda, a reason must be a record",
        "tableOfHelper, must be registered in the constructor",
        "indexByHelper, only the contract that created a table",
        "printedByCodec, not class java.util"
    })
    void theLibraryKeepsAndShowsNothingForAContract(String name, String message) {
        assertThatRuntimeException().isThrownBy(() -> ask(name)).withMessageContaining(message);
    }

    /** The number was taken on Java 17. */
    @Test
    void sortingWithoutAnOrderGivesOneResult() throws Exception {
        assertThat(ask("noOrder")).isEqualTo("true 972680809");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"growingMap", "growingSet", "growingList", "pieces", "sortedChain", "manyParts", "searches"})
    void ordinaryWorkIsNotChargedForWhatItDoesNotTouch(String name) throws Exception {
        assertThat(ask(name)).isEqualTo("done");
    }

    @Test
    void replacedMembersMeanWhatTheyMeanInJava() throws Exception {
        assertThat(ask("meaning")).isEqualTo("b,a,dd,cc a,b,cc,dd dd,cc,b,a cc,dd,a,b dd,x,a 1:b;a 2:dd;cc b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"typesOfFunctions", "orderOfFields", "orderOfEntry"})
    void theImplementationOfTheJdkIsNotObservable(String name) throws Exception {
        assertThat(ask(name)).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"enumConstants", "identityInReason", "rangeOfConstant", "meaning"})
    void theFirstCallAfterARestartTakesTheSameStepsAsLaterOnes(String name) throws Exception {
        Contract<?> restarted = LoadedCode.load(CODE);
        Set<Long> steps = new TreeSet<>();
        for (int i = 0; i < 4; i++) {
            ExecutionLimiter limiter = ExecutionLimiter.forQuery();
            limiter.run(() -> restarted.query(Bytes.utf8("Ask\0" + name + "\0"), key -> Optional.empty()));
            steps.add(limiter.steps());
        }

        assertThat(steps).hasSize(1);
    }

    @Test
    void aRangeViewCannotBeAConstantButCanBeTakenInTheCall() throws Exception {
        assertThatRuntimeException()
                .isThrownBy(() -> COMPILED.code("RangeInConstant"))
                .withMessageContaining("take it in the call");
        assertThat(ask("rangeOfConstant")).isEqualTo("done");
    }
}
