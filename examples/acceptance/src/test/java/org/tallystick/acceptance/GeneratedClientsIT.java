package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.projection.SqlProjection;
import org.tallystick.testkit.store.InMemoryAttachments;

/** Clients that OpenAPI Generator makes for {@link AwkwardNames} and the built-in contracts compile, and carry values both ways. */
class GeneratedClientsIT {
    private static final Path TOOLS = Path.of("target/dependency").toAbsolutePath();
    private static final Path GENERATOR = TOOLS.resolve("openapi-generator-cli.jar");
    private static final Path TSC = TOOLS.resolve("META-INF/resources/webjars/typescript/5.6.3/lib/tsc.js");

    @TempDir
    private static Path directory;

    private static Ledger ledger;
    private static URI address;

    @BeforeAll
    static void open() throws Exception {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0)
                .limits(new GatewayLimits(100, 10_000, Duration.ofSeconds(60)))
                .publicScope("");
        InMemoryAttachments attachments = new InMemoryAttachments();
        ledger = Town.node(directory, AwkwardNames.contracts())
                .attachments(attachments, attachments)
                .service(SqlProjection.embedded(directory))
                .service(gateway)
                .open();
        DataClass benefits = new DataClass("Town hall", "benefits");
        Town.decide(ledger, new SetClass(benefits, 1, 0, List.of(ledger.nodeId().key())));
        address = gateway.uri();
        try (InputStream in = gateway.uri().resolve("/v1/openapi.json").toURL().openStream()) {
            Files.copy(in, directory.resolve("api.json"));
        }
    }

    @AfterAll
    static void close() {
        ledger.close();
    }

    private static String run(String words, String... more) throws Exception {
        List<String> command =
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toList();
        return Programs.run(new ProcessBuilder(command).directory(directory.toFile()));
    }

    private static String token() {
        Instant end = Instant.now().plus(Duration.ofMinutes(5));
        return AccessToken.sign(
                        ledger.chainId(), AccessToken.fetchAudience(address), Town.id(Town.FAMILY), end, Town.FAMILY)
                .token();
    }

    /** The generator validates the document first, and fails on an error. */
    private static void generate(String options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(GENERATOR.toString(), "generate", "-i", "api.json"));
        arguments.addAll(List.of(options.split(" ")));
        arguments.addAll(List.of("--global-property", "apiDocs=false,modelDocs=false,apiTests=false,modelTests=false"));
        run("java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar", arguments.toArray(String[]::new));
    }

    @Test
    void theTypeScriptClientPassesAStrictTypeCheckAndSubmitsAndReads() throws Exception {
        generate("-g typescript-fetch -o api");
        Files.copy(Path.of("src/test/js/generated.ts"), directory.resolve("generated.ts"));
        String options = "--strict --skipLibCheck --target es2022 --module commonjs --outDir built generated.ts";
        run(
                "node",
                Stream.concat(Stream.of(TSC.toString()), Stream.of(options.split(" ")))
                        .toArray(String[]::new));
        assertThat(run("node built/generated.js", token()))
                .contains("SUCCEEDED 9007199254740993", "all values came back");
    }

    @Test
    void theJavaClientCompilesAndCarriesValuesBothWays() throws Exception {
        generate("-g java --library native -o java -p openApiNullable=false,useJakartaEe=true");
        Path sources = directory.resolve("java/src/main/java");
        Files.copy(Path.of("src/test/generated/UseGenerated.java"), sources.resolve("UseGenerated.java"));
        try (Stream<Path> files = Files.walk(sources)) {
            Files.write(
                    directory.resolve("sources"),
                    files.filter(Files::isRegularFile)
                            .map(file -> directory.relativize(file).toString())
                            .toList());
        }
        Path annotations = TOOLS.resolve("jakarta.annotation-api.jar");
        Path forms = TOOLS.resolve("httpmime.jar");
        // The generator's jar also has the Jackson that its clients need.
        String classPath = String.join(
                File.pathSeparator, "classes", annotations.toString(), forms.toString(), GENERATOR.toString());
        run("javac -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -d classes @sources -cp", classPath);
        assertThat(run("java -XX:TieredStopAtLevel=1 -cp", classPath, "UseGenerated", token()))
                .contains("all values came back");
    }
}
