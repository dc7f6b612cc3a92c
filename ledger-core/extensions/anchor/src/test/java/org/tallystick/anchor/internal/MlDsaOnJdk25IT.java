package org.tallystick.anchor.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The JDK's own ML-DSA, which shares no code with BouncyCastle's, on a message that is spelled out here. */
class MlDsaOnJdk25IT {
    private static final Hash ROOT = Sha256.hash(Bytes.utf8("root"));
    private static final String TIME = "00000000000003e8";
    private static final String MESSAGE = Bytes.utf8("subtree/v1\n\0\4name").toHex()
            + TIME
            + Bytes.utf8("\6origin").toHex()
            + "0000000000000000"
            + "0000000000000007"
            + ROOT.toHex();

    /** Checks a signature, and the same after spoiling it; then signs with a key of its own. */
    private static final String PROGRAM = """
            import java.security.Signature;

            void main(String[] hex) throws Exception {
                HexFormat format = HexFormat.of();
                String prefix = "30820532300b06096086480165030403110382052100";
                byte[] message = format.parseHex(hex[1]);
                byte[] signature = format.parseHex(hex[2]);
                Signature dsa = Signature.getInstance("ML-DSA-44");
                dsa.initVerify(KeyFactory.getInstance("ML-DSA")
                        .generatePublic(new X509EncodedKeySpec(format.parseHex(prefix + hex[0]))));
                dsa.update(message);
                IO.println(dsa.verify(signature));
                signature[0] ^= 1;
                dsa.update(message);
                IO.println(dsa.verify(signature));
                KeyPair own = KeyPairGenerator.getInstance("ML-DSA-44").generateKeyPair();
                dsa.initSign(own.getPrivate());
                dsa.update(message);
                IO.println(format.formatHex(own.getPublic().getEncoded()).substring(prefix.length()));
                IO.println(format.formatHex(dsa.sign()));
            }
            """;

    @Test
    void eachAcceptsTheOthersSignature(@TempDir Path directory) throws Exception {
        String home = System.getenv("JAVA_25_HOME");
        assumeTrue(home != null, "JAVA_25_HOME names no JDK 25; .ci/acceptance finds or installs one");
        byte[] seed = Sha256.hash(Bytes.utf8("seed")).toArray();
        String ours =
                MlDsaCosignature.sign(seed, "name", 1000, "origin", 7, ROOT).toHex();
        assertThat(ours).startsWith(TIME);

        List<String> lines = Programs.standardOutput(new ProcessBuilder(
                        Path.of(home, "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        Files.writeString(directory.resolve("Check.java"), PROGRAM)
                                .toString(),
                        MlDsaCosignature.publicKey(seed).toHex(),
                        MESSAGE,
                        ours.substring(TIME.length())))
                .lines()
                .toList();

        assertThat(lines).hasSize(4).startsWith("true", "false");
        Bytes theirs = Bytes.fromHex(TIME + lines.get(3));
        assertThat(MlDsaCosignature.verify(Bytes.fromHex(lines.get(2)), "name", "origin", 7, ROOT, theirs))
                .isTrue();
    }
}
