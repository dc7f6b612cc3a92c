package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.tallystick.node.NodeExtension;

class AbsentExtensionTest {
    @TempDir
    private Path directory;

    private ApplicationContextRunner withoutExtensions() {
        ClassPathResource serviceFile = new ClassPathResource("META-INF/services/" + NodeExtension.class.getName());
        return Hosts.onDisk(directory).withClassLoader(new FilteredClassLoader(serviceFile));
    }

    @Test
    void itsPropertyFailsTheStartAndNamesTheArtifact() {
        withoutExtensions()
                .withPropertyValues("tallystick.anchor.authorities[0]=https://tsa.example")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("tallystick.anchor.authorities", "org.tallystick:tallystick-anchor"));
    }

    @Test
    void soDoesItsEnvironmentVariable() {
        var variables = new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of("TALLYSTICK_TRUSTEE", "true"));

        withoutExtensions()
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(variables))
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("org.tallystick:tallystick-ballot"));
    }
}
