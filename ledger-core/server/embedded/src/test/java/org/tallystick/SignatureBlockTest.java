package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code PackagingIT} runs a merged jar. This test notices in every build when BouncyCastle has renamed its signature. */
class SignatureBlockTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.bouncycastle.util.Arrays",
                "org.bouncycastle.pkcs.PKCSException",
                "org.bouncycastle.asn1.cms.ContentInfo"
            })
    void thisArtifactDisplacesTheSignatureBlockOfEachSignedDependency(String member) throws Exception {
        Path location = Path.of(Class.forName(member)
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (JarFile jar = new JarFile(location.toFile(), false)) {
            assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.matches("META-INF/.*\\.(RSA|DSA|EC)")))
                    .allSatisfy(block ->
                            assertThat(Path.of("src/main/resources", block)).exists());
        }
    }
}
