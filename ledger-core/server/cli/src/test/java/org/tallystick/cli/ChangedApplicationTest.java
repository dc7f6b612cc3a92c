package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.node.StandaloneLedger;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** A standalone node whose application has an edited contract. */
@Timeout(300)
@Tag("slow")
class ChangedApplicationTest {
    private static final String CONTRACT = """
        import org.tallystick.contract.*;
        public class Shop extends RecordContract {
            public record Price() implements Query<Integer> {}
            public Shop() {
                super("shop", VERSION);
                query(Price.class, (ask, state) -> PRICE);
            }
        }
        """;
    private static final String APPLICATION = """
        import java.util.List;
        public class Store implements org.tallystick.node.NodeApplication {
            public String name() { return "store"; }
            public void configure(Setup setup) {}
            public List<org.tallystick.contract.Contract<?>> contracts() { return List.of(new Shop()); }
        }
        """;

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private final List<URLClassLoader> loaders = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void restoreClassPath() throws IOException {
        Thread.currentThread().setContextClassLoader(original);
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
    }

    @Test
    void changedCodeUnderTheActiveVersionPreventsTheStartAndEachRemedyWorks() throws IOException {
        install(1, 100);
        open(settings(Map.of(Setting.APPLICATION, "store", Setting.DEVELOPMENT, "true")))
                .close();

        install(1, 200);
        assertThatThrownBy(() -> open(settings(Map.of(Setting.APPLICATION, "store"))))
                .hasMessageContainingAll(
                        "Shop differs from version 1",
                        "set its version to 2",
                        "tallystick propose release JAR",
                        "another compiler",
                        "remove the setting application");

        try (Ledger ledger = open(settings(Map.of()))) {
            assertThat(activeVersion(ledger)).isEqualTo(1);
        }
        Path jar = install(2, 200);
        NodeSettings settings = settings(Map.of(Setting.APPLICATION, "store"));
        try (Ledger ledger = open(settings);
                ControlServer control = new ControlServer(settings)) {
            control.start(ledger);
            StringWriter output = new StringWriter();
            int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.empty())
                    .execute("-d", "node", "propose", "release", jar.toString());
            assertThat(code).as("%s", output).isZero();
            await().atMost(Duration.ofMinutes(1)).until(() -> activeVersion(ledger) == 2);
        }
    }

    /** Builds the application, puts it on the class path, and returns its jar. */
    private Path install(int version, int price) throws IOException {
        Path classes = Files.createTempDirectory(directory, "classes");
        String source =
                CONTRACT.replace("VERSION", Integer.toString(version)).replace("PRICE", Integer.toString(price));
        Path contract = Files.writeString(classes.resolve("Shop.java"), source);
        Path application = Files.writeString(classes.resolve("Store.java"), APPLICATION);
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(NodeApplication.class.getName()), "Store");
        String classPath = System.getProperty("java.class.path");
        run("javac", "-proc:none", "--release", "17", "-cp", classPath, contract.toString(), application.toString());
        Path jar = Path.of(classes + ".jar");
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, original);
        loaders.add(loader);
        Thread.currentThread().setContextClassLoader(loader);
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private NodeSettings settings(Map<Setting, String> further) {
        Map<Setting, String> all = new HashMap<>(further);
        all.put(Setting.DIRECTORY, directory.resolve("node").toString());
        all.put(Setting.LISTEN, "127.0.0.1:0");
        all.put(Setting.PROJECTION, "false");
        return new NodeSettings("", all);
    }

    private static Ledger open(NodeSettings settings) {
        Ledger ledger = StandaloneLedger.open(settings);
        ledger.ready().join();
        return ledger;
    }

    private static int activeVersion(Ledger ledger) {
        return ledger.query(new RegistryContract.AllVersions()).join().versionOf("shop");
    }
}
