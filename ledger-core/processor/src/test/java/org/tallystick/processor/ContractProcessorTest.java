package org.tallystick.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.Processor;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.assertj.core.util.Strings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.tallystick.contract.Contract;
import org.tallystick.support.Experimental;

class ContractProcessorTest {
    private static final String IMPORTS =
            "package shop; import java.util.*; import org.tallystick.contract.*; import org.tallystick.model.*; ";

    @TempDir
    Path directory;

    private final List<Processor> processors = new ArrayList<>(List.of(new ContractProcessor()));
    private final List<Path> sources = new ArrayList<>();

    @Test
    void aValidContractCompiles() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public record Buy(long amount) implements Call<Long> {}
                    public Shop() {
                        super("shop", 1);
                        call(Buy.class, (buy, context) -> buy.amount());
                    }
                }""");

        assertThat(compile()).isEmpty();
        assertThat(directory.resolve("classes/shop/Shop.class")).exists();
    }

    @Test
    void findingsOfAllStepsComeInOneRunAtTheirLines() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public record Buy(long amount) implements Call<Long> {}
                    private final List<Long> seen = new ArrayList<>();
                    public Shop() {
                        super("shop", 1);
                        call(Buy.class, (buy, context) -> {
                            context.emit(new Clocks.Sold());
                            return Long.valueOf(1)
                                    .longValue() + Clocks.now()
                                    + System.nanoTime();
                        });
                    }
                }""");
        write("Clocks", """
                class Clocks {
                    record Sold() implements Event {}
                    static long now() {
                        return System.currentTimeMillis();
                    }
                }""");

        assertThat(compile())
                .satisfiesExactlyInAnyOrder(
                        error -> assertThat(error).startsWith("Shop.java:3: the field shop.Shop.seen holds"),
                        error -> assertThat(error).startsWith("Shop.java:7: the event shop.Clocks$Sold is not in"),
                        error -> assertThat(error).startsWith("Shop.java:10: System.nanoTime: use context"),
                        error -> assertThat(error).startsWith("Clocks.java:4: System.currentTimeMillis: use"));
        assertThat(directory.resolve("classes/shop/Shop.class"))
                .as("an incremental build must compile it again")
                .doesNotExist();
    }

    @Test
    void allFindingsOfALineAreInTheFirstLineOfItsError() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public Shop() { super("shop", 1); }
                    static Object order() { return List.of(UUID.randomUUID(), java.time.Instant.now()); }
                }""");

        assertThat(compile())
                .singleElement()
                .satisfies(error ->
                        assertThat(error.lines().findFirst().orElseThrow()).contains("UUID.randomUUID", "Instant.now"));
    }

    @Test
    void everyFieldThatCannotBeEncodedIsReported() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public record Buy(Object item, int[] sizes) implements Call<Void> {}
                    public record Sell(StringBuilder note) implements Call<Void> {}
                    public record Stock(Runnable task) {}
                    private final StateMap<Long, Stock> stock = table("stock", Long.class, Stock.class);
                    public Shop() {
                        super("shop", 1);
                        voidCall(Buy.class, (buy, context) -> {});
                        voidCall(Sell.class, (sell, context) -> {});
                    }
                }""");

        assertThat(compile())
                .satisfiesExactly(
                        error -> assertThat(error)
                                .startsWith("Shop.java:2: Buy.item")
                                .contains("Buy.sizes"),
                        error -> assertThat(error).startsWith("Shop.java:3: Sell.note"),
                        error -> assertThat(error).startsWith("Shop.java:4: Stock.task"));
    }

    @Test
    void aLibraryThatCannotRunOnALedgerIsOneFindingWhereItIsUsed() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public record Buy(long amount) implements Call<Boolean> {}
                    public Shop() {
                        super("shop", 1);
                        call(Buy.class, (buy, context) -> {
                            long now = System.nanoTime();
                            return org.assertj.core.util.Strings.isNullOrEmpty("" + now);
                        });
                    }
                }""");

        assertThat(compile())
                .satisfiesExactly(
                        error -> assertThat(error).startsWith("Shop.java:6: System.nanoTime"),
                        error -> assertThat(error)
                                .startsWith("Shop.java:7: Strings.isNullOrEmpty: use the JDK")
                                .contains("org.assertj.core.util.Strings cannot run on a ledger"));
    }

    @Test
    @Tag("slow")
    void codeThatLombokGeneratesIsOneFindingAtItsAnnotation() throws Exception {
        addLombok();
        write("Shop", """
                public class Shop extends RecordContract {
                    public record Buy(long amount) implements Call<Long> {}
                    @lombok.Builder
                    static class Line { long amount; }
                    static class Total {
                        @lombok.Getter(lazy = true)
                        private final Long sum = 1L;
                    }
                    public Shop() {
                        super("shop", 1);
                        call(Buy.class, (buy, context) -> Line.builder().amount(1).build().amount + new Total().getSum());
                    }
                }""");

        assertThat(compile())
                .singleElement()
                .asString()
                .startsWith("Shop.java:6: the code that this annotation generates uses");
    }

    @Test
    @Tag("slow")
    void lomboksLoggerIsAccepted() throws Exception {
        addLombok();
        write("Shop", """
                @lombok.extern.slf4j.Slf4j
                public class Shop extends RecordContract {
                    public record Buy(long amount) implements Call<Void> {}
                    public Shop() {
                        super("shop", 1);
                        voidCall(Buy.class, (buy, context) -> log.info("sold {}", buy));
                    }
                }""");

        assertThat(compile()).isEmpty();
    }

    private void addLombok() throws ReflectiveOperationException {
        processors.add(
                0,
                Class.forName("lombok.launch.AnnotationProcessorHider$AnnotationProcessor")
                        .asSubclass(Processor.class)
                        .getConstructor()
                        .newInstance());
    }

    @Test
    void aContractWithSettingsIsCheckedWithoutThem() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public record Settings(long price) {}
                    public record Buy(Object item) implements Call<Void> {}
                    public Shop(Settings settings) {
                        super("shop", 1, settings);
                    }
                }""");

        assertThat(compile()).singleElement().asString().startsWith("Shop.java:3: Buy.item");
    }

    @Test
    void aRejectedConstructorDoesNotRunInTheCompiler() throws Exception {
        write("Shop", """
                public class Shop extends RecordContract {
                    public Shop() {
                        super("shop", 1);
                        System.setProperty("shop.constructed", "true");
                    }
                }""");

        assertThat(compile()).singleElement().asString().startsWith("Shop.java:4: System.setProperty");
        assertThat(System.getProperty("shop.constructed")).isNull();
    }

    @Test
    void suppressedContractsAndCodeThatDoesNotCompileAreNotChecked() throws Exception {
        String shop = "class Shop extends RecordContract { long now = System.nanoTime(); Shop() { super(\"s\", 1); } }";
        write("Shop", "@SuppressWarnings(\"tallystick\") " + shop);
        assertThat(compile()).isEmpty();

        processors.set(0, new ContractProcessor());
        write("Shop", shop + " class Broken { int number = \"text\"; }");
        assertThat(compile()).singleElement().asString().contains("incompatible types");
    }

    private void write(String name, String source) throws IOException {
        sources.add(Files.writeString(directory.resolve(name + ".java"), IMPORTS + source));
    }

    /** Returns the compiler's errors. */
    private List<String> compile() throws Exception {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        String classPath = Stream.of(
                        Contract.class, Experimental.class, Strings.class, Logger.class, lombok.Value.class)
                .map(ContractProcessorTest::locationOf)
                .collect(Collectors.joining(File.pathSeparator));
        Path classes = Files.createDirectories(directory.resolve("classes"));
        boolean succeeded;
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, null)) {
            JavaCompiler.CompilationTask task = compiler.getTask(
                    null,
                    files,
                    diagnostics,
                    List.of("-cp", classPath, "-d", classes.toString()),
                    null,
                    files.getJavaFileObjectsFromPaths(
                            sources.stream().distinct().toList()));
            task.setProcessors(processors);
            succeeded = task.call();
        }
        List<String> errors = diagnostics.getDiagnostics().stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .map(error -> Path.of(error.getSource().toUri()).getFileName() + ":" + error.getLineNumber() + ": "
                        + error.getMessage(Locale.ROOT))
                .toList();
        assertThat(succeeded).isEqualTo(errors.isEmpty());
        return errors;
    }

    private static String locationOf(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
