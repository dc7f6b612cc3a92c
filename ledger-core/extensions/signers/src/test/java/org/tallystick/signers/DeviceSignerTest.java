package org.tallystick.signers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceSignerTest {
    private static final String KEY = "pkcs11:object=k?module-path=module.so&pin-source=file:pin";

    @TempDir
    private Path directory;

    @Test
    void aMisspeltSchemeIsNotTakenForAFile() {
        assertThat(List.of("pkcs11:object=k", "pksc11:object=k", "vault:https://v"))
                .allMatch(DeviceSigner::isAddress);
        assertThat(List.of("account.p12", "/keys/a:b.p12", "C:\\keys\\a.p12", ""))
                .noneMatch(DeviceSigner::isAddress);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pksc11:object=k?pin-value=s3cret                          | begins with pkcs11: or vault:
            pkcs11:object=k?module-path=m&pin-value=s3cret            | put it into a file
            pkcs11:object=k?module-path=m&pin=s3cret                  | attribute 2 is not NAME=VALUE
            pkcs11:object=k;slot-id=1?module-path=m&pin-source=p      | attribute 2 is not NAME=VALUE
            pkcs11:object=k;object=l?module-path=m&pin-source=p       | object twice
            pkcs11:object=?module-path=m&pin-source=p                 | an empty object
            pkcs11:id=%1?module-path=m&pin-source=p                   | two hexadecimal digits
            pkcs11:token=t?module-path=m&pin-source=p                 | object=LABEL or id=ID
            pkcs11:object=k;type=cert?module-path=m&pin-source=p      | type=private
            pkcs11:object=k                                           | needs module-path
            pkcs11:object=k?module-path=m                             | needs pin-source
            vault:https://me:s3cret@v/transit/keys/k?token-file=t     | expected vault:https
            vault:https://v/transit/../sys/keys/k?token-file=t        | expected vault:https
            vault:https://v/transit/keys/k?token=s3cret               | attribute 1 is not NAME=VALUE
            vault:https://v/transit/keys/k                            | needs token-file
            vault:https://v/transit/keys/k?token-file=t&version=0     | a number from 1
            vault:https://v/transit/keys/k?token-file=t&namespace=%0A | a namespace is
            vault:http://127.0.0.1.example/transit/keys/k?token-file=t| needs https
            """)
    void aWrongAddressIsExplainedWithoutRepeatingASecret(String address, String explanation) {
        assertThatThrownBy(() -> DeviceSigner.open(address, directory))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(explanation)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aLibraryThatIsMissingOrNoneIsNamed() throws Exception {
        assertThatThrownBy(() -> DeviceSigner.open(KEY, directory)).hasMessageContaining("there is no library");
        Files.writeString(directory.resolve("module.so"), "text");
        assertThatThrownBy(() -> DeviceSigner.open(KEY, directory))
                .isInstanceOf(DeviceException.class)
                .hasMessageContaining("cannot be loaded as a PKCS #11 library");
    }

    @Test
    void aHostWithoutJnaIsToldToAddIt() throws Exception {
        Files.writeString(directory.resolve("module.so"), "");
        List<URL> withoutJna = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.matches(".*jna-[0-9.]+jar")) {
                withoutJna.add(Path.of(entry).toUri().toURL());
            }
        }
        try (var host = new URLClassLoader(withoutJna.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            var open = host.loadClass(DeviceSigner.class.getName()).getMethod("open", String.class, Path.class);
            assertThatThrownBy(() -> open.invoke(null, KEY, directory))
                    .cause()
                    .hasMessageContaining("needs the dependency net.java.dev.jna:jna");
        }
    }
}
