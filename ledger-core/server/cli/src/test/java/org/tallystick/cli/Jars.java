package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/** Builds contracts as an author's build tool would, with the JDK's own {@code javac} and {@code jar}. */
final class Jars {
    private static final Pattern CLASS_NAME = Pattern.compile("class (\\w+)");

    private Jars() {}

    /** The source of a counter that adds its version, in a helper class, for each time. */
    static String counter(int version) {
        return """
            import org.tallystick.contract.*;
            public class Counter extends RecordContract {
                public record Add(long times) implements Call<Long> {}
                public record Total() implements Query<Long> {}
                private final StateValue<Long> total = value("total", Long.class);
                public Counter() {
                    super("counter", #);
                    call(Add.class, (add, state) -> {
                        total.set(state, total.get(state).orElse(0L) + Step.of(add.times()));
                        return total.get(state).get();
                    });
                    query(Total.class, (ask, state) -> total.get(state).orElse(0L));
                }
            }
            class Step { static long of(long times) { return # * times; } }
            """.replace("#", Integer.toString(version));
    }

    /** Makes or replaces a jar from the texts of source files. */
    static void build(Path jar, String... sources) throws IOException {
        Path work = Files.createTempDirectory(jar.getParent(), "build");
        List<Path> files = new ArrayList<>();
        for (String source : sources) {
            Matcher name = CLASS_NAME.matcher(source);
            assertThat(name.find()).isTrue();
            files.add(Files.writeString(work.resolve(name.group(1) + ".java"), source));
        }
        compile(files, work.resolve("classes"));
        pack(work.resolve("classes"), jar);
    }

    /** Compiles with debug information, as Maven does. */
    static void compile(List<Path> sources, Path classes) {
        List<String> words = new ArrayList<>(List.of("-g", "-proc:none", "--release", "17", "-d", classes.toString()));
        words.addAll(List.of("-cp", System.getProperty("java.class.path")));
        sources.forEach(source -> words.add(source.toString()));
        run("javac", words);
    }

    static void pack(Path classes, Path jar) {
        run("jar", List.of("cf", jar.toString(), "-C", classes.toString(), "."));
    }

    private static void run(String tool, List<String> words) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int code = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, words.toArray(String[]::new));
        assertThat(code).as("%s: %s", tool, output).isZero();
    }
}
