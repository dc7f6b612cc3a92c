package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.Tallystick;
import org.tallystick.api.Retention;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.LedgerException;
import org.tallystick.node.cluster.LocalCluster;

/** Real jars of unsupported versions, first on the class path of a JVM of their own. */
class UnsupportedLibraryIT {
    private static final Path LIBRARIES = Path.of("target", "libraries").toAbsolutePath();
    private static final Path OLD_ROCKSDB = LIBRARIES.resolve("unsupported/rocksdbjni-10.1.3.jar");
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    private static final int[] ALL = {0, 1, 2, 3};

    @TempDir
    private Path directory;

    /** Uses a cluster's store and new directories in several ways, and prints each refusal. */
    static final class EntryPoints {
        public static void main(String[] words) {
            Path home = Path.of(words[0]);
            Map<String, Runnable> uses = new LinkedHashMap<>();
            uses.put(
                    "embedded",
                    () -> Tallystick.builder(home.resolve("embedded"))
                            .listen("127.0.0.1:0")
                            .open()
                            .close());
            if (LocalCluster.existsIn(home)) {
                LocalCluster cluster = LocalCluster.attach(home);
                uses.put("builder", () -> cluster.builder(0).open().close());
                uses.put("verify", () -> LedgerStores.verify(cluster.storage(0), cluster.genesis(), true));
                uses.put(
                        "prune",
                        () -> LedgerStores.prune(
                                cluster.storage(0), cluster.genesis(), Retention.ofBlocks(Retention.MIN_BLOCKS)));
            }
            uses.forEach((name, use) -> {
                try {
                    use.run();
                } catch (LedgerException e) {
                    System.out.println(name + ": " + e.getMessage());
                }
            });
        }
    }

    @Test
    void anOlderRocksDbIsRefusedAndNoFileChanges() throws Exception {
        long height = writeChain();
        Path store = storeOf(0);
        Map<Path, String> before = filesIn(store);
        // As in a shaded jar, only the native library knows its version.
        Path unnamed = Files.copy(OLD_ROCKSDB, directory.resolve("library.jar"));

        for (Path jar : List.of(OLD_ROCKSDB, unnamed)) {
            String output = run(jar);
            for (String use : List.of("embedded", "builder", "verify", "prune")) {
                assertThat(output).containsPattern(use + ": RocksDB 10.1.3 .*needs 11.8.1 or later");
            }
        }

        assertThat(filesIn(store)).isEqualTo(before);
        assertContinuesFrom(height);
    }

    @Test
    void validatorsThatAllMovedTheirIntactStoresGetThemBack() throws Exception {
        long height = writeChain();
        try (LocalCluster cluster = LocalCluster.attach(directory)) {
            for (int node : ALL) {
                Path store = cluster.storage(node).directory();
                Files.move(store.resolve("db"), store.resolve("db.damaged"));
                Files.createFile(store.resolve("db.damaged/quarantined")); // so that they first run without it
                assertThat(cluster.start(node).head().height()).isZero();
                cluster.stop(node); // together, they would recover so short a chain from their vote journals
            }
        }
        for (int node : ALL) {
            Files.delete(storeOf(node).resolve("db.damaged/quarantined"));
        }

        assertContinuesFrom(height);
    }

    @ParameterizedTest
    @CsvSource({
        "unsupported/netty-common-4.1.100.Final.jar, Netty 4.1.100",
        "oldest/netty-transport-4.1.108.Final.jar, a mix of Netty's versions",
        "unsupported/bcprov-jdk18on-1.77.jar, Bouncy Castle 1.77",
        "unsupported/protobuf-java-3.21.12.jar, Protocol Buffers 3.21.12"
    })
    void otherLibrariesAreRefusedBeforeAStoreIsCreated(String jar, String found) throws Exception {
        assertThat(run(LIBRARIES.resolve(jar))).contains("embedded: " + found, "In Maven", "in Gradle");
        assertThat(directory.resolve("embedded/store")).doesNotExist();
    }

    @Test
    void theRemedyMakesMavenSelectASupportedRocksDb() throws Exception {
        Matcher remedy = Pattern.compile("declare (\\S+):(\\S+):(\\S+) in <dependencyManagement>")
                .matcher(run(OLD_ROCKSDB));
        assertThat(remedy.find()).isTrue();
        Files.writeString(
                directory.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>example</groupId><artifactId>app</artifactId><version>1</version>
                  <dependencyManagement><dependencies>
                    <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>
                  </dependencies></dependencyManagement>
                  <dependencies>
                    <dependency>
                      <groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>4.3.2</version>
                    </dependency>
                  </dependencies>
                </project>
                """.formatted(remedy.group(1), remedy.group(2), remedy.group(3)));

        assertThat(Programs.run(
                        new ProcessBuilder("mvn", "-B", "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:tree")
                                .directory(directory.toFile())))
                .contains("rocksdbjni:jar:" + remedy.group(3));
    }

    /** Returns the height of four stopped validators, whose blocks are in table files. */
    private long writeChain() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
            long height = cluster.node(0).head().height();
            cluster.awaitHeight(height, ALL);
            cluster.stopAll();
            cluster.startAll();
            return height;
        }
    }

    private void assertContinuesFrom(long height) throws Exception {
        try (LocalCluster cluster = LocalCluster.attach(directory)) {
            for (int node : ALL) {
                assertThat(cluster.start(node).head().height()).isGreaterThanOrEqualTo(height);
                assertThat(cluster.storage(node).directory().resolve("db.damaged"))
                        .doesNotExist();
            }
            cluster.awaitRunning(ALL);
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
        }
    }

    private Path storeOf(int node) {
        try (LocalCluster cluster = LocalCluster.attach(directory)) {
            return cluster.storage(node).directory();
        }
    }

    private static Map<Path, String> filesIn(Path store) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(store)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return files;
    }

    private String run(Path jar) throws IOException, InterruptedException {
        assertThat(jar).exists();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder command = new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                jar + File.pathSeparator + CLASS_PATH,
                EntryPoints.class.getName(),
                directory.toString());
        return Programs.attempt(command).output();
    }
}
