package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.acceptance.TownGuide.GuideBlock;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.cli.TallystickCli;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.app.TownApplication.AboutTown;
import org.tallystick.examples.municipality.demo.FakePrintService;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.support.AtomicFiles;

/** Runs the commands of {@code run-a-town.md}. Each node is a separate process; short CLI commands run in this JVM. */
@Tag("on-demand")
@Timeout(900)
class RunATownIT {
    private static final String TOWN = "kerfstede";
    private static final String SUCCESSOR = "successor";
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    @TempDir
    private Path directory;

    private final String network = "127." + (1 + ProcessHandle.current().pid() % 250) + ".29.";
    private final SSLSocketFactory usualTrust = HttpsURLConnection.getDefaultSSLSocketFactory();
    private final Map<String, ChildJvm> nodes = new HashMap<>();

    /** Values for the guide's upper-case placeholders. */
    private final Map<String, String> placeholders = new HashMap<>();

    private Postgres database;

    @AfterEach
    void end() throws Exception {
        nodes.values().forEach(ChildJvm::close);
        HttpsURLConnection.setDefaultSSLSocketFactory(usualTrust);
        if (database != null) {
            database.close();
        }
    }

    @Test
    void fourOrganisationsCreateATownAndTheNeighbourTakesItOver() throws Exception {
        database = new Postgres();
        makeToken();
        makeCertificate();
        Files.writeString(
                directory.resolve("print-service.pem"),
                FakePrintService.pem("PUBLIC", FakePrintService.newKeyPair().getPublic()));
        List<List<GuideBlock>> guide = TownGuide.parts();

        follow(guide.get(0));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(command(
                                List.of("-d", home(TOWN).toString(), "query", "members", "AllQuotas", "--json")))
                        .contains("\"bytesPerMinute\":\"8388608\""));
        ApplicationClient first = staff(TOWN, "Ada");
        ApplicationClient second = staff(TOWN, "Bo");
        Hash before = startScheme(first, second, "Voor");
        assertThat(home(TOWN).resolve("service.p12")).doesNotExist();
        assertThat(first.call(new AboutTown()).publicUrl()).isEqualTo(gateway(TOWN) + "/app/");
        ApplicationClient auditor = staff("auditor", "Cas");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(auditor.call(new ShowOrder(before))
                                .summary()
                                .approver()
                                .orElseThrow()
                                .staff()
                                .name())
                        .isEqualTo("Bo"));

        nodes.remove(TOWN).kill();
        handOverKeys();
        follow(guide.get(1));
        startScheme(first, second, "Na");
        assertThat(first.call(new ListSchemes())).hasSize(2);
        assertThat(first.call(new ShowOrder(before)).hasCalls()).isTrue();
    }

    private static Hash startScheme(ApplicationClient first, ApplicationClient second, String title) {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        CreateScheme scheme =
                new CreateScheme(SchemeDesk.budget(title), today, today.plusYears(1), 100_000, 1, true, true);
        Summary order = second.approve(first.submit(first.call(scheme).order()));
        assertThat(order.done()).isEqualTo(1);
        return order.order();
    }

    private ApplicationClient staff(String organisation, String name) {
        PrivateKey key = PrivateKey.generate(new SecureRandom());
        ApplicationClient client = new ApplicationClient(
                gateway(organisation), Hash.fromHex(placeholders.get("ID")), key, Clock.systemUTC());
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> DemoIdentityProvider.signIn(client, name));
        return client;
    }

    private Path home(String organisation) {
        return directory.resolve(organisation);
    }

    private String host(String organisation) {
        return network + (1 + Math.max(0, TownGuide.ORGANISATIONS.indexOf(organisation)));
    }

    private URI gateway(String organisation) {
        return URI.create("https://" + host(organisation) + ":8443");
    }

    private void follow(List<GuideBlock> blocks) throws Exception {
        for (GuideBlock block : blocks) {
            for (String line : block.text().lines().toList()) {
                for (String organisation : block.who()) {
                    if (block.isSettings()) {
                        Path file = Files.createDirectories(home(organisation)).resolve("tallystick.properties");
                        Files.writeString(
                                file,
                                adapted(line, organisation) + "\n",
                                StandardOpenOption.CREATE,
                                StandardOpenOption.APPEND);
                    } else {
                        type(organisation, line);
                    }
                }
            }
        }
    }

    /** A setting with the addresses and files of this machine. */
    private String adapted(String line, String organisation) {
        if (line.startsWith("application.sign-in.provider")) {
            return "application.sign-in.provider=demo\napplication.sign-in.demo-in-public=true\n"
                    + "application.sign-in.demo-persons="
                    + (organisation.equals(TOWN) ? "Ada=benefits-officer; Bo=benefits-officer" : "Cas=auditor");
        } else if (line.startsWith("database.url")) {
            return "database.url=jdbc:postgresql://127.0.0.1:"
                    + database.source().getPortNumbers()[0] + "/postgres?user=test&sslmode=disable";
        }
        String adapted = line.replace("0.0.0.0", host(organisation))
                .replaceAll("(brp|mail)\\.example", "127.0.0.1")
                .replace("/etc/town", directory.toString())
                .replace("CODE", placeholders.getOrDefault("CODE", ""));
        for (String other : TownGuide.ORGANISATIONS) {
            adapted = adapted.replace(other + ".example", host(other));
        }
        return adapted;
    }

    private void type(String organisation, String line) throws Exception {
        placeholders.put("NAME", organisation);
        List<String> words = new ArrayList<>(List.of("-d", home(organisation).toString()));
        Stream.of(line.split(" "))
                .skip(1)
                .map(word -> isFile(word) ? directory.resolve(word).toString() : placeholders.getOrDefault(word, word))
                .forEach(words::add);
        switch (words.get(2)) {
            case "init" -> initialise(organisation, words);
            case "run" -> run(organisation, words);
            case "create" -> {
                words.addAll(List.of("--out", directory.resolve("genesis.json").toString()));
                placeholders.put("ID", TownGuide.found("(\\w{64})\\s*$", command(words)));
            }
            case "status" -> command(words, "--timeout", "240");
            case "propose" ->
                placeholders.put("PROPOSAL", TownGuide.found("\"id\":\"(\\w+)\"", command(words, "--json")));
            case "vote" -> await().atMost(TIMEOUT).pollDelay(Duration.ZERO).untilAsserted(() -> command(words));
            default -> command(words);
        }
    }

    private static boolean isFile(String word) {
        return word.contains(".") && !word.contains("=");
    }

    private static String command(List<String> words, String... more) {
        StringWriter output = new StringWriter();
        int code = TallystickCli.run(
                output, output, Stream.concat(words.stream(), Stream.of(more)).toArray(String[]::new));
        // A gateway's passing warning, such as of a database that is behind, gives status the code 9.
        assertThat(code).as("%s: %s", words, output).isIn(words.contains("status") ? List.of(0, 9) : List.of(0));
        return output.toString();
    }

    private ChildJvm process(String organisation, List<String> words, Consumer<String> output) throws IOException {
        return ChildJvm.command(TallystickCli.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + directory)
                .jvmOptions("--limit-modules", TownGuide.modulesOfImage())
                .environment("SOFTHSM2_CONF", directory.resolve("softhsm2.conf").toString())
                .arguments(words.toArray())
                .errorsTo(directory.resolve(organisation + ".log"))
                .onLine(output)
                .start();
    }

    private String log(String organisation) throws IOException {
        return Files.readString(directory.resolve(organisation + ".log"));
    }

    /** The town's needs a process, since SoftHSM reads its environment. */
    private void initialise(String organisation, List<String> words) throws Exception {
        if (organisation.equals(TOWN)) {
            try (ChildJvm init = process(organisation, words, line -> {})) {
                assertThat(init.process().waitFor()).as(log(organisation)).isZero();
            }
        } else {
            command(words);
        }
        Files.copy(home(organisation).resolve("card.json"), directory.resolve(organisation + ".json"));
        AtomicFiles.restrictToOwner(Files.writeString(
                home(organisation).resolve("database-password"),
                database.source().getPassword()));
        if (organisation.equals(TOWN) || organisation.equals("auditor")) {
            outside("openssl pkcs12 -export -in certificate.pem -inkey key.pem -passout file:" + organisation
                    + "/passphrase -out " + organisation + "/gateway.p12");
        }
    }

    private void run(String organisation, List<String> words) throws IOException {
        AtomicBoolean listens = new AtomicBoolean();
        ChildJvm node = process(organisation, words, line -> listens.set(true));
        nodes.put(organisation, node);
        if (organisation.equals(SUCCESSOR) || nodes.size() == TownGuide.ORGANISATIONS.size()) {
            await().atMost(TIMEOUT).until(() -> listens.get() || !node.isAlive());
        }
        if (organisation.equals(SUCCESSOR) && !placeholders.containsKey("CODE")) {
            assertThat(node.isAlive())
                    .as("a successor that has not declared the loss")
                    .isFalse();
            placeholders.put("CODE", TownGuide.found("declare-loss=(\\w+)", log(organisation)));
        }
        for (Map.Entry<String, ChildJvm> other : nodes.entrySet()) {
            if (!other.getKey().equals(SUCCESSOR) || listens.get()) {
                assertThat(other.getValue().isAlive()).as(log(other.getKey())).isTrue();
            }
        }
    }

    /** What the guide has the neighbour keep. The successor's empty database is H2. */
    private void handOverKeys() throws IOException {
        Files.createDirectories(home(SUCCESSOR));
        for (String file : List.of(
                "genesis.json", "passphrase", "node.p12", "account.p12", "sign-in.p12", "pin.p12", "gateway.p12")) {
            Files.copy(home(TOWN).resolve(file), home(SUCCESSOR).resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        String settings = Files.readString(home(TOWN).resolve("tallystick.properties"));
        Files.writeString(home(SUCCESSOR).resolve("tallystick.properties"), settings.replaceAll("(?m)^database.*", ""));
    }

    private void outside(String line) throws Exception {
        ProcessBuilder program = new ProcessBuilder(line.split(" ")).directory(directory.toFile());
        program.environment()
                .put("SOFTHSM2_CONF", directory.resolve("softhsm2.conf").toString());
        Programs.run(program);
    }

    private void makeToken() throws Exception {
        Files.writeString(
                directory.resolve("softhsm2.conf"),
                "directories.tokendir = " + Files.createDirectory(directory.resolve("tokens")));
        AtomicFiles.restrictToOwner(Files.writeString(directory.resolve("pin"), "2718"));
        outside("softhsm2-util --init-token --free --label town --so-pin 5678 --pin 2718");
        outside(
                "pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin 2718 --keypairgen --key-type EC:edwards25519 --label service");
    }

    /** One for both gateways, which this JVM trusts. */
    private void makeCertificate() throws Exception {
        outside(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=test -keyout key.pem"
                        + " -out certificate.pem -addext subjectAltName=IP:" + host(TOWN) + ",IP:" + host("auditor"));
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream certificate = Files.newInputStream(directory.resolve("certificate.pem"))) {
            trusted.setCertificateEntry(
                    "gateways", CertificateFactory.getInstance("X.509").generateCertificate(certificate));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        HttpsURLConnection.setDefaultSSLSocketFactory(context.getSocketFactory());
    }
}
