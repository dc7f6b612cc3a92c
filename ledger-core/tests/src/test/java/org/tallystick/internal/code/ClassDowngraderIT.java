package org.tallystick.internal.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.fixtures.Programs;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.support.Experimental;

/** A contract that javac 25 has compiled gives, on this JDK, the result that its original classes give on JDK 25. */
class ClassDowngraderIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {21, 25})
    void patternsAndNewMethodsGiveTheResultsOfPlainJava(int release) throws Exception {
        try (InputStream in = getClass().getResourceAsStream("Patterns.java.txt")) {
            String source = new String(in.readAllBytes(), UTF_8);
            compile("Patterns", release == 25 ? source.replace("// JAVA 25: ", "") : source, "--release=" + release);
        }
        String expected = run("java", "-cp", classPath() + File.pathSeparator + directory, "shop.Main");

        ContractCode code = CodePackager.ofJar(jar(), Map.of()).get(0);
        RecordContract contract = (RecordContract) LoadedCode.load(code);
        Class<?> query = contract.getClass().getClassLoader().loadClass("shop.Patterns$Run");
        Object actual = ExecutionLimiter.forConstruction()
                .run(() -> contract.answer((Query<?>) query.getConstructor().newInstance(), null));

        assertThat(actual.toString().split("\\|", -1))
                .hasSizeGreaterThan(200)
                .containsExactly(expected.split("\\|", -1));
        assertThat(CodePackager.ofJar(jar(), Map.of())).containsExactly(code);
    }

    /** {@code Patterns} executes the remedy. */
    @Test
    void aViewThatJava17LacksIsRejectedWithARemedy() throws Exception {
        compile("Shop", """
                package shop;
                public class Shop extends org.tallystick.contract.RecordContract {
                    public Shop() { super("shop", 1); }
                    static Object of(java.util.LinkedHashSet<String> set) { return set.reversed(); }
                    static Object of(java.util.LinkedHashMap<String, Long> map) { return map.reversed(); }
                    static Object of(java.util.SequencedCollection<String> items) { return items.getFirst(); }
                }""", "--release=21");

        assertThatThrownBy(() -> CodePackager.ofJar(jar(), Map.of()))
                .hasMessageContainingAll(
                        "Shop.java:4: LinkedHashSet.reversed: copy it into an ArrayList",
                        "Shop.java:5: LinkedHashMap.reversed: copy its entrySet() into an ArrayList",
                        "declare it as a List, LinkedHashSet or LinkedHashMap");
    }

    @Test
    void previewFeaturesAreRejectedWithARemedy() throws Exception {
        compile("Shop", """
                package shop;
                public class Shop extends org.tallystick.contract.RecordContract {
                    public Shop() { super("shop", 1); }
                    static boolean fits(long number) { return number instanceof int; }
                }""", "--release=25", "--enable-preview");

        assertThatThrownBy(() -> CodePackager.ofJar(jar(), Map.of()))
                .hasMessageContaining("compile it without --enable-preview");
    }

    private void compile(String name, String source, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-g", "-cp", classPath(), "-d", directory.toString()));
        arguments.add(
                Files.writeString(directory.resolve(name + ".java"), source).toString());
        run("javac", arguments.toArray(String[]::new));
    }

    private static String classPath() throws Exception {
        List<String> entries = new ArrayList<>();
        for (Class<?> type : List.of(Contract.class, Experimental.class)) {
            entries.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    private static String run(String tool, String... arguments) throws Exception {
        String home = System.getenv("JAVA_25_HOME");
        assumeTrue(home != null, "JAVA_25_HOME names no JDK 25; .ci/acceptance finds or installs one");
        List<String> command =
                new ArrayList<>(List.of(Path.of(home, "bin", tool).toString()));
        command.addAll(List.of(arguments));
        return Programs.run(new ProcessBuilder(command));
    }

    private Bytes jar() throws IOException {
        Map<String, Bytes> entries = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory.resolve("shop"))) {
            for (Path file : files.toList()) {
                entries.put("shop/" + file.getFileName(), Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return Compiled.zip(entries);
    }
}
