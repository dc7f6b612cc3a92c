package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.projection.SqlProjection;

/** A node that is embedded in a host, whose umask it cannot choose. */
@DisabledOnOs(OS.WINDOWS) // it has no POSIX permissions
@Tag("slow")
class OwnerOnlyTest {
    @TempDir
    private Path directory;

    /** The files that another user reaches and may read or write. */
    private static Stream<Path> exposed(Path path) {
        try {
            if (PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                    .endsWith("------")) {
                return Stream.empty();
            } else if (!Files.isDirectory(path)) {
                return Files.isRegularFile(path) ? Stream.of(path) : Stream.empty();
            }
            try (Stream<Path> children = Files.list(path)) {
                return children.flatMap(OwnerOnlyTest::exposed).toList().stream();
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void othersCanReadOnlyTheGenesisAndTrustFileAlsoInDirectoriesThatWereOpen() throws Exception {
        for (String open : List.of("", "store", "store/db", "store/votes", "lists", "attachments")) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(directory.resolve(open)), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Path bait = Files.createFile(directory.resolve("bait"));
        Files.createSymbolicLink(directory.resolve("backup.draft"), bait);
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.toString(),
                        Setting.DEVELOPMENT,
                        "true",
                        Setting.LISTEN,
                        "127.0.0.1:0"));
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.singleNodeGenesis(
                        settings.createKeys(), settings.account().publicKey(), List.of()));
        SqlProjection projection = SqlProjection.embedded(directory);

        try (Ledger ledger = settings.builder(List.of()).service(projection).open()) {
            projection.dataSource().getConnection().close();
            ledger.operations().backup(directory.resolve("backup")).join();
        }

        assertThat(exposed(directory).toList())
                .isSubsetOf(settings.path(Setting.GENESIS), settings.file(TrustFile.NAME), bait);
        assertThat(Files.getPosixFilePermissions(directory.resolve("attachments")))
                .as("a mount point, which gets the access log once the node is a custodian")
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(bait).as("where a link in the draft's place led").isEmptyFile();
    }
}
