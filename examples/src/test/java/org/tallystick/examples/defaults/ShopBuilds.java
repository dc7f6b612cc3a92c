package org.tallystick.examples.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.tallystick.contract.Contract;

/** Compiles edits of the contract {@code shop}, as a developer does between two starts. */
final class ShopBuilds implements AutoCloseable {
    private static final String SOURCE = """
            import org.tallystick.contract.*;
            public class Shop extends RecordContract {
                public record Price() implements Query<Integer> {}
                public Shop() {
                    super("shop", %d);
                    query(Price.class, (query, state) -> %d);
                }
            }
            """;

    private final Path directory;
    private final List<URLClassLoader> loaders = new ArrayList<>();

    ShopBuilds(Path directory) {
        this.directory = directory;
    }

    Contract<?> build(int version, int price) throws IOException, ReflectiveOperationException {
        Path classes = Files.createTempDirectory(directory, "classes");
        Path file = Files.writeString(classes.resolve("Shop.java"), SOURCE.formatted(version, price));
        String classPath = System.getProperty("java.class.path");
        String[] arguments = {"-proc:none", "--release", "17", "-cp", classPath, file.toString()};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        loaders.add(loader);
        return (Contract<?>) loader.loadClass("Shop").getConstructor().newInstance();
    }

    @Override
    public void close() throws IOException {
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
    }
}
