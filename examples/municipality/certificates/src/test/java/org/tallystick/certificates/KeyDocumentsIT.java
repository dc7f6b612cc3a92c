package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.certificates.contract.CertificateRecords.X509;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.Bytes;

/** OpenSSL checks the chain that wallets get, and certifies a key from its request as a real authority would. */
class KeyDocumentsIT {
    @TempDir
    Path directory;

    @Test
    void opensslAcceptsTheChainUnderItsOwnRootOnly() throws Exception {
        write("leaf.der", Delft.key(1).terms().chain().get(0).der());
        String time = Long.toString(Delft.ISSUED.getEpochSecond());

        for (String name : List.of("authority", "impostor")) {
            write("root.der", Delft.secret(name).rootCertificate(Delft.AUTHORITY, Delft.START, Delft.day(3_650)));
            assertThat(openssl("x509 -inform DER -in root.der -out root.pem")).isZero();

            int exit = openssl("verify -x509_strict -attime " + time + " -CAfile root.pem leaf.der");

            assertThat(exit == 0).as(Files.readString(directory.resolve("log"))).isEqualTo(name.equals("authority"));
        }
    }

    @Test
    void opensslCertifiesARequest() throws Exception {
        write("request.der", Delft.secret(1).signingRequest("Gemeente Delft"));

        assertThat(
                        openssl(
                                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=CA -keyout ca.key -out ca.pem"))
                .isZero();
        assertThat(openssl("x509 -req -inform DER -in request.der -CA ca.pem -CAkey ca.key -outform DER -out leaf.der"))
                .isZero();

        X509 leaf = new X509(Bytes.wrap(Files.readAllBytes(directory.resolve("leaf.der"))));
        assertThat(KeyDocuments.isOf(leaf, Delft.secret(1).publicKey())).isTrue();
    }

    private void write(String name, Bytes content) throws IOException {
        Files.write(directory.resolve(name), content.toArray());
    }

    private int openssl(String arguments) throws Exception {
        return Programs.exitCode(new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile()));
    }
}
