package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TenantArchiveTest {
    @TempDir
    private Path directory;

    private Path read(byte[] stream, long announced) throws IOException {
        Path target = Files.createTempDirectory(directory, "target");
        TenantArchive.read(new DataInputStream(new ByteArrayInputStream(stream)), announced, target);
        return target;
    }

    @Test
    void aDirectoryArrivesWholeOrNotAtAll() throws IOException {
        Path source = directory.resolve("source");
        Files.createDirectories(source.resolve("attachments"));
        Files.writeString(Files.createDirectories(source.resolve("store/votes")).resolve("0"), "vote".repeat(50_000));
        TenantArchive archive = TenantArchive.of(source);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        archive.writeTo(new DataOutputStream(bytes));
        byte[] stream = bytes.toByteArray();

        Path target = read(stream, archive.bytes());
        assertThat(target.resolve("attachments")).isEmptyDirectory();
        assertThat(target.resolve("store/votes/0")).hasSameBinaryContentAs(source.resolve("store/votes/0"));
        for (int length : List.of(0, 30, stream.length / 2, stream.length - 1)) {
            assertThatThrownBy(() -> read(Arrays.copyOf(stream, length), archive.bytes()))
                    .isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> read(stream, archive.bytes() - 1)).hasMessageContaining("larger than announced");
        assertThatThrownBy(() -> read(stream, archive.bytes() + 1)).hasMessageContaining("smaller than announced");
    }

    @Test
    void noPathLeavesTheDirectory() throws IOException {
        for (String path : List.of("../a", "a/../../b", directory + "/a", ".", "a\\b", "a\0")) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new DataOutputStream(bytes).writeUTF(path);
            bytes.write(new byte[Long.BYTES]);
            assertThatThrownBy(() -> read(bytes.toByteArray(), 1 << 20)).hasMessageContaining("leaves the tenant's");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aLinkIsNotLeftBehindUnseen() throws IOException {
        Files.createSymbolicLink(directory.resolve("store"), Path.of("/elsewhere"));
        assertThatThrownBy(() -> TenantArchive.of(directory)).hasMessageContaining("store is a link");
    }
}
