package org.tallystick.internal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {
    private Path file;
    private Path draft;

    @BeforeEach
    void writeFile(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("file"), "the old content");
        draft = directory.resolve("draft");
    }

    @Test
    void aFinishedDraftReplacesTheFileAlsoOnAnInterruptedThread() throws IOException {
        Files.writeString(draft, "new");

        Thread.currentThread().interrupt();
        try {
            DurableFile.replaceBy(file, draft);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(file).hasContent("new");
        assertThat(draft).doesNotExist();
    }

    @Test
    void linesAreAppendedAlsoOnAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        try {
            DurableFile.appendLine(draft, "first");
            DurableFile.appendLine(draft, "second");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(Files.readString(draft)).isEqualTo("first\nsecond\n");
    }

    /** Half a setting can be a valid one, such as an address with a shorter port. */
    @Test
    void aFullDiskLeavesNoPartOfALine() {
        DurableFile.Content cutShort = out -> {
            out.write("peers=breda.example:303".getBytes(StandardCharsets.UTF_8));
            throw new IOException("No space left on device");
        };

        assertThatThrownBy(() -> DurableFile.append(file, cutShort)).hasMessage("No space left on device");

        assertThat(file).hasContent("the old content");
    }

    /** As when two nodes write their backups to one name on a shared volume. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its files have no keys")
    void aDraftThatAnotherWriterHasTakenOverIsNeitherPublishedNorRemoved() {
        Path backup = file.resolveSibling("backup");
        DurableFile.Content overtaken = out -> {
            Files.delete(draft);
            Files.writeString(draft, "half of the other's");
        };

        assertThatThrownBy(() -> DurableFile.create(backup, draft, overtaken)).hasMessageContaining("another writer");

        assertThat(backup).doesNotExist();
        assertThat(draft).hasContent("half of the other's");
    }

    @Test
    void aMissingDraftLeavesTheFile() {
        assertThatThrownBy(() -> DurableFile.replaceBy(file, draft)).isInstanceOf(NoSuchFileException.class);

        assertThat(file).hasContent("the old content");
    }
}
