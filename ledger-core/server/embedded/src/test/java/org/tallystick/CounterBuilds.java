package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.registry.RegistryContract;

/** Compiles edits of a contract, as a developer does between two starts. */
final class CounterBuilds implements AutoCloseable {
    static final String SOURCE = """
        import org.tallystick.contract.*;
        public class Counter extends RecordContract {
            public record Count() implements Call<Long> {}
            private final StateValue<Long> total = value("total", Long.class);
            public Counter() {
                super("counter", 1);
                call(Count.class, (count, context) -> {
                    long next = total.get(context).orElse(0L) + 1;
                    total.set(context, next);
                    return next;
                });
            }
        }
        """;

    private final Path directory;
    private final List<URLClassLoader> loaders = new ArrayList<>();

    CounterBuilds(Path directory) {
        this.directory = directory;
    }

    /** Builds the counter with a version number, and the amount that each call adds. */
    Contract<?> counter(int version, int step) throws Exception {
        return compile(SOURCE.replace("\", 1)", "\", " + version + ")").replace("+ 1;", "+ " + step + ";"));
    }

    Contract<?> compile(String source) throws Exception {
        Path classes = Files.createTempDirectory(directory, "classes");
        Path file = Files.writeString(classes.resolve("Counter.java"), source);
        String classPath = System.getProperty("java.class.path");
        String[] arguments = {"-proc:none", "--release", "17", "-cp", classPath, file.toString()};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        loaders.add(loader);
        return (Contract<?>) loader.loadClass("Counter").getConstructor().newInstance();
    }

    /** Packs the classes of a build into a jar. */
    Path jarOf(Contract<?> build) throws Exception {
        Path classes = Path.of(build.getClass()
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path jar = Path.of(classes + ".jar");
        String[] arguments = {"--create", "--file", jar.toString(), "-C", classes.toString(), "."};
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        return jar;
    }

    /** Calls the counter with the record of one build, and returns the total. */
    static long count(Tallystick ledger, Contract<?> build) throws ReflectiveOperationException {
        Class<?> type = build.getClass().getClassLoader().loadClass("Counter$Count");
        Call<?> call = (Call<?>) type.getConstructor().newInstance();
        return (Long) ledger.account().callForOutcome(call).join().resultOrThrow();
    }

    static int activeVersion(Ledger ledger) {
        return ledger.query(new RegistryContract.AllVersions()).join().versionOf("counter");
    }

    @Override
    public void close() throws IOException {
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
    }
}
