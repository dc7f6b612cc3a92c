package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.fixtures.Programs;

/** Tests the script that installs the CLI for systemd and the container image. */
class InstallationIT {
    @TempDir
    private Path directory;

    @Test
    void theInstalledProgramStartsFromItsArchiveAndAlsoWithout() throws Exception {
        Path home = directory.resolve("program");
        Path realNode = directory.resolve("real");
        ProcessBuilder install = install(home);
        install.environment().put("TALLYSTICK_DIRECTORY", realNode.toString());
        install.environment().put("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");
        install.environment().put("JAVA_HOME", System.getProperty("java.home"));
        String archive = Runtime.version().feature() >= 25 ? "classes.aot" : "classes.jsa";

        Programs.run(install);

        assertThat(realNode).doesNotExist();
        assertThat(home.toFile().list())
                .containsExactlyInAnyOrder("tallystick", "launch.sh", "lib", "native", "application", archive);
        assertThat(home.resolve("native").toFile().list())
                .contains("libamazonCorrettoCryptoProvider.so")
                .anyMatch(name -> name.startsWith("libnetty_transport_native_epoll"));
        assertThat(classesOfInit(home, "assen"))
                .contains("org.tallystick.cli.TallystickCli source: shared objects file")
                .contains("org.bouncycastle.math.ec.rfc8032.Ed25519 source: shared objects file");

        Files.delete(home.resolve(archive));
        assertThat(classesOfInit(home, "breda")).contains("org.tallystick.cli.TallystickCli source: file:");
    }

    @Test
    void anExistingDirectoryIsLeftAlone() throws Exception {
        Path kept = Files.createDirectory(directory.resolve("unfinished"));

        Programs.Ended ended = Programs.attempt(install(directory));

        assertThat(ended.code()).isOne();
        assertThat(ended.output()).contains("Choose a new directory");
        assertThat(kept).exists();
    }

    @Test
    void aFailedInstallationLeavesNothing() throws Exception {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("java"), Programs.find("false"));
        ProcessBuilder install = install(directory.resolve("program"));
        install.environment().put("JAVA_HOME", directory.toString());

        Programs.Ended ended = Programs.attempt(install);

        assertThat(ended.code()).isOne();
        assertThat(ended.output()).contains("does not run");
        assertThat(directory.resolve("program")).doesNotExist();
    }

    @Test
    void anotherSystemThanLinuxIsToldWhatToRun() throws Exception {
        Path uname = Files.writeString(directory.resolve("uname"), "#!/bin/sh\necho Darwin\n");
        assertThat(uname.toFile().setExecutable(true)).isTrue();
        ProcessBuilder install = install(directory.resolve("program"));
        install.environment().put("PATH", directory + ":" + System.getenv("PATH"));

        assertThat(Programs.attempt(install).output()).contains("needs Linux", "bin/tallystick");
        assertThat(directory.resolve("program")).doesNotExist();
    }

    private static ProcessBuilder install(Path home) {
        return new ProcessBuilder("sh", "../../ledger-core/server/cli/install.sh", home.toString());
    }

    private String classesOfInit(Path home, String name) throws Exception {
        ProcessBuilder init = new ProcessBuilder(home.resolve("tallystick").toString(), "-d", name, "init", name);
        init.environment().put("JAVA_OPTS", "-Xlog:class+load:stderr");
        return Programs.run(init.directory(directory.toFile()));
    }
}
