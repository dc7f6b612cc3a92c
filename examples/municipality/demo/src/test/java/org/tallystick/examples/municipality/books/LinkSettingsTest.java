package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.books.SampleParcels.assertFault;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.Signer;
import org.tallystick.node.NodeApplication.Values;
import org.tallystick.node.SettingException;

class LinkSettingsTest implements Values {
    @TempDir
    Path directory;

    private final Map<String, String> given = new HashMap<>();

    @ParameterizedTest
    @CsvSource({
        "http://finance.example/x,secret,'',books.url",
        "http://127.0.0.1.example/x,secret,'',books.url",
        "https://finance.example/x,'','',books.secret-file",
        "https://user:hunter2@finance.example/,secret,'',books.url",
        "https://finance.example/?token=hunter2,secret,'',books.url",
        "https://hunter2 finance,secret,'',books.url",
        "ftp://127.0.0.1/,'','',books.url",
        "http://127.0.0.1/,'',folder,books.folder"
    })
    void anUnsafeSettingIsNamedAndNotQuoted(String url, String secret, String folder, String wrong) {
        given.putAll(Map.of("books.url", url, "books.secret-file", secret, "books.folder", folder));
        assertThatThrownBy(() -> LinkSettings.read(this))
                .hasMessageStartingWith(wrong)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aNodeStartsWithoutALinkOrWithAFolderThatIsAway() {
        assertThat(LinkSettings.read(this)).isEmpty();
        given.put("books.folder", "absent");
        assertThat(LinkSettings.read(this)).containsInstanceOf(FolderFinanceLink.class);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX modes")
    void aSecretIsNotSentWhileItsFileIsAbsentOrOpenToEveryUser() throws Exception {
        given.putAll(Map.of("books.url", "http://127.0.0.1:1", "books.secret-file", "secret"));
        FinanceLink link = LinkSettings.read(this).orElseThrow();
        assertFault(FinanceLinkException.Kind.NO_SECRET, link::reports);

        Path file = Files.writeString(directory.resolve("secret"), "sixteen-characters\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertFault(FinanceLinkException.Kind.NO_SECRET, link::reports);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        assertFault(FinanceLinkException.Kind.UNREACHABLE, link::reports);
    }

    @Test
    @Tag("slow")
    void overTlsOnlyTheTrustedCertificateCounts() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        HttpsServer server = serverWith(keys, certificateIn("right.pem", keys));
        certificateIn("wrong.pem", KeyPairGenerator.getInstance("EC").generateKeyPair());
        try {
            int port = server.getAddress().getPort();
            given.putAll(Map.of("books.url", "https://127.0.0.1:" + port, "books.certificate-file", "right.pem"));
            assertThat(LinkSettings.read(this).orElseThrow().reports()).isEmpty();
            given.put("books.certificate-file", "wrong.pem");
            assertFault(
                    FinanceLinkException.Kind.UNTRUSTED, LinkSettings.read(this).orElseThrow()::reports);
            given.put("books.certificate-file", "absent.pem");
            assertThatThrownBy(() -> LinkSettings.read(this)).hasMessageStartingWith("books.certificate-file");
        } finally {
            server.stop(0);
        }
    }

    private Certificate certificateIn(String file, KeyPair keys) throws Exception {
        X500Name name = new X500Name("CN=finance");
        Date end = Date.from(Instant.parse("2999-01-01T00:00:00Z"));
        GeneralNames hosts = new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        Certificate certificate = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name, BigInteger.ONE, Date.from(Instant.EPOCH), end, name, keys.getPublic())
                        .addExtension(Extension.subjectAlternativeName, false, hosts)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
        String text = Base64.getMimeEncoder().encodeToString(certificate.getEncoded());
        Files.writeString(
                directory.resolve(file), "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n");
        return certificate;
    }

    private static HttpsServer serverWith(KeyPair keys, Certificate certificate) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("finance", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/reports", exchange -> {
            byte[] body = "{\"reports\":[]}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Override
    public String text(String key) {
        return given.getOrDefault(key, "");
    }

    @Override
    public <T> T read(String key, Function<String, T> parser) {
        return parser.apply(text(key));
    }

    @Override
    public Path path(String key) {
        return directory.resolve(text(key));
    }

    @Override
    public SettingException wrong(String key, String why) {
        return new SettingException(key + ": " + why);
    }

    @Override
    public Signer signer(String name) {
        throw new UnsupportedOperationException();
    }
}
