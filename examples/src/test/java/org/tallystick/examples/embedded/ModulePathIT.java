package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.Configuration;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.module.ResolvedModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.fixtures.Programs;

/** An application that is a named module, with the libraries and the test kit on the module path. */
@Timeout(180)
@Tag("smoke")
class ModulePathIT {
    private static final String QUICKSTART = "org/tallystick/examples/quickstart/";

    /** As the quickstart has it. */
    private static final String DESCRIPTOR = """
            module example {
                requires org.tallystick;

                opens org.tallystick.examples.quickstart; // the package of your contracts
            }
            """;

    private static final String FURTHER_MODULES = """
            requires com.h2database;
            requires org.assertj.core;
            requires org.tallystick.contracts;
            requires org.tallystick.node;
            requires org.tallystick.testkit;
            """;

    /** Uses what depends on reflection or on resources: these fail at run time only. */
    private static final String PROGRAM = """
            package org.tallystick.examples.quickstart;

            import java.net.URI;
            import java.nio.file.Path;
            import java.security.SecureRandom;
            import java.time.Instant;
            import org.tallystick.api.ContractRefs;
            import org.tallystick.api.Ledger;
            import org.tallystick.api.bootstrap.LedgerBuilder;
            import org.tallystick.consensus.bft.BftEngine;
            import org.tallystick.contract.token.TokenContract;
            import org.tallystick.contracts.entitlement.Entitlement;
            import org.tallystick.crypto.Identity;
            import org.tallystick.crypto.PrivateKey;
            import org.tallystick.gateway.bootstrap.HttpGateway;
            import org.tallystick.model.Amount;
            import org.tallystick.model.Genesis;
            import org.tallystick.p2p.NettyTransport;
            import org.tallystick.projection.SqlProjection;
            import org.tallystick.storage.rocksdb.RocksDbStorage;
            import org.tallystick.testkit.ContractTestHarness;

            public class Everything {
                public static void main(String[] words) throws Exception {
                    Quickstart.main(words);
                    new GuestbookTest().anEntryCanBeRead();
                    new GuestbookTest().anAccountWritesOnce();

                    new ContractTestHarness(new Entitlement());
                    ContractTestHarness token = new ContractTestHarness(new TokenContract());
                    token.call(token.account("alice"), new TokenContract.Issue("EUR", token.account("bob"), Amount.of(1)));

                    Identity identity = Identity.openOrCreate(Path.of("keys"), "a passphrase".toCharArray());
                    Genesis genesis = Genesis.builder("modular", BftEngine.NAME, Instant.parse("2026-01-01T00:00:00Z"))
                            .validator(identity.validator("first"))
                            .contract(ContractRefs.of(new Guestbook()))
                            .build();
                    HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0);
                    try (Ledger ledger = new LedgerBuilder()
                            .genesis(genesis)
                            .identity(identity)
                            .storage(RocksDbStorage.at(Path.of("store")))
                            .transport(NettyTransport.listen("127.0.0.1", 0))
                            .engine(new BftEngine())
                            .contract(new Guestbook())
                            .service(SqlProjection.embedded(Path.of(".")))
                            .service(gateway)
                            .open()) {
                        long entry = ledger.account(PrivateKey.generate(new SecureRandom()))
                                .call(new Guestbook.Write("Hello"))
                                .get()
                                .value();
                        System.out.println("Entry " + entry + " was written in " + Ledger.class.getModule());
                        URI page = gateway.uri().resolve("/");
                        System.out.println(new String(page.toURL().openStream().readAllBytes()));
                    }
                }
            }
            """;

    @TempDir
    private Path directory;

    /** The libraries of this test, without the examples' own classes and without the test runner. */
    private static List<Path> libraries() {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Path ownClasses = Path.of("target").toAbsolutePath();
        return Stream.of(classPath.split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> !entry.startsWith(ownClasses))
                .filter(entry -> !entry.getFileName().toString().startsWith("tallystick-fixtures")) // unpublished
                .toList();
    }

