package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.api.GenesisFile;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.Genesis;
import org.tallystick.node.SettingsFile;

@Tag("slow")
class TestnetCommandTest extends Terminal {
    @Test
    void theOptionsReachTheGenesisAndTheSettings() throws Exception {
        Jars.build(directory.resolve("counter.jar"), Jars.counter(1));
        String options = "--validators 2 --observers 1 --jar counter.jar --name trial";
        assertThat(ok("unused", "testnet net " + options + " --hosts A.example,[2001:db8::1] --base-port 9000"))
                .contains("https://a.example:9001", "https://[2001:db8::1]:9002", "https://a.example:9003");

        Genesis genesis = GenesisFile.load(directory.resolve("net/observer1/genesis.json"));
        assertThat(genesis.network()).isEqualTo("trial");
        assertThat(genesis.validators().size()).isEqualTo(2);
        assertThat(genesis.nodes()).hasSize(1);
        assertThat(genesis.contracts().stream().map(contract -> contract.id().name()))
                .contains("counter", "members");
        assertThat(SettingsFile.read(directory.resolve("net/observer1")))
                .containsEntry("listen", "0.0.0.0:9103")
                .containsEntry("peers", "a.example:9101,[2001:db8::1]:9102");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void onlyFilesWithoutSecretsCanBeReadByOtherUsers() throws Exception {
        for (String platform : new String[] {"processes", "compose", "helm"}) {
            ok("unused", "testnet " + platform + " --validators 1 --for " + platform);
            Path net = directory.resolve(platform);
            assertThat(Files.getPosixFilePermissions(net)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
            try (Stream<Path> files = Files.walk(net)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = net.relativize(file).toString();
                    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
                    if (name.matches("(prometheus|grafana)/.*|ca.pem|values.yaml")) {
                        assertThat(mode).as(name).isEqualTo("rw-r--r--");
                    } else if (!name.endsWith("genesis.json")) {
                        assertThat(mode).as(name).endsWith("------");
                    }
                }
            }
        }
    }

    @Test
    void aWrongOptionIsNamedAndNothingIsWritten() {
        Map.ofEntries(
                        Map.entry("--validators 0", "--validators from 1"),
                        Map.entry("--validators 2147483647 --observers 1", "at most 99"),
                        Map.entry("--engine paxos", "--engine is one of"),
                        Map.entry("--engine-jar absent.jar", "absent.jar is not a file"),
                        Map.entry("--engine-jar a.jar --for helm", "only to --for processes"),
                        Map.entry("--closed", "leave out --closed"),
                        Map.entry("--base-port 65500", "--base-port from 1024"),
                        Map.entry("--name Trial", "--name"),
                        Map.entry("--hosts a.example:30303", "without a port"),
                        Map.entry("--hosts $(reboot)", "--hosts takes"),
                        Map.entry("--hosts localhost,a.example", "loopback"),
                        Map.entry("--hosts a,b,c,d,e", "raise --validators"),
                        Map.entry("--hosts a --for compose", "only to --for processes"),
                        Map.entry("--image tallystick", "--for compose"),
                        Map.entry("--for helm --image a\"b", "REPOSITORY[:TAG]"),
                        Map.entry("--for helm --base-port 9000", "leave it out"),
                        Map.entry("--jar absent.jar", "absent.jar"))
                .forEach((options, message) -> {
                    Typed typed = type("unused", "testnet net " + options);
                    assertThat(typed.exit()).as(options).isEqualTo(Exit.USAGE);
                    assertThat(typed.err()).contains(message);
                    assertThat(directory).isEmptyDirectory();
                });
    }

    @Test
    void aFailureAfterTheKeysWereWrittenLeavesNothing() throws Exception {
        Jars.build(directory.resolve("token.jar"), Jars.counter(1).replace("\"counter\"", "\"token\""));
        assertThat(type("unused", "testnet net --validators 1 --jar token.jar").exit())
                .isIn(Exit.USAGE, Exit.CONTRACTS);
        assertThat(directory.resolve("net")).doesNotExist();
    }

    @Test
    void aDirectoryWithFilesIsLeftAlone() throws Exception {
        Path file = Files.writeString(directory.resolve("notes"), "mine");
        for (String target : new String[] {".", "notes"}) {
            assertThat(type("unused", "testnet " + target).err()).contains("choose a new one");
        }
        assertThat(file).hasContent("mine");
    }
}
