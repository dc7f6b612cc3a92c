package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.tallystick.node.NodeSettings;

class ApplicationSettingsTest {
    @TempDir
    private Path directory;

    private ApplicationContextRunner belfryWith(String property) {
        return Hosts.onDisk(directory).withPropertyValues("tallystick.application=belfry", property);
    }

    @Test
    @Tag("slow")
    void anApplicationGetsItsPropertiesAndItsKey() {
        belfryWith("tallystick.application.noonTune=hymn").run(context -> {
            Belfry belfry =
                    (Belfry) context.getBean(NodeSettings.class).application().orElseThrow();
            assertThat(belfry.tune).isEqualTo("hymn");
            assertThat(directory.resolve("ringer.p12")).exists();
        });
    }

    @Test
    void anUnknownPropertyOfItIsRejected() {
        belfryWith("tallystick.application.tune=hymn")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("or write tallystick.application.noon-tune"));
    }

    @Test
    void aDeviceThatIsMissingIsNamedByItsProperty() {
        belfryWith("tallystick.validator-key=pkcs11:object=k?module-path=absent.so&pin-source=file:pin")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("tallystick.validator-key: the key k on the PKCS #11 token"));
    }
}
