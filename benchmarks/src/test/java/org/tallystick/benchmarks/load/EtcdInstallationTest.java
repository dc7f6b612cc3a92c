package org.tallystick.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdInstallationTest {
    @Test
    void aDirectoryNamedEtcdIsNotTheProgram(@TempDir Path first, @TempDir Path second) throws IOException {
        Files.createDirectory(first.resolve("etcd"));
        Path program = Files.createFile(second.resolve("etcd"));
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(EtcdInstallation.find(first.toString())).isEmpty();
        assertThat(EtcdInstallation.find(first + File.pathSeparator + second)).contains(program);
    }

    @Test
    void theClientHasItsOwnLibrariesFirstAndNoOtherNetty() {
        String own = String.join(File.pathSeparator, "benchmarks.jar", "lib/netty-common.jar", "lib/protobuf.jar");

        assertThat(EtcdInstallation.classPath(Path.of("jetcd"), own).split(File.pathSeparator, -1))
                .containsExactly("jetcd" + File.separator + "*", "benchmarks.jar", "lib/protobuf.jar");
    }
}
