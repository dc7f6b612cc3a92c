package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.fixtures.Programs;
import org.tallystick.node.cluster.LocalCluster;

/** What an application's class path and Java runtime may lack, each tried in a JVM of its own. */
class HostEnvironmentIT {
    private static final Path THIS_JAVA = Path.of(System.getProperty("java.home"));
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    private static final Pattern JDK_REQUIREMENT =
            Pattern.compile("requires (?:transitive )?((?:java|jdk)\\.[\\w.]+);");
    private static final List<String> NODE_MODULES = List.of(
            "consensus",
            "ledger-core",
            "ledger-core/extensions/attachments",
            "ledger-core/server/embedded",
            "ledger-core/server/gateway",
            "ledger-core/server/node",
            "ledger-core/support",
            "p2p",
            "storage");

    @TempDir
    private Path directory;

    /** Opens four nodes, has them agree on a transaction, and prints how that went. */
    static final class Cluster {
        public static void main(String[] words) throws Exception {
            try (LocalCluster cluster = TokenLedger.in(Path.of(words[0])).create()) {
                cluster.startAll();
                TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
                System.out.println("It is final.");
            }
        }
    }

    /** Takes long enough for the node to sample the executing thread. */
    static final class Counter extends RecordContract {
        record Count(long limit) implements Call<Long> {}

        Counter() {
            super("counter", 1);
            call(Count.class, (count, context) -> {
                long characters = 0;
                for (long number = 0; number < count.limit(); number++) {
                    characters += String.format("%,d", number).length();
                }
                return characters;
            });
        }
    }

    /** Opens a ledger, makes a slow call, and prints how that went. */
    static final class SlowCall {
        public static void main(String[] words) {
            try (Tallystick ledger = Tallystick.open(Path.of(words[0]), new Counter())) {
                System.out.println("It is open.");
                ledger.account()
                        .callForOutcome(new Counter.Count(50_000))
                        .join()
                        .resultOrThrow();
                System.out.println("It is final.");
            }
        }
    }

    @Test
    void theOldestVersionsOfLibrariesThatApplicationsBringAreGoodEnough() throws Exception {
        List<Path> oldest;
        try (Stream<Path> files = Files.list(Path.of("target", "libraries", "oldest"))) {
            oldest = files.toList();
        }
        assertThat(oldest).hasSizeGreaterThan(9);
        String others = Arrays.stream(CLASS_PATH.split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(netty-|protobuf-java|-jdk18on-).*"))
                .collect(Collectors.joining(File.pathSeparator));
        String classPath = others
                + oldest.stream()
                        .map(file -> File.pathSeparator + file.toAbsolutePath())
                        .collect(Collectors.joining());

        assertThat(run(THIS_JAVA, classPath)).contains("It is final.").doesNotContain("ERROR");
    }

    @Test
    void theBomNamesTheVersionsThatWeBuildWith() throws Exception {
        String root = Files.readString(Path.of("..", "pom.xml"));
        Files.readAllLines(Path.of("..", "ledger-core", "bom", "pom.xml")).stream()
                .filter(line -> line.matches("\\s*<([a-z.]+\\.)?version>[0-9].*"))
                .forEach(line -> assertThat(root).contains(line.strip()));
    }

    @Test
    void aMissingSecurityProviderIsNamed() throws Exception {
        Path properties = directory.resolve("java.security");
        Files.writeString(properties, """
                security.provider.1=SUN
                security.provider.2=SunRsaSign
                security.provider.3=SunJSSE
                security.provider.4=SunJCE
                securerandom.source=file:/dev/random
                """);

        assertThat(run(THIS_JAVA, CLASS_PATH, "-Djava.security.properties==" + properties))
                .contains(
                        "LedgerException: the JDK's security provider SunEC is missing: add the module jdk.crypto.ec");
    }

    @Test
    void aRuntimeWithOnlyTheDocumentedModulesIsEnough() throws Exception {
        Path reduced = directory.resolve("runtime");
        String modules = String.join(",", documentedModules());
        ToolProvider jlink = ToolProvider.findFirst("jlink").orElseThrow();
        assertThat(jlink.run(System.out, System.err, "--add-modules", modules, "--output", reduced.toString()))
                .isZero();

        assertThat(run(reduced, CLASS_PATH)).contains("It is final.").doesNotContain("ERROR");
        assertThat(run(SlowCall.class, reduced, CLASS_PATH))
                .contains("It is final.")
                .doesNotContain("ERROR");
    }

    /** The compiler keeps the descriptors complete, also for code that a node runs only rarely. */
    @Test
    void everyModuleThatANodeRequiresIsDocumentedAndCheckedWhenItOpens() throws Exception {
        Set<String> required = new TreeSet<>();
        for (String module : NODE_MODULES) {
            JDK_REQUIREMENT
                    .matcher(Files.readString(Path.of("..", module, "src/main/java/module-info.java")))
                    .results()
                    .forEach(match -> required.add(match.group(1)));
        }
        assertThat(required).isNotEmpty().isSubsetOf(documentedModules());

        for (String module : required) {
            List<String> others = new ArrayList<>(documentedModules());
            others.remove(module);
            assertThat(run(SlowCall.class, THIS_JAVA, CLASS_PATH, "--limit-modules", String.join(",", others)))
                    .contains("LedgerException: the Java runtime lacks the module " + module)
                    .doesNotContain("It is open.");
        }
    }

    private static List<String> documentedModules() throws IOException {
        Matcher modules = Pattern.compile("`(java\\.base,[^`]+)`")
                .matcher(Files.readString(Path.of("../ledger-core/docs/start/embedding.md")));
        assertThat(modules.find()).isTrue();
        return List.of(modules.group(1).split(",", -1));
    }

    @Test
    void deniedNativeAccessIsAnsweredWithTheFlag() throws Exception {
        Optional<Path> java = javaThatCanDeny();
        assumeThat(java).as("a JDK from 24 on").isPresent();

        assertThat(run(java.orElseThrow(), CLASS_PATH, "--illegal-native-access=deny"))
                .contains("LedgerException: the Java runtime denies native access")
                .contains("--enable-native-access=ALL-UNNAMED");
    }

    private String run(Path java, String classPath, String... options) throws IOException, InterruptedException {
        return run(Cluster.class, java, classPath, options);
    }

    private String run(Class<?> main, Path java, String classPath, String... options)
            throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(directory, "run");
        List<String> command = new ArrayList<>(
                List.of(java.resolve("bin").resolve("java").toString(), "-Xmx512m", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", classPath, main.getName(), home.toString()));
        return Programs.attempt(new ProcessBuilder(command)).output();
    }

    private static Optional<Path> javaThatCanDeny() throws IOException {
        Path usual = Path.of("/usr/lib/jvm");
        try (Stream<Path> installed = Files.isDirectory(usual) ? Files.list(usual) : Stream.empty()) {
            return Stream.concat(Stream.of(THIS_JAVA), installed.sorted())
                    .filter(home -> version(home) >= 24)
                    .findFirst();
        }
    }

    private static int version(Path home) {
        try {
            String release = Files.readString(home.resolve("release"));
            return Integer.parseInt(release.replaceAll("(?s).*JAVA_VERSION=\"(\\d+).*", "$1"));
        } catch (IOException | NumberFormatException e) {
            return 0; // no JDK
        }
    }
}
