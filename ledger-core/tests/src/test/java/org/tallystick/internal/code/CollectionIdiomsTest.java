package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.contract.Contract;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;

/**
 * Maps, sets, streams, dates and string conversion in contract code. {@code CollectionIdioms.txt} has declarations, and then sections
 * with a method body on each line, after the expected result or error if plain Java does not give it.
 */
@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CollectionIdiomsTest {
    private static final List<String> SECTIONS = List.of(source().split("\n=== ", -1));
    static final List<Idiom> IDIOMS = parse();
    static final Compiled COMPILED = Compiled.of(SECTIONS.get(0) + contractSource());
    private static final Contract<?> LOADED = LoadedCode.load(COMPILED.code("Idioms"));
    private static final ClassLoader PLAIN = new ClassLoader(CollectionIdiomsTest.class.getClassLoader()) {
        @Override
        protected Class<?> findClass(String name) {
            byte[] file =
                    COMPILED.entries().get(name.replace('.', '/') + ".class").toArray();
            return defineClass(name, file, 0, file.length);
        }
    };

    record Idiom(int number, String section, String expected, String body) {
        @Override
        public String toString() {
            return body;
        }
    }

    @ParameterizedTest
    @MethodSource("ordinary")
    void givesWhatPlainJavaGives(Idiom idiom) throws Throwable {
        assertThat(onNode(idiom, ExecutionLimiter.forQuery())).isEqualTo(inPlainJava(idiom));
    }

    @ParameterizedTest
    @MethodSource("throwing")
    void throwsWhatPlainJavaThrows(Idiom idiom) {
        Throwable expected = catchThrowable(() -> inPlainJava(idiom));

        assertThatRuntimeException()
                .isThrownBy(() -> onNode(idiom, ExecutionLimiter.forQuery()))
                .isExactlyInstanceOf(expected.getClass());
    }

    @ParameterizedTest
    @MethodSource("defined")
    void definesWhatJavaLeavesOpen(Idiom idiom) throws Exception {
        assertThat(onNode(idiom, ExecutionLimiter.forQuery())).isEqualTo(idiom.expected());
    }

    @ParameterizedTest
    @MethodSource("aborted")
    void abortsRatherThanShowIdentityOrWorkUnbilled(Idiom idiom) {
        assertThatExceptionOfType(ExecutionLimitError.class)
                .isThrownBy(() -> onNode(idiom, ExecutionLimiter.forQuery()))
                .withMessageContaining(idiom.expected());
    }

    /** {@code CollectionIdiomsIT} compares them between JDKs. */
    @Test
    void takesTheSameStepsInEveryCall() {
        assertThat(stepsOfAll()).isEqualTo(stepsOfAll());
    }

    @Test
    void aMutableMapCannotBeAConstant() {
        assertThatRuntimeException()
                .isThrownBy(() -> COMPILED.code("MapInConstant"))
                .withMessageContaining("SEEN holds an object of java.util.LinkedHashMap")
                .withMessageContaining("Map.of");
    }

    private static List<Long> stepsOfAll() {
        List<Long> steps = new ArrayList<>();
        for (Idiom idiom :
                Stream.concat(ordinary(), Stream.concat(throwing(), defined())).toList()) {
            ExecutionLimiter limiter = ExecutionLimiter.forQuery();
            Throwable unused = catchThrowable(() -> onNode(idiom, limiter));
            steps.add(limiter.steps());
        }
        return steps;
    }

    private static String onNode(Idiom idiom, ExecutionLimiter limiter) throws Exception {
        Bytes query = Bytes.utf8("Ask\0" + idiom.number() + "\0");
        Bytes answer = limiter.run(() -> LOADED.query(query, key -> Optional.empty()));
        return CanonicalReader.of(answer).string("answer", 1000);
    }

    private static String inPlainJava(Idiom idiom) throws Throwable {
        Method method = PLAIN.loadClass("shop.Bodies").getDeclaredMethod("body" + idiom.number());
        method.setAccessible(true);
        try {
            return String.valueOf(method.invoke(null));
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    static Stream<Idiom> ordinary() {
        return in("as in plain Java");
    }

    static Stream<Idiom> throwing() {
        return in("throws as in plain Java");
    }

    static Stream<Idiom> defined() {
        return in("defined by the node");
    }

    static Stream<Idiom> aborted() {
        return in("aborted");
    }

    private static Stream<Idiom> in(String section) {
        return IDIOMS.stream().filter(idiom -> idiom.section().equals(section));
    }

    private static List<Idiom> parse() {
        List<Idiom> idioms = new ArrayList<>();
        for (String section : SECTIONS.subList(1, SECTIONS.size())) {
            List<String> lines = section.lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("//"))
                    .toList();
            for (String line : lines.subList(1, lines.size())) {
                List<String> parts = Arrays.asList(line.split(" :: ", 2));
                idioms.add(new Idiom(idioms.size(), lines.get(0), parts.get(0), parts.get(parts.size() - 1)));
            }
        }
        return idioms;
    }

    private static String contractSource() {
        StringBuilder bodies = new StringBuilder();
        StringBuilder cases = new StringBuilder();
        for (Idiom idiom : IDIOMS) {
            bodies.append("static Object body%d() { %s }%n".formatted(idiom.number(), idiom.body()));
            cases.append("case \"%1$d\" -> Bodies.body%1$d();".formatted(idiom.number()));
        }
        return """
                class Bodies extends Given { %s }
                final class Idioms extends RecordContract {
                    record Ask(@MaxBytes(8) String number) implements Query<Text> {}
                    record Text(@MaxBytes(1000) String text) {}
                    Idioms() {
                        super("idioms", 1);
                        query(Ask.class, (ask, state) -> new Text(String.valueOf(run(ask.number()))));
                    }
                    static Object run(String number) { return switch (number) { %s default -> null; }; }
                }""".formatted(bodies, cases);
    }

    private static String source() {
        try (InputStream in = CollectionIdiomsTest.class.getResourceAsStream("/code-samples/CollectionIdioms.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