    private static String modulePath() {
        return libraries().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    @Test
    void theQuickstartRunsTogetherWithTheTestKit() throws Exception {
        Path classes = directory.resolve("classes");
        String complaints = compile(
                classes,
                write("module-info.java", DESCRIPTOR.replace("    opens", FURTHER_MODULES + "opens")),
                write("Everything.java", PROGRAM),
                Path.of("src/main/java", QUICKSTART, "Quickstart.java"),
                Path.of("src/main/java", QUICKSTART, "Guestbook.java"),
                Path.of("src/test/java", QUICKSTART, "GuestbookTest.java"));
        assertThat(complaints).isEmpty();

        assertThat(run(classes, "Everything"))
                .contains("Verified: 3 lamps", "Entry 1 was written in module org.tallystick.core", "<html")
                .doesNotContain("Exception", "ERROR");
    }

    @Test
    void theQuickstartNeedsOnlyTheModulesThatItsDocumentNames() throws Exception {
        Path classes = directory.resolve("classes");
        Path quickstart = Path.of("src/main/java", QUICKSTART, "Quickstart.java");
        assertThat(compile(classes, write("module-info.java", DESCRIPTOR), quickstart))
                .isEmpty();

        assertThat(run(classes, "Quickstart")).contains("Verified: 3 lamps");
    }

    @Test
    void aNodeFindsTheExtensionsThatItsApplicationRequires() throws Exception {
        Path classes = directory.resolve("classes");
        Path descriptor = write("module-info.java", """
                module example {
                    requires org.tallystick.anchor;
                    requires org.tallystick.ballot;
                    requires org.tallystick.node;
                    requires org.tallystick.relay;
                }
                """);
        Path program = write("ListSettings.java", """
                package org.tallystick.examples.quickstart;

                public class ListSettings {
                    public static void main(String[] words) {
                        System.out.println(org.tallystick.node.ExtensionRegistry.discover().settings());
                    }
                }
                """);
        assertThat(compile(classes, descriptor, program)).isEmpty();

        assertThat(run(classes, "ListSettings")).contains("anchor.minutes", "trustee", "bridges");
    }

    @Test
    void anOfflineVerifierNeedsNeitherTheNodeNorNetty() {
        List<String> extensions = List.of(
                "org.tallystick.anchor", "org.tallystick.ballot", "org.tallystick.client", "org.tallystick.relay");

        Configuration resolved = Configuration.empty()
                .resolve(ModuleFinder.ofSystem(), ModuleFinder.of(libraries().toArray(Path[]::new)), extensions);

        assertThat(resolved.modules())
                .map(ResolvedModule::name)
                .containsAll(extensions)
                .noneMatch(name -> name.matches("io\\.netty.*|org\\.tallystick\\.(gateway|node)"));
    }

    @Test
    void eachLibraryIsANamedModuleThatKeepsItsInternalPackagesFromApplications() {
        List<ModuleDescriptor> modules = ModuleFinder.of(libraries().toArray(Path[]::new)).findAll().stream()
                .map(ModuleReference::descriptor)
                .filter(module -> module.name().contains("tallystick"))
                .toList();

        assertThat(modules).hasSize(20).noneMatch(ModuleDescriptor::isAutomatic);
        assertThat(modules.stream().flatMap(module -> module.exports().stream()))
                .filteredOn(export -> export.source().contains(".internal"))
                .isNotEmpty()
                .allMatch(ModuleDescriptor.Exports::isQualified);
    }

    private Path write(String name, String source) throws IOException {
        return Files.writeString(directory.resolve(name), source);
    }

    /** Returns what the compiler printed. */
    private static String compile(Path classes, Path... sources) {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString(), "-p", modulePath()));
        Stream.of(sources).map(Path::toString).forEach(arguments::add);
        StringWriter complaints = new StringWriter();
        PrintWriter out = new PrintWriter(complaints, true);
        ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        return complaints.toString();
    }

    /** Returns what the program printed. */
    private String run(Path classes, String mainClass) throws IOException, InterruptedException {
        return Programs.run(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-p",
                        classes + File.pathSeparator + modulePath(),
                        "-m",
                        "example/" + QUICKSTART.replace('/', '.') + mainClass)
                .directory(directory.toFile()));
    }
}
