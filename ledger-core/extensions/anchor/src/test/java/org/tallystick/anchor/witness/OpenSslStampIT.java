package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** {@code openssl ts} as the authority behind a socket, and as the checker of receipts. */
class OpenSslStampIT {
    private static final Bytes NOTE = Bytes.utf8("a signed checkpoint\n");
    private static final Hash DIGEST = Sha256.hash(NOTE);
    private static final String P256 = "ec -pkeyopt ec_paramgen_curve:P-256";
    private static final String STAMPING = " -addext extendedKeyUsage=critical,timeStamping";
    private static final String AS_CA = " -addext basicConstraints=critical,CA:TRUE";
    private static final String CONFIGURATION = """
            [tsa]
            default_tsa = authority
            [authority]
            serial = serial
            signer_cert = tsa.pem
            signer_key = tsa.key
            default_policy = 2.999.1
            digests = sha256
            accuracy = secs:1, millisecs:500
            clock_precision_digits = 3
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        P256 + ", sha256, sha256",
        "rsa:2048, sha512, sha1",
        "ec -pkeyopt ec_paramgen_curve:brainpoolP384r1, sha384, sha512"
    })
    void anAuthorityUnderAnIntermediateStampsAndBothSidesCheck(String key, String signedHash, String certificateHash)
            throws IOException {
        certify("root", P256 + AS_CA);
        certify("middle", P256 + AS_CA + " -CA root.pem -CAkey root.key");
        certify("tsa", key + STAMPING + " -CA middle.pem -CAkey middle.key");
        String settings = "signer_digest = " + signedHash + "\ness_cert_id_alg = " + certificateHash;

        // The authority leaves its intermediate out. The node knows it; the verifiers know only the root.
        Progress.Stamped fixed = (Progress.Stamped) ask(settings, read("middle.pem") + read("root.pem"));

        WitnessTrust trust = WitnessTrust.NONE.withAuthorities(read("root.pem"));
        assertThat(trust.check(WitnessTrust.RFC_3161, fixed.evidence(), DIGEST))
                .isEqualTo(new WitnessTrust.Confirmed("tsa", fixed.time(), fixed.expires()));
        assertThat(verify(fixed.evidence(), NOTE, "root.pem", fixed.time()).output())
                .contains("Verification: OK");
        assertThat(verify(spoiled(fixed.evidence()), NOTE, "root.pem", fixed.time())
                        .output())
                .contains("Verification: FAILED");
        assertThat(trust.check(WitnessTrust.RFC_3161, spoiled(fixed.evidence()), DIGEST))
                .isInstanceOf(WitnessTrust.Refuted.class);
    }

    @Test
    void aSelfSignedAuthorityCountsOnlyWhenItIsTrustedAndDoesNotUseSha1() throws IOException {
        certify("tsa", P256 + STAMPING);
        certify("root", P256 + AS_CA);

        assertThat(ask("signer_digest = sha256", read("tsa.pem"))).isInstanceOf(Progress.Stamped.class);
        assertThat(((Progress.Failed) ask("signer_digest = sha256", read("root.pem"))).reason())
                .contains("no chain of certificates to a trusted root");
        assertThat(((Progress.Failed) ask("signer_digest = sha1", read("tsa.pem"))).reason())
                .contains("a hash other than");
        assertThat(((Progress.Failed) ask("signer_digest = sha256\ndigests = sha512", read("tsa.pem"))).reason())
                .contains("status 2", "not supported");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa:1024", "ec -pkeyopt ec_paramgen_curve:P-224"})
    void aWeakKeyOfTheAuthorityOrOfItsRootCountsForNothing(String weak) throws IOException {
        certify("tsa", weak + STAMPING);
        assertThat(((Progress.Failed) ask("signer_digest = sha256", read("tsa.pem"))).reason())
                .contains("too weak");

        certify("root", weak + AS_CA);
        certify("tsa", P256 + STAMPING + " -CA root.pem -CAkey root.key");
        assertThat(((Progress.Failed) ask("signer_digest = sha256", read("root.pem"))).reason())
                .contains("no chain");
    }

    @Test
    void opensslAcceptsTheFakeAuthorityAsOfTheStampsTime() throws IOException {
        Instant time = Instant.parse("2061-05-06T07:08:09Z");
        FakeTimeStampAuthority authority = new FakeTimeStampAuthority("Demo", "seed", () -> time, Duration.ofDays(730));
        Files.writeString(directory.resolve("root.pem"), authority.rootPem());
        Bytes stamp = authority.stamp(DIGEST);

        assertThat(verify(stamp, NOTE, "root.pem", time).output()).contains("Verification: OK");
        assertThat(verify(stamp, Bytes.utf8("another"), "root.pem", time).output())
                .contains("imprint mismatch");
        assertThat(verify(stamp, NOTE, "root.pem", time.plus(Duration.ofDays(731)))
                        .output())
                .contains("has expired");
    }

    private Progress ask(String settings, String trusted) throws IOException {
        Files.writeString(directory.resolve("tsa.cnf"), CONFIGURATION + settings + "\n");
        try (LoopbackServer server = LoopbackServer.start("application/timestamp-reply", this::reply)) {
            WitnessTrust trust = WitnessTrust.NONE.withAuthorities(trusted);
            return Witnesses.timeStampAuthority("openssl", server.address(), trust, InstantSource.system())
                    .advance(DIGEST, Bytes.EMPTY);
        }
    }

    private byte[] reply(byte[] request) throws IOException {
        Files.write(directory.resolve("query"), request);
        succeed("ts -reply -config tsa.cnf -queryfile query -out reply");
        return Files.readAllBytes(directory.resolve("reply"));
    }

    private void certify(String name, String keyAndOptions) throws IOException {
        Files.writeString(directory.resolve("empty.cnf"), "[req]\ndistinguished_name = names\n[names]\n");
        succeed("req -config empty.cnf -x509 -nodes -subj /CN=" + name + " -keyout " + name + ".key -out " + name
                + ".pem -newkey " + keyAndOptions);
    }

    private Programs.Ended verify(Bytes token, Bytes data, String root, Instant time) throws IOException {
        Files.write(directory.resolve("token"), token.toArray());
        Files.write(directory.resolve("data"), data.toArray());
        return openssl(
                "ts -verify -token_in -in token -data data -CAfile " + root + " -attime " + time.getEpochSecond());
    }

    /** A token ends with its signature. */
    private static Bytes spoiled(Bytes token) {
        byte[] bytes = token.toArray();
        bytes[bytes.length - 1] ^= 1;
        return Bytes.wrap(bytes);
    }

    private String read(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    private void succeed(String arguments) throws IOException {
        Programs.Ended ended = openssl(arguments);
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    private Programs.Ended openssl(String arguments) throws IOException {
        try {
            return Programs.attempt(
                    new ProcessBuilder(("openssl " + arguments).split(" ")).directory(directory.toFile()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
