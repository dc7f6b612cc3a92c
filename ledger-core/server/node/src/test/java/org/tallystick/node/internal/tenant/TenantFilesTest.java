package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.StoreNames;

class TenantFilesTest {
    private static final TenantRecord DELFT =
            new TenantRecord(Hash.ZERO, "delft", TenantRecord.Stage.DESTROYING, 0, new HostRef("a", ""), false);

    @TempDir
    Path home;

    private TenantFiles files;
    private Path otherVolume;

    @BeforeEach
    void makeDirectories() throws IOException {
        files = new TenantFiles(home);
        Files.createDirectories(home.resolve("tenants"));
        otherVolume = Files.createDirectory(home.resolve("volume"));
        Files.writeString(otherVolume.resolve("blocks"), "kept");
    }

    @Test
    void aTenantIsPresentOnlyWithAFileOrADraft() throws IOException {
        assertThatThrownBy(() -> files.requirePresent(DELFT)).hasMessageContaining("mount its volume");
        Path mountPoint = Files.createDirectory(files.of("delft"));
        assertThatThrownBy(() -> files.requirePresent(DELFT)).hasMessageContaining("mount its volume");

        Files.createDirectory(home.resolve("drafts"));
        files.newStagingDirectory(DELFT);
        files.requirePresent(DELFT);

        files.discardStagingDirectory(DELFT);
        Files.createFile(mountPoint.resolve("lost"));
        files.requirePresent(DELFT);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void afterAKillARemovalWaitsForAVolumeThatStillHasAttachments(int steps) throws IOException {
        Path attachments = Files.createDirectories(files.of("delft").resolve("attachments"));
        Files.writeString(attachments.resolve("data-1"), "sealed");
        Files.writeString(attachments.resolveSibling(TenantFiles.VAULT), "key");
        Files.writeString(attachments.resolveSibling("genesis.json"), "{}");
        AtomicInteger left = new AtomicInteger(steps);
        assertThatThrownBy(() -> files.remove(DELFT, () -> {
                    if (left.decrementAndGet() == 0) {
                        throw new IllegalStateException("killed");
                    }
                }))
                .hasMessage("killed");

        Path unmounted = Files.move(attachments, otherVolume.resolve("attachments"));
        if (Files.exists(unmounted.resolve("data-1"))) {
            assertThatThrownBy(() -> files.requireRemovable(DELFT)).hasMessageContaining("mount its volume");
        }

        Files.move(unmounted, attachments);
        files.requireRemovable(DELFT);
        files.remove(DELFT);
        assertThat(files.of("delft")).doesNotExist();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aTenantWhoseDirectoryIsALinkDoesNotCountAsRemoved() throws IOException {
        Files.createSymbolicLink(files.of("delft"), otherVolume);

        assertThatIOException().isThrownBy(() -> files.remove(DELFT)).withMessageContaining("is a link");

        assertThat(files.of("delft")).isSymbolicLink();
        assertThat(otherVolume.resolve("blocks")).exists();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aRootKeyOnAVolumeThatIsAwayDoesNotCountAsOverwritten() throws IOException {
        Path vault = otherVolume.resolve("vault");
        Files.createSymbolicLink(Files.createDirectory(files.of("delft")).resolve(TenantFiles.VAULT), vault);

        assertThatIOException().isThrownBy(() -> files.remove(DELFT)).withMessageContaining("mount its volume");

        Files.writeString(vault, "key");
        files.remove(DELFT);
        assertThat(vault).hasBinaryContent(new byte[3]);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aLinkedStoreHoldsUpTheRemovalUntilItIsGoneButTheRootKeyIsOverwrittenImmediately() throws IOException {
        Path store = Files.createDirectories(files.of("delft").resolve(StoreNames.DIRECTORY));
        Path link = Files.createSymbolicLink(store.resolve("db"), otherVolume);
        Path vault = Files.writeString(files.of("delft").resolve(TenantFiles.VAULT), "key");

        assertThatIOException().isThrownBy(() -> files.remove(DELFT)).withMessageContaining(link.toString());
        assertThat(vault).hasBinaryContent(new byte[3]);

        Files.delete(link);
        files.remove(DELFT);
        files.remove(DELFT);
        assertThat(files.of("delft")).doesNotExist();
    }
}
